import type { Moment, Violation } from '@lockstep/test-harness/suite';
import type { DynamoObservation, Writing } from '../src/seen.ts';
import { lengthOf } from '../src/values.ts';
import { say, withHints } from '../src/words.ts';

/** Where and when a write was requested. */
type Asked = Pick<Moment, 'node' | 'atMs'>;

/** How many suspect writes a violation refers to. These writes may have replaced a version by mistake. */
const SUSPECTS = 2;

/** If a lost value has at least this many characters, the report mentions its length. */
const LARGE_VALUE = 100_000;

/** Returns the text to search the disks for: the value without its padding. */
export function textOf(value: string): string {
  return value.replace(/\.+$/, '');
}

/** A write and its causal past. Sets of writes are bit masks, with one bit for each write to the key. */
interface Entry {
  readonly write: Writing;
  readonly asked: Asked;
  readonly bit: bigint;
  readonly past: bigint;
}

/** The versions that a server returned for a read. */
interface Answer {
  readonly node: string;
  readonly versions: readonly string[];
}

/** The writes to one key. */
interface KeyHistory {
  /** The writes, in the order they were requested. */
  readonly entries: Entry[];
  /** The writes, in the order they were confirmed, with the time of each confirmation. */
  readonly confirmed: Map<Entry, number>;
}

/** The clients' writes, and which earlier writes each one had seen. */
export class History {
  readonly #entries = new Map<string, Entry>();
  readonly #keys = new Map<string, KeyHistory>();
  readonly #quorum: number;

  /** @param quorum how many servers must store a write before it's confirmed. */
  constructor(quorum = 1) {
    this.#quorum = quorum;
  }

  /** Records an observation. Recording it again has no effect, because several judges share one history. */
  add(seen: DynamoObservation, { node, atMs }: Asked): void {
    const confirmed = seen.kind === 'written' ? this.#entries.get(seen.id) : undefined;
    if (confirmed !== undefined) this.#of(confirmed.write.key).confirmed.set(confirmed, atMs);
    if (seen.kind !== 'writing' || this.#entries.has(seen.id)) return;
    const { entries } = this.#of(seen.key);
    const bit = 1n << BigInt(entries.length);
    const entry = { write: seen, asked: { node, atMs }, bit, past: this.#withPast(seen.seen) };
    entries.push(entry);
    this.#entries.set(seen.id, entry);
  }

  /** True if a client has tried to write this value to this key. */
  hasAsked(key: string, id: string): boolean {
    const write = this.#entries.get(id)?.write;
    return write !== undefined && write.key === key && !write.isRemoval;
  }

  /** True if the client of `write` had seen `other`, or a version that replaced it. Both are writes to one key. */
  knew(write: string, other: string): boolean {
    const past = this.#entries.get(write)?.past ?? 0n;
    return past !== 0n && (past & (this.#entries.get(other)?.bit ?? 0n)) !== 0n;
  }

  /**
   * Returns the latest writes to a key that replaced other versions but whose clients hadn't seen `id`. One of them
   * may have dropped `id` by mistake.
   */
  suspects(key: string, id: string): Asked[] {
    const others = this.#of(key).entries.filter(
      ({ write }) => write.seen.length > 0 && !this.knew(write.id, id),
    );
    return others.slice(-SUSPECTS).map(({ asked }) => asked);
  }

  /** Returns a confirmed write whose client had seen `id`, if there is one. */
  confirmedSuccessor(key: string, id: string): Writing | undefined {
    const { entries, confirmed } = this.#of(key);
    return entries.find((entry) => confirmed.has(entry) && this.knew(entry.write.id, id))?.write;
  }

  /**
   * Returns the last confirmed put that was lost. A put is lost if it's missing from `values`, and neither a removal
   * nor a write in `values` could have replaced it.
   */
  lost(key: string, values: readonly string[]): string | undefined {
    const { entries, confirmed } = this.#of(key);
    const removals = entries.filter(({ write }) => write.isRemoval).map(({ write }) => write.id);
    const accounted = this.#withPast([...values, ...removals]);
    return [...confirmed.keys()].findLast(({ bit }) => (accounted & bit) === 0n)?.write.id;
  }

  /** Adds details to a violation, so that the report can explain why a read is missing the value `id`. */
  withLost(violation: Violation, key: string, id: string, missingOn?: string): Violation {
    const entry = this.#entries.get(id);
    const atMs = entry && this.#of(key).confirmed.get(entry);
    const confirmed = atMs === undefined ? {} : { confirmed: { atMs, quorum: this.#quorum } };
    const length = lengthOf(id);
    return {
      ...withHints(violation, length < LARGE_VALUE ? [] : [say('large value', { length })]),
      lead: {
        kind: 'lost',
        key,
        text: textOf(id),
        ...confirmed,
        ...(missingOn === undefined ? {} : { missingOn }),
      },
    };
  }

  /**
   * Adds details to a violation, so that the report can explain why a read returned the value `id` after `successor`
   * had replaced it.
   */
  withStale(violation: Violation, key: string, id: string, successor: string): Violation {
    const replaced = this.#entries.get(successor)?.asked;
    const lead = { kind: 'stale', key, text: textOf(id) } as const;
    return { ...violation, lead: replaced === undefined ? lead : { ...lead, replaced } };
  }

  /**
   * Adds details to a violation, so that the report can explain why two reads differ. If only one read returned a
   * version that had been replaced, we blame that read and treat the version as stale.
   */
  withDifference(violation: Violation, key: string, reads: readonly Answer[]): Violation {
    const differing = reads
      .flatMap(({ versions }) => versions)
      .flatMap((id) => reads.flatMap(({ node, versions }) => (versions.includes(id) ? [] : [{ id, node }])));
    const successorOf = (id: string): string | undefined =>
      this.#of(key).entries.find(({ write }) => this.knew(write.id, id))?.write.id;
    const first = differing.find(({ id }) => successorOf(id) === undefined) ?? differing[0];
    if (first === undefined) return violation;
    const successor = successorOf(first.id);
    return successor === undefined
      ? this.withLost(violation, key, first.id, first.node)
      : this.withStale(violation, key, first.id, successor);
  }

  /** Returns these writes, along with every write that their clients had seen. */
  #withPast(ids: readonly string[]): bigint {
    return ids
      .flatMap((id) => this.#entries.get(id) ?? [])
      .reduce((all, { bit, past }) => all | bit | past, 0n);
  }

  #of(key: string): KeyHistory {
    return this.#keys.getOrInsertComputed(key, () => ({ entries: [], confirmed: new Map() }));
  }
}
