import type { NodeId } from '@lockstep/api';
import { Sentence, type Text } from '@lockstep/sentences';
import type { Observation } from '../suite/types.ts';
import { OMITTED } from '../trace/record.ts';
import type {
  Fact,
  Origin,
  PendingTimer,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  RunRecord,
  SentFact,
  Stamp,
  DeviceCallFact,
  DiskWriteFact,
} from '../trace/record.ts';
import type { Call } from './call.ts';
import { LockLog } from './lock-log.ts';
import { WaitLog } from './wait-log.ts';
import type { World } from './world.ts';

/** Shorter timers can't explain a timeout, and they are too common to capture a stack for each. */
export const LONG_TIMER_MS = 1_000;

/** When the record has this many messages' facts, it keeps only the first and the last third. */
const MAX_MESSAGE_FACTS = 450_000;

/** How many objects and items the record may keep of messages, and of disk writes. */
const MAX_ITEMS = 3_000_000;

/** How many device calls the record keeps. */
const MAX_USES = 50_000;

/** A value of at most this many bytes is always kept. */
const SMALL_BYTES = 400;

const OF_MESSAGES: ReadonlySet<Fact['kind']> = new Set(['sent', 'received', 'replied', 'returned', 'failed']);

/** A message's content, with its hash and its encoded size. */
interface Content {
  readonly content: unknown;
  readonly hash: number;
  readonly size: number;
}

type Unstamped<F> = F extends Fact ? Omit<F, keyof Stamp> : never;

/** Writes the {@link RunRecord} of a run that explains its failure or counts behaviors. It never affects the run. */
export class FactLog {
  readonly waits: WaitLog;
  readonly locks: LockLog;
  readonly #world: World;
  #facts: Fact[] = [];
  #messageFacts = 0;
  readonly #timers = new Map<object, PendingTimer>();
  readonly #disks = new Map<NodeId, Map<string, unknown>>();
  readonly #copies = new Map<number, Content>();
  readonly #reads = new Map<NodeId, Set<string>>();
  readonly #cuts = new Map<NodeId, string>();
  readonly #items = { messages: 0, writes: 0 };
  #isSampled = false;
  #uses = 0;
  #handling: { readonly sequence: number; readonly fact: ReceivedFact | ReturnedFact } | undefined;

  constructor(world: World) {
    this.#world = world;
    this.waits = new WaitLog(world);
    this.locks = new LockLog(world);
  }

  /** The record so far. */
  get record(): RunRecord {
    return {
      facts: [...this.#facts],
      timers: [...this.#timers.values()],
      disks: this.#disks,
      waits: this.waits.all,
      locks: this.locks.all,
    };
  }

  /** Adds a fact that needs no preparation. */
  add(node: NodeId, fact: Unstamped<Fact>): void {
    if (fact.kind === 'seen') return this.#seen(node, fact.seen);
    this.#facts.push({ ...this.#stamp(node), ...(fact.kind === 'read' && this.#origin), ...fact });
    if (fact.kind !== 'crash') return;
    this.waits.crashed(node);
    this.#reads.delete(node);
    for (const [id, timer] of this.#timers) if (timer.node === node) this.#timers.delete(id);
  }

  /** A flood has millions of this fact and the next, and spreading is slow. */
  #seen(node: NodeId, seen: Observation): void {
    const { nowUs, cause: event } = this.#world;
    const { during, lines, within } = this.#origin;
    this.#facts.push({ kind: 'seen', node, atMs: nowUs / 1000, event, seen, during, lines, within });
  }

  sent(call: Call, message: Content): void {
    if (call.weight > 1 && !this.#isSampled) this.add('', { kind: 'gap' });
    this.#isSampled ||= call.weight > 1;
    const { nowUs, cause: event } = this.#world;
    const { during, lines, within } = this.#origin;
    call.fact = this.#addMessage<SentFact>({
      kind: 'sent',
      node: call.caller.node.id,
      atMs: nowUs / 1000,
      event,
      to: call.callee.id,
      scope: call.scope,
      method: call.method,
      value: this.#valueOf(message),
      bytes: message.size,
      deadlineMs: call.caller.lab.waitsForHandlers ? Infinity : call.deadlineUs / 1000,
      weight: call.weight,
      during,
      lines,
      within,
    });
    this.waits.sent(call.fact);
  }

  received({ fact: call }: Call): ReceivedFact | undefined {
    if (call === undefined) return undefined;
    const { nowUs, cause: event } = this.#world;
    const fact = this.#addMessage({ kind: 'received', node: call.to, atMs: nowUs / 1000, event, call });
    call.received ??= fact;
    this.waits.received(fact);
    this.#handle(fact);
    return fact;
  }

  replied(received: ReceivedFact, message: Content & Origin, error: string | undefined): RepliedFact {
    const { nowUs, cause: event } = this.#world;
    const { call, node } = received;
    const [atMs, value, bytes] = [nowUs / 1000, this.#valueOf(message), message.size];
    const fact = this.#addMessage({
      kind: 'replied',
      node,
      atMs,
      event,
      call,
      received,
      value,
      bytes,
      error,
      lines: message.lines,
    });
    call.reply ??= fact;
    this.waits.replied(fact);
    return fact;
  }

