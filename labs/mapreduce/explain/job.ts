/* The tasks, attempts and files of a run's last job. The protocol is the student's, so we tell them by what they do. */
import { outputPath, type Application, type Job } from '@lockstep/api';
import { fieldsOf, groupBy, observationsOf, requestBehind } from '@lockstep/test-harness/explain';
import type { Fact, FailedRun, Received, Returned, Stamp, Used } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { makeApp } from '../src/apps.ts';
import { COORDINATOR } from '../src/boot.ts';
import { BLOCK_BYTES } from '../src/file-stores.ts';
import type { Posting } from '../src/job-board.ts';
import { typeOf, type Peeked } from '../src/peeks.ts';
import type { Seen } from '../src/seen.ts';
import { partitionOf, splitsOf, type InputLine } from '../src/sequential.ts';
import { say } from './words.ts';

/** A failed run of this lab. */
export type Run = FailedRun<Seen | Peeked>;

/** A map task with its input and the first byte of its split, or a reduce task with its output. */
export interface Task {
  readonly name: Sentence;
  readonly path: string;
  readonly start?: number;
  readonly attempts: Attempt[];
}

/** A call of map for a line of the input `path`, or of reduce for a key. */
export interface Call extends Stamp {
  readonly argument: string;
  readonly path?: string;
  hasReturned: boolean;
  returnedMs?: number;
}

/** What a worker did because of one message from the coordinator. */
export interface Attempt {
  readonly node: string;
  readonly request: Received | Returned;
  readonly calls: Call[];
  task?: Task | undefined;
}

/** A line of an input, with the keys that map emits for it. A bad record has no list. */
export interface Line extends InputLine {
  readonly task: Task;
  readonly keys: readonly string[] | undefined;
  readonly calls: Call[];
}

/** A file, from its first append until it's removed or its disk is lost. A shared file has no node. */
export interface File {
  readonly path: string;
  readonly node: string | undefined;
  readonly appends: (Used & { readonly attempt: Attempt | undefined })[];
  readonly bytes: number[];
  readonly reads: Used[];
  /** The latest rename that hasn't failed. */
  renamed?: { readonly to: string; readonly use: Used };
}

/** The last job of a run. */
export class JobRecord {
  /** The run, without the facts of earlier jobs. */
  readonly run: Run;
  readonly job: Job;
  readonly app: Application;
  readonly blockBytes: NonNullable<Posting['blockBytes']>;
  readonly lines: Line[] = [];
  readonly maps: Task[];
  readonly reduces: Task[];
  readonly attempts: Attempt[] = [];
  readonly files: File[] = [];
  /** The types of the values that map emits. */
  readonly types = new Set<string>();
  readonly #open = new Map<string, File>();
  readonly #latest = new Map<string, Attempt>();
  readonly #running = new Map<string, Call>();

