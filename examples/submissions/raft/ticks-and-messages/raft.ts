/**
 * Raft built on one-way messages and ticks. `core.ts` makes the decisions without a clock, disk or network, and this
 * file carries them out. It sends news immediately, and sends promises once the state behind them is on disk.
 */
import { decode, encode, RAFT_CONTRACT } from '@lockstep/api';
import type {
  Apply,
  ApplyMessage,
  Client,
  Host,
  NodeId,
  Raft,
  RaftOptions,
  RaftStatus,
  StartResult,
} from '@lockstep/api';
import { Core } from './core.ts';
import type { Letter, Stored } from './core.ts';
import type { Snapshot } from './log.ts';
import type { Entry, Mailbox } from './messages.ts';

export const contract = RAFT_CONTRACT;

const TICK_MS = 35;

export default async function createRaft(
  host: Host,
  peers: readonly NodeId[],
  apply: Apply,
  options: RaftOptions,
): Promise<Raft> {
  const core = new Core(host.id, peers, await readDisk(host), generator(Date.now()));
  return new Node(host, peers, core, apply, options);
}

/** A separate random number generator (mulberry32), seeded with the time of day. */
function generator(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x1_0000_0000;
  };
}

const nameOf = (index: number): string => `entry ${`${index}`.padStart(12, '0')}`;

async function readDisk({ disk }: Host): Promise<Stored> {
  const state = await disk.read<{ term: number; votedFor: NodeId | null }>('state');
  const snapshot = (await disk.read<Snapshot>('snapshot')) ?? null;
  const entries = (await disk.entries<Entry>('entry ')).map(([, entry]) => entry);
  return { term: state?.term ?? 0, votedFor: state?.votedFor ?? null, snapshot, entries };
}

class Node implements Raft {
  readonly #host: Host;
  readonly #core: Core;
  readonly #mailboxes: ReadonlyMap<NodeId, Client<Mailbox>>;
  readonly #apply: Apply;
  readonly #options: RaftOptions;
  /** The range of entries that may be on disk. */
  #first: number;
  #last: number;
  #ledTerm = 0;
  #applied = 0;
  #isWriting = false;
  #isApplying = false;
  #isAwake = false;

  constructor(host: Host, peers: readonly NodeId[], core: Core, apply: Apply, options: RaftOptions) {
    this.#host = host;
    this.#core = core;
    this.#apply = apply;
    this.#options = options;
    this.#first = core.log.base + 1;
    this.#last = core.log.last;
    this.#mailboxes = new Map(peers.map((id) => [id, host.peer<Mailbox>(id)]));
    host.serve({
      deliver: (message: Parameters<Mailbox['deliver']>[0]) => {
        core.step(message);
        this.#wake();
      },
    });
    this.#tick();
    this.#wake();
  }

  #tick(): void {
    this.#host.clock.after(TICK_MS, () => {
      this.#core.tick();
      this.#wake();
      this.#tick();
    });
  }

  /** Carries out the core's actions at the end of this turn, so that they are batched. */
  #wake(): void {
    if (this.#isAwake) return;
    this.#isAwake = true;
    queueMicrotask(() => {
      this.#isAwake = false;
      const core = this.#core;
      if (core.role === 'leader' && core.term > this.#ledTerm) {
        this.#ledTerm = core.term;
        this.#options.onLeader?.(core.term);
      }
      core.feedAll();
      this.#post(core.news.splice(0));
      if (!this.#isWriting) void this.#write();
      if (!this.#isApplying) void this.#applyAll();
    });
  }

  #post(letters: readonly Letter[]): void {
    for (const { to, message } of letters) void this.#mailboxes.get(to)?.deliver(message);
  }

  /** Runs one write at a time, with all changes since the previous one. */
  async #write(): Promise<void> {
    this.#isWriting = true;
    const core = this.#core;
    for (;;) {
      const promises = core.promises.splice(0);
      const [last, lastTerm] = [core.log.last, core.log.lastTerm];
      const batch = this.#changes();
      if (batch === undefined && promises.length === 0) break;
      if (batch !== undefined) await this.#host.disk.write(batch);
      if (core.log.termAt(last) === lastTerm && core.changedFrom > last) core.durable = Math.max(core.durable, last);
      // Drop promises from an earlier term, because they may no longer be true.
      this.#post(promises.filter(({ message }) => message.term === core.term));
      core.stored();
      core.count();
      this.#wake();
    }
    this.#isWriting = false;
  }

  #changes(): Record<string, unknown> | undefined {
    const core = this.#core;
    const { log, term, votedFor } = core;
    const batch: Record<string, unknown> = {};
    if (core.isStateChanged) batch['state'] = { term, votedFor };
    if (core.isSnapshotChanged) batch['snapshot'] = core.snapshot;
    for (let index = this.#first; index <= Math.min(log.base, this.#last); index++) batch[nameOf(index)] = undefined;
    for (let index = Math.max(this.#first, log.last + 1); index <= this.#last; index++) batch[nameOf(index)] = undefined;
    for (let index = Math.max(core.changedFrom, log.base + 1); index <= log.last; index++)
      batch[nameOf(index)] = log.at(index);
    this.#first = log.base + 1;
    this.#last = log.last;
    core.isStateChanged = false;
    core.isSnapshotChanged = false;
    core.changedFrom = Infinity;
    return Object.keys(batch).length === 0 ? undefined : batch;
  }

  async #applyAll(): Promise<void> {
    this.#isApplying = true;
    for (let message = this.#next(); message !== undefined; message = this.#next()) {
      this.#applied = message.index;
      await this.#apply(message);
    }
    this.#isApplying = false;
  }

  #next(): ApplyMessage | undefined {
    const { log, snapshot, commit } = this.#core;
    if (snapshot !== null && snapshot.index > this.#applied)
      return { kind: 'snapshot', index: snapshot.index, term: snapshot.term, data: copy(snapshot.data) };
    const index = this.#applied + 1;
    const entry = index <= commit ? log.at(index) : undefined;
    return entry && { kind: 'command', index, term: entry.term, command: copy(entry.command) };
  }

  start(command: unknown): StartResult | undefined {
    const core = this.#core;
    if (core.role !== 'leader') return undefined;
    const index = core.propose(copy(command));
    this.#wake();
    return { index, term: core.term };
  }

  status(): RaftStatus {
    const { term, role, leader } = this.#core;
    return { term, isLeader: role === 'leader', ...(leader === undefined ? {} : { leaderHint: leader }) };
  }

  snapshot(index: number, data: unknown): void {
    this.#core.take(index, copy(data));
    this.#wake();
  }
}

/** Copies a value, so that it isn't shared with the service. */
function copy(value: unknown): unknown {
  return decode(encode(value));
}
