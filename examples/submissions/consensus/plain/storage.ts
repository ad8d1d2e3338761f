import type { Host, NodeId } from '@lockstep/api';

/** A command, the term in which `start` received it, and the ballot in which this server accepted it. */
export type Entry = readonly [term: number, command: unknown, ballot: number];

export interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

/** The end of a log: the entries after index `prev`, and a snapshot if the receiver lacks earlier ones. */
export interface Tail {
  readonly snapshot: Snapshot | undefined;
  readonly prev: number;
  readonly prevTerm: number | undefined;
  readonly entries: readonly Entry[];
}

type Marks = [promised: number, promisedTo: NodeId, currentEpoch: number, committed: number];

/** A server's state. Changes are visible at once, and durable when `saved` resolves. */
export class Storage {
  promised = 0;
  promisedTo = '';
  /** Only Zab uses this. */
  currentEpoch = 0;
  /** Stored along with other changes, so it may be too low after a restart. */
  committed = 0;
  snapshot: Snapshot = { index: 0, term: 0, data: null };
  #entries: Entry[] = [];
  readonly #host: Host;
  /** The next batch, if anything has changed since the last one began. */
  #batch: Record<string, unknown> | undefined;
  #saved = Promise.resolve();

  constructor(host: Host) {
    this.#host = host;
  }

  async load(): Promise<this> {
    const { disk } = this.#host;
    [this.promised, this.promisedTo, this.currentEpoch, this.committed] = (await disk.read<Marks>('marks')) ?? [0, '', 0, 0];
    this.snapshot = (await disk.read<Snapshot>('snapshot')) ?? this.snapshot;
    for (const [name, entry] of await disk.entries<Entry>('e/'))
      this.#entries[Number(name.slice(2)) - this.snapshot.index - 1] = entry;
    return this;
  }

  get last(): number {
    return this.snapshot.index + this.#entries.length;
  }

  at(index: number): Entry | undefined {
    return this.#entries[index - this.snapshot.index - 1];
  }

  termAt(index: number): number | undefined {
    return index === this.snapshot.index ? this.snapshot.term : this.at(index)?.[0];
  }

  tailAfter(index: number): Tail {
    const prev = Math.max(index, this.snapshot.index);
    const entries = this.#entries.slice(prev - this.snapshot.index);
    return { snapshot: prev > index ? this.snapshot : undefined, prev, prevTerm: this.termAt(prev), entries };
  }

  promise(ballot: number, to: NodeId): void {
    [this.promised, this.promisedTo] = [ballot, to];
    this.#change();
  }

  enterEpoch(epoch: number): void {
    this.currentEpoch = epoch;
    this.#change();
  }

  /** Stores an entry. If it replaces another command, the commands that followed that one can never be applied. */
  put(index: number, entry: Entry): void {
    if (this.termAt(index) !== entry[0]) this.dropAfter(index - 1);
    this.#entries[index - this.snapshot.index - 1] = entry;
    this.#change()[`e/${index}`] = entry;
  }

  dropAfter(index: number): void {
    for (let gone = index + 1; gone <= this.last; gone++) this.#change()[`e/${gone}`] = undefined;
    this.#entries.splice(index - this.snapshot.index);
  }

  /** Replaces the entries that a snapshot covers, unless the stored snapshot is as new. */
  compact(snapshot: Snapshot): void {
    if (snapshot.index <= this.snapshot.index) return;
    if (this.termAt(snapshot.index) !== snapshot.term) this.dropAfter(this.snapshot.index);
    const batch = this.#change();
    const { length } = this.#entries.splice(0, snapshot.index - this.snapshot.index);
    for (let i = 1; i <= length; i++) batch[`e/${this.snapshot.index + i}`] = undefined;
    batch['snapshot'] = this.snapshot = snapshot;
    this.committed = Math.max(this.committed, snapshot.index);
  }

  saved(): Promise<void> {
    return this.#saved;
  }

  /** Returns the next batch. Batches are written one at a time, so a crash can lose only the latest ones. */
  #change(): Record<string, unknown> {
    if (this.#batch === undefined) this.#saved = this.#saved.then(() => this.#write());
    return (this.#batch ??= {});
  }

  async #write(): Promise<void> {
    const marks: Marks = [this.promised, this.promisedTo, this.currentEpoch, this.committed];
    const batch = { ...this.#batch, marks };
    this.#batch = undefined;
    for (;;) {
      try {
        return await this.#host.disk.write(batch);
      } catch {
        await this.#host.clock.sleep(50);
      }
    }
  }
}