  constructor(whole: Run, { job, app, blockBytes }: Peeked & { kind: 'posting' }) {
    const posted = observationsOf(whole, 'job-posted').at(-1);
    this.run = { ...whole, facts: whole.facts.filter(({ atMs }) => atMs >= (posted?.atMs ?? 0)) };
    this.job = job;
    this.blockBytes = blockBytes ?? { shared: BLOCK_BYTES, local: BLOCK_BYTES };
    this.app = makeApp(app, { draw: () => 0, failures: 0 });
    this.maps = splitsOf(job, posted?.seen.records ?? {}).map(({ path, start, lines }, number) => {
      const task = { name: say('map task', { number }), path, start, attempts: [] };
      for (const line of lines) this.lines.push({ ...line, task, keys: this.#keysOf(path, line), calls: [] });
      return task;
    });
    this.reduces = Array.from({ length: job.reduceTasks }, (_, number) => {
      return { name: say('reduce task', { number }), path: outputPath(job.output, number), attempts: [] };
    });
    for (const fact of this.run.facts) this.#follow(fact);
    const keyOf = ({ task, text }: Line): string => `${task.path}\n${text}`;
    const byText = new Map(groupBy(this.lines, keyOf).map((same) => [keyOf(same[0]), same]));
    for (const attempt of this.attempts) {
      const tasks = attempt.calls.flatMap((call) => {
        if (call.path === undefined) return this.taskOf(call.argument);
        // We can't tell equal lines apart, so a call counts for all of them.
        const same = byText.get(`${call.path}\n${call.argument}`) ?? [];
        for (const line of same) line.calls.push(call);
        return same.every(({ task }) => task === same[0]?.task) ? (same[0]?.task ?? []) : [];
      });
      // A faulty attempt may stray into its neighbours' lines or keys.
      attempt.task ??= tasks[(tasks.length - 1) >> 1];
      attempt.task?.attempts.push(attempt);
    }
  }

  /** Returns the reduce task that the contract gives a key. */
  taskOf(key: string): Task | undefined {
    return this.reduces[unlessThrown(() => partitionOf(this.app, key, this.job)) ?? -1];
  }

  #keysOf(path: string, { text }: InputLine): Line['keys'] {
    const keys: string[] = [];
    const emit = (key: string, value: unknown): void => {
      keys.push(key);
      this.types.add(typeOf(value));
    };
    const context = { path, count: () => undefined, emit };
    return unlessThrown(() => this.app.map(text, context) ?? true) && keys;
  }

  #follow(fact: Fact<Seen | Peeked>): void {
    if (fact.kind === 'crash') this.#latest.delete(fact.node);
    if (fact.kind === 'used') this.#use(fact);
    if (fact.kind === 'sent' && fact.to !== COORDINATOR) this.#attemptOf(fact);
    if (fact.kind !== 'seen') return;
    const { node, atMs, event, seen } = fact;
    if (seen.kind === 'disk-lost')
      for (const [key, file] of this.#open) if (file.node === seen.node) this.#open.delete(key);
    const what =
      'line' in seen ? { argument: seen.line, path: seen.path } : 'key' in seen && { argument: seen.key };
    if (what === false || seen.kind === 'reduce-input') return;
    const id = `${node} ${what.argument}`;
    const hasReturned = seen.kind === 'mapped' || seen.kind === 'reduced';
    if (hasReturned)
      return void Object.assign(this.#running.get(id) ?? {}, { hasReturned, returnedMs: atMs });
    const call = { node, atMs, event, ...what, hasReturned };
    this.#running.set(id, call);
    this.#attemptOf(fact)?.calls.push(call);
  }

  #use(use: Used): void {
    const [store, method] = use.name.split('.');
    const { path, to, bytes } = Object.fromEntries(fieldsOf(use.args));
    const attempt = this.#attemptOf(use);
    const node = store === 'local' ? use.node : undefined;
    const id = `${node} ${String(path)}`;
    const file = this.#open.get(id) ?? { path: String(path), node, appends: [], bytes: [], reads: [] };
    if (method === 'read') file.reads.push(use);
    if (bytes instanceof Uint8Array) {
      if (file.appends.push({ ...use, attempt }) === 1) this.files.push(file);
      for (const byte of bytes) file.bytes.push(byte);
      this.#open.set(id, file);
    }
    if ((method === 'remove' || method === 'rename') && use.error === undefined) this.#open.delete(id);
    if (typeof to !== 'string') return;
    if (use.error === undefined) {
      file.renamed = { to, use };
      this.#open.set(`${node} ${to}`, file);
    }
    if (attempt !== undefined) attempt.task ??= this.reduces.find((task) => task.path === to);
  }

  /** Code without lines doesn't show the message behind each step, so the worker's latest attempt stands in. */
  #attemptOf(fact: Parameters<typeof requestBehind>[1] & Stamp): Attempt | undefined {
    const { node } = fact;
    const request = node === COORDINATOR ? undefined : requestBehind(this.run, fact);
    if (request?.call.node !== COORDINATOR && request?.call.to !== COORDINATOR) return this.#latest.get(node);
    const known = this.attempts.findLast((attempt) => attempt.request === request);
    if (known !== undefined) return known;
    const attempt = { node, request, calls: [] };
    this.attempts.push(attempt);
    this.#latest.set(node, attempt);
    return attempt;
  }
}

/** Calls a function of the application, which may throw on purpose. */
function unlessThrown<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
