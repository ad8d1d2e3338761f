import type { Host, NodeId } from '@lockstep/api';
import { DiskWriter } from './disk-writer.ts';
import type { LogEntry, Snapshot } from './messages.ts';

// Names on disk. Each log entry has its own name, so an append writes only the new entries.
const VOTE = 'vote';
const SNAPSHOT = 'snapshot';
const LOG = 'log/';

type StoredVote = [term: number, votedFor: NodeId | undefined];
type StoredEntry = [term: number, command: unknown];

/**
 * The "persistent state on all servers" from Figure 2, plus the snapshot. A change is visible immediately, but isn't
 * durable until {@link PersistentState.saved} resolves. Await that before telling another server about the change.
 */
export class PersistentState {
  #term = 0;
  #votedFor: NodeId | undefined;
  #snapshot: Snapshot = { index: 0, term: 0, data: undefined };
  /** The entries after the snapshot: `#entries[0]` has the index `#snapshot.index + 1`. */
  #entries: LogEntry[] = [];
  readonly #writer: DiskWriter;

  private constructor(host: Host) {
    this.#writer = new DiskWriter(host);
  }

  static async load(host: Host): Promise<PersistentState> {
    const state = new PersistentState(host);
    const [vote, snapshot, entries] = await Promise.all([
      host.disk.read<StoredVote>(VOTE),
      host.disk.read<Snapshot>(SNAPSHOT),
      host.disk.entries<StoredEntry>(LOG),
    ]);
    if (vote !== undefined) [state.#term, state.#votedFor] = vote;
    if (snapshot !== undefined) state.#snapshot = snapshot;
    // Names are sorted as strings, so log/10 comes before log/9.
    state.#entries = entries
      .map(([name, entry]) => ({ index: Number(name.slice(LOG.length)), entry }))
      .sort((a, b) => a.index - b.index)
      .map(({ entry: [term, command] }) => ({ term, command }));
    return state;
  }

  get term(): number {
    return this.#term;
  }

  get votedFor(): NodeId | undefined {
    return this.#votedFor;
  }

  get snapshot(): Snapshot {
    return this.#snapshot;
  }

  get lastIndex(): number {
    return this.#snapshot.index + this.#entries.length;
  }

  get lastTerm(): number {
    return this.#entries.at(-1)?.term ?? this.#snapshot.term;
  }

  /** Returns the term at `index`, or `undefined` if that entry is compacted or doesn't exist yet. */
  termAt(index: number): number | undefined {
    if (index === this.#snapshot.index) return this.#snapshot.term;
    return this.entryAt(index)?.term;
  }

  entryAt(index: number): LogEntry | undefined {
    return this.#entries[index - this.#snapshot.index - 1];
  }

  /** Returns a copy of the log from `index` on. That index must not be compacted. */
  entriesFrom(index: number): LogEntry[] {
    return this.#entries.slice(index - this.#snapshot.index - 1);
  }

  /** Returns the first index that has the same term as `index`. */
  firstIndexOfTermAt(index: number): number {
    const term = this.termAt(index);
    let first = index;
    while (first - 1 > this.#snapshot.index && this.termAt(first - 1) === term) first--;
    return first;
  }

  /** Returns the last index up to `upTo` with an entry from `term`, if there is one. */
  lastIndexOfTerm(term: number, upTo: number): number | undefined {
    for (let index = upTo; index >= this.#snapshot.index; index--) {
      const here = this.termAt(index);
      if (here === term) return index;
      // Terms never decrease along a log.
      if (here !== undefined && here < term) return undefined;
    }
    return undefined;
  }

  /** Enters `term`, which must be newer than the current one, and optionally casts a vote. */
  enterTerm(term: number, votedFor?: NodeId): void {
    this.#term = term;
    this.#votedFor = votedFor;
    this.#putVote();
  }

  voteFor(candidate: NodeId): void {
    if (this.#votedFor === candidate) return;
    this.#votedFor = candidate;
    this.#putVote();
  }

  #putVote(): void {
    this.#writer.put({ [VOTE]: [this.#term, this.#votedFor] satisfies StoredVote });
  }

  append(entries: readonly LogEntry[]): void {
    if (entries.length === 0) return;
    const batch: Record<string, StoredEntry> = {};
    for (const { term, command } of entries) {
      this.#entries.push({ term, command });
      batch[LOG + this.lastIndex] = [term, command];
    }
    this.#writer.put(batch);
  }

  /** Drops the entry at `index` and all that follow it. */
  truncateFrom(index: number): void {
    const batch = this.#deletionOf(index, this.lastIndex);
    this.#entries.length = index - this.#snapshot.index - 1;
    this.#writer.put(batch);
  }

  /**
   * Replaces the log up to the snapshot's index. Later entries are kept only if the log contains the snapshot's last
   * entry. Otherwise they belong to a different history (§7).
   */
  installSnapshot(snapshot: Snapshot): void {
    const matches = this.termAt(snapshot.index) === snapshot.term;
    const tail = matches ? this.entriesFrom(snapshot.index + 1) : [];
    const lastGone = matches ? snapshot.index : this.lastIndex;
    // Use one batch, so that the disk never has the shortened log without the snapshot.
    this.#writer.put({ ...this.#deletionOf(this.#snapshot.index + 1, lastGone), [SNAPSHOT]: snapshot });
    this.#snapshot = snapshot;
    this.#entries = tail;
  }

  #deletionOf(first: number, last: number): Record<string, undefined> {
    const batch: Record<string, undefined> = {};
    for (let index = first; index <= last; index++) batch[LOG + index] = undefined;
    return batch;
  }

  /** Resolves once everything that was changed before this call is durable. */
  saved(): Promise<void> {
    return this.#writer.flush();
  }
}
