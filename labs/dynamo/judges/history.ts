import type { Moment, Violation } from '@lockstep/test-harness/suite';
import type { DynamoSeen, Writing } from '../src/seen.ts';

/** Where and when a write was requested. */
type Asked = Pick<Moment, 'node' | 'atMs'>;

/** How many suspect writes a violation refers to. These writes may have replaced a version by mistake. */
const SUSPECTS = 2;

/** Returns the hint that lets a report find a value on the disks. It omits the value's padding. */
export function leadOf(kind: 'lost' | 'stale', value: string, key: string): NonNullable<Violation['lead']> {
  return { kind, key, text: value.replace(/\.+$/, '') };
}

/** A write and its causal past. Sets of writes are bit masks, with one bit for each write to the key. */
interface Entry {
  readonly write: Writing;
  readonly asked: Asked;
  readonly bit: bigint;
  readonly past: bigint;
}

/** The writes to one key. */
interface KeyHistory {
  /** The writes, in the order they were requested. */
  readonly entries: Entry[];
  /** The writes, in the order they were confirmed. */
  readonly confirmed: Set<Entry>;
}

/** The clients' writes, and which earlier writes each one had seen. */
export class History {
  readonly #entries = new Map<string, Entry>();
  readonly #keys = new Map<string, KeyHistory>();

  /** Records an observation. Recording it again has no effect, because several judges share one history. */
  add(seen: DynamoSeen, { node, atMs }: Asked): void {
    const confirmed = seen.kind === 'written' ? this.#entries.get(seen.id) : undefined;
    if (confirmed !== undefined) this.#of(confirmed.write.key).confirmed.add(confirmed);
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
    return [...confirmed].findLast(({ bit }) => (accounted & bit) === 0n)?.write.id;
  }

  /** Returns these writes, along with every write that their clients had seen. */
  #withPast(ids: readonly string[]): bigint {
    return ids
      .flatMap((id) => this.#entries.get(id) ?? [])
      .reduce((all, { bit, past }) => all | bit | past, 0n);
  }

  #of(key: string): KeyHistory {
    const history = this.#keys.get(key) ?? { entries: [], confirmed: new Set() };
    this.#keys.set(key, history);
    return history;
  }
}
