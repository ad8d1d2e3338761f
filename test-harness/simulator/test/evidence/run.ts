import type { CallHeader, RecordedCall } from '../../src/evidence/call-history.ts';
import { Evidence } from '../../src/evidence/evidence.ts';
import type { Lead } from '../../src/suite/verdict.ts';
import { ContentText } from '../../src/trace/content-texts.ts';

const textOf = (content: unknown): ContentText => new ContentText(content, 0);

/** Feeds the evidence by hand. Every step takes one virtual millisecond. */
export class Run {
  readonly #world = { nowUs: 0, sequence: 0 };
  readonly #evidence = new Evidence(this.#world);

  get now(): number {
    return this.#world.nowUs / 1000;
  }

  wait(ms = 1): this {
    this.#world.nowUs += ms * 1000;
    this.#world.sequence++;
    return this;
  }

  /** Makes a call such as `c1 n1 kv.put`. The callee writes `stores`, and answers if there is a `reply`. */
  call(line: string, request: unknown, fate: Fate = {}): this {
    const { call, header } = this.#send(line, request, fate);
    const { from, to } = header;
    if (fate.isLost === true) return this;
    if (fate.delayMs !== undefined) this.wait(fate.delayMs);
    this.#evidence.received(call, from, true);
    if (fate.stores !== undefined) this.#write(to, fate.stores, request);
    fate.meanwhile?.();
    if (!('reply' in fate)) return this;
    this.#evidence.answered(call, { ...header, from: to, to: from }, textOf(fate.reply), 1);
    this.#evidence.received(call, to, false);
    return this;
  }

  /** Delivers a request. Returns a function that answers it. */
  begin(line: string, request: unknown): (reply: unknown) => void {
    const { call, header } = this.#send(line, request);
    const { from, to } = header;
    this.#evidence.received(call, from, true);
    return (reply) => {
      this.wait().#evidence.answered(call, { ...header, from: to, to: from }, textOf(reply), 1);
      this.#evidence.received(call, to, false);
    };
  }

  /** Sends a request. Returns a function that delivers it, and makes the callee store it under a key. */
  post(line: string, request: unknown): (key: string) => void {
    const { call, header } = this.#send(line, request);
    return (key) => {
      this.wait().#evidence.received(call, header.from, true);
      this.#write(header.to, key, request);
    };
  }

  send(node: string, to: string): this {
    return this.call(`${node} ${to} sync`, 0, { isLost: true });
  }

  write(node: string, key: string, value: unknown): this {
    this.wait().#write(node, key, value);
    return this;
  }

  /** Writes each value under its own key, in one batch. */
  writeAll(node: string, values: readonly unknown[]): this {
    const batch = values.map((value, i) => [`log/${i + 1}`, value] as const);
    this.wait().#evidence.kept(this.#evidence.submitted(node, '', batch, 1), 1);
    return this;
  }

  /** Writes a snapshot and deletes a log entry, in one batch. */
  compact(node: string, snapshot: unknown, deleted: string): this {
    const batch = [
      ['snapshot', snapshot],
      [deleted, undefined],
    ] as const;
    this.wait().#evidence.kept(this.#evidence.submitted(node, '', batch, 1), 1);
    return this;
  }

  role(node: string, term: number, isLeader: boolean): this {
    this.wait().#evidence.reported(node, { kind: 'status', term, isLeader });
    return this;
  }

  apply(node: string, index: number, command: unknown): this {
    this.wait().#evidence.shown(node, `applied/${index}`, command);
    return this;
  }

  boot(node: string): this {
    this.wait().#evidence.booted(node);
    return this;
  }

  crash(node: string): this {
    this.wait().#evidence.crashed(node);
    return this;
  }

  /** Submits a write, during an operation if one is given. Returns functions that decide its fate. */
  submit(node: string, key: string, value: unknown, operation?: string): { keep(): void; lose(): void } {
    this.wait();
    if (operation !== undefined) this.#evidence.observed(operation);
    const write = this.#evidence.submitted(node, '', [[key, value]], 1);
    return { keep: () => this.#evidence.kept(write, 1), lose: () => this.#evidence.lost(write, 1) };
  }

  /** Sets a timer of a minute. Returns a function that cancels it. */
  sleep(node: string, stack = 'at retry (clerk.ts:7:3)\nat get (clerk.ts:2:1)'): () => void {
    const id = {};
    this.wait().#evidence.timerSet(id, node, 60_000, () => stack);
    return () => this.#evidence.timerEnded(id);
  }

  explain(lead: Lead, node?: string): string | undefined {
    return this.#evidence.follow(lead as never, node)?.sentence.toString();
  }

  #send(line: string, request: unknown, fate: Fate = {}): { call: RecordedCall; header: CallHeader } {
    const [from = '', to = '', method = ''] = line.split(' ');
    const call = { name: method, deadlineUs: (this.now + 1 + (fate.timeoutMs ?? Infinity)) * 1000 };
    const header = { from, to, method, scope: method.split('.')[0] ?? '' };
    this.wait().#evidence.called(call, header, textOf(request), 1);
    return { call, header };
  }

  #write(node: string, key: string, value: unknown): void {
    this.#evidence.kept(this.#evidence.submitted(node, '', [[key, value]], 1), 1);
  }
}

export interface Fate {
  readonly isLost?: boolean;
  readonly delayMs?: number;
  readonly timeoutMs?: number;
  readonly stores?: string;
  /** Runs between the request and the reply. */
  readonly meanwhile?: () => void;
  readonly reply?: unknown;
}

export const V = '<v7>';