  returned(reply: RepliedFact, isInTime: boolean): void {
    const { nowUs, cause: event } = this.#world;
    const { call } = reply;
    const atMs = nowUs / 1000;
    const fact = this.#addMessage({ kind: 'returned', node: call.node, atMs, event, call, reply, isInTime });
    if (call.returned === undefined) [call.returned, call.reply] = [fact, reply];
    this.waits.returned(fact);
    this.#handle(fact);
  }

  failed({ fact: call }: Call): void {
    if (call === undefined) return;
    this.#addMessage({ kind: 'failed', ...this.#stamp(call.node), call });
    this.waits.cancel(call);
  }

  /** The Host refuses a request or a reply that isn't plain data. */
  unsendable(node: NodeId, method: string, error: Text): void {
    this.add(node, { kind: 'threw', where: 'call', method, error, stack: () => '' });
  }

  /** The values must be the disk's own copies, which never change. */
  wrote(node: NodeId, scope: string, batch: DiskWriteFact['entries'], bytes: number): DiskWriteFact {
    const isKept = bytes <= SMALL_BYTES || this.#items.writes < MAX_ITEMS;
    if (isKept) this.#items.writes += itemsIn(batch);
    const entries = batch.map(
      ([name, value]) => [keyOf(scope, name), isKept || value === undefined ? value : OMITTED] as const,
    );
    const fact: DiskWriteFact = {
      kind: 'wrote',
      ...this.#stamp(node),
      scope,
      entries,
      bytes,
      ...this.#origin,
    };
    this.#facts.push(fact);
    return fact;
  }

  used(node: NodeId, name: string, args: unknown): DeviceCallFact | undefined {
    if (++this.#uses > MAX_USES) return undefined;
    const fact: DeviceCallFact = {
      kind: 'used',
      ...this.#stamp(node),
      name,
      args: this.keep(args),
      ...this.#origin,
    };
    this.#facts.push(fact);
    return fact;
  }

  /** Copies a value, as long as there is room. */
  keep(value: unknown): unknown {
    return this.#items.messages < MAX_ITEMS ? this.#copy(value) : OMITTED;
  }

  /** Only a boot's first read of a key is kept. */
  read(node: NodeId, scope: string, name: string, isPrefix: boolean): void {
    const [key, known] = [keyOf(scope, name), this.#reads.get(node) ?? new Set<string>()];
    if (!known.has(`${isPrefix} ${key}`)) this.add(node, { kind: 'read', key, isPrefix });
    this.#reads.set(node, known.add(`${isPrefix} ${key}`));
  }

  durable(write: DiskWriteFact, batch: DiskWriteFact['entries']): void {
    write.durableMs = this.#world.nowUs / 1000;
    const disk = this.#disks.getOrInsertComputed(write.node, () => new Map());
    for (const [name, value] of batch)
      if (value === undefined) disk.delete(keyOf(write.scope, name));
      else disk.set(keyOf(write.scope, name), value);
  }

  /** Takes a state that a lab shows, and keeps it if it's an applied entry. */
  shown(node: NodeId, name: string, value: unknown): void {
    if (value === undefined || !name.startsWith('applied/')) return;
    const isSnapshot = typeof value === 'object' && value !== null && Sentence.isOne(value);
    const command = isSnapshot ? undefined : this.keep(value);
    this.add(node, { kind: 'applied', index: Number(name.slice('applied/'.length)), isSnapshot, command });
  }

  /** Call this after each change to the network's links. */
  linksChanged(): void {
    const { nodes, network } = this.#world;
    for (const { id, index } of nodes) {
      const unreachable = nodes.flatMap((other) => (network.isOpen(index, other.index) ? [] : [other.id]));
      if (unreachable.join() !== (this.#cuts.get(id) ?? '')) this.add(id, { kind: 'cut', unreachable });
      this.#cuts.set(id, unreachable.join());
    }
  }

  timerSet(id: object, node: NodeId, ms: number, stack: PendingTimer['stack']): void {
    this.#timers.set(id, { ...this.#stamp(node), ms, stack });
  }

  timerEnded(id: object): void {
    this.#timers.delete(id);
    this.waits.cancel(id);
  }

  #handle(fact: ReceivedFact | ReturnedFact): void {
    this.#handling = { sequence: this.#world.sequence, fact };
    this.#world.recorder?.lines?.handles(fact);
  }

  get #origin(): Origin & Pick<DiskWriteFact, 'during'> {
    const during = this.#handling?.sequence === this.#world.sequence ? this.#handling.fact : undefined;
    const origin = this.#world.recorder?.lines?.origin;
    return { during, lines: origin?.lines, within: origin?.within };
  }

  #stamp(node: NodeId): Stamp {
    return { node, atMs: this.#world.nowUs / 1000, event: this.#world.cause };
  }

  #addMessage<const F extends Fact>(fact: F): F {
    if (++this.#messageFacts > MAX_MESSAGE_FACTS) {
      const third = MAX_MESSAGE_FACTS / 3;
      let count = 0;
      this.#facts = this.#facts.flatMap((one): Fact[] => {
        if (one.kind === 'gap') return count < third ? [one] : [];
        if (!OF_MESSAGES.has(one.kind) || ++count <= third || count > 2 * third) return [one];
        return count === 2 * third ? [{ kind: 'gap', node: '', atMs: one.atMs, event: one.event }] : [];
      });
      // The gap must come where the messages stop, because later facts lack their messages.
      const gap = this.#facts.findLastIndex(({ kind }) => kind === 'gap');
      const start = this.#facts.findLastIndex(({ kind }, i) => i < gap && OF_MESSAGES.has(kind)) + 1;
      this.#facts.splice(start, 0, ...this.#facts.splice(gap, 1));
      this.#messageFacts -= third;
    }
    this.#facts.push(fact);
    return fact;
  }

  /** Copies a message, because its receiver may change it. Heartbeats and retries repeat a few contents. */
  #valueOf({ content, hash, size }: Content): unknown {
    // A run that only counts behaviors can do without copies, which are slow.
    if (this.#world.recorder === undefined) return content;
    const known = this.#copies.get(hash);
    if (known?.size === size) return known.content;
    if (size > SMALL_BYTES && this.#items.messages >= MAX_ITEMS) return OMITTED;
    // The cache is small enough that we can ignore collisions between contents of the same size.
    if (this.#copies.size >= 256) this.#copies.clear();
    const copy = this.#copy(content);
    this.#copies.set(hash, { content: copy, hash, size });
    return copy;
  }

  #copy(value: unknown): unknown {
    this.#items.messages++;
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.#copy(item));
    if (!(value instanceof Uint8Array))
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, this.#copy(item)]));
    this.#items.messages += value.length >> 4;
    return value.slice();
  }
}

/** Returns a disk's key with its scope, such as `raft/term`. */
export function keyOf(scope: string, name: string): string {
  return scope === '' ? name : `${scope}/${name}`;
}

function itemsIn(value: unknown): number {
  if (typeof value === 'string') return 1 + (value.length >> 6);
  if (typeof value !== 'object' || value === null) return 1;
  if (value instanceof Uint8Array) return 1 + (value.length >> 4);
  return Object.values(value).reduce((sum: number, item) => sum + itemsIn(item), 1);
}
