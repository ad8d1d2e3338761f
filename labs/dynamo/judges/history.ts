import type { Moment, Violation } from '@lockstep/test-harness/suite';
import type { DynamoSeen, Writing } from '../src/seen.ts';

/** Where and when a write was requested. */
type Asked = Pick<Moment, 'node' | 'atMs'>;

/** A violation points to this many writes that may have replaced too much. */
const SUSPECTS = 2;

/** The lead to a value on the disks. A value's padding is left out. */
export function leadOf(kind: 'lost' | 'stale', value: string): NonNullable<Violation['lead']> {
  return { kind, text: value.replace(/\.+$/, '') };
}

/** The clients' writes, and which earlier writes each one had seen. */
export class History {
  readonly #writes = new Map<string, Writing>();
  readonly #asked = new Map<string, Asked>();
  readonly #confirmed = new Set<string>();
  readonly #past = new Map<string, ReadonlySet<string>>();

  add(seen: DynamoSeen, { node, atMs }: Asked): void {
    if (seen.kind === 'written') this.#confirmed.add(seen.id);
    if (seen.kind !== 'writing') return;
    this.#writes.set(seen.id, seen);
    this.#asked.set(seen.id, { node, atMs });
    this.#past.set(seen.id, new Set(seen.seen.flatMap((id) => [id, ...(this.#past.get(id) ?? [])])));
  }

  /** True if a client has tried to write this value to this key. */
  hasAsked(key: string, id: string): boolean {
    const write = this.#writes.get(id);
    return write !== undefined && write.key === key && !write.isRemoval;
  }

  /** True if the client of `write` had seen `other`, or a version that replaced it. */
  knew(write: string, other: string): boolean {
    return this.#past.get(write)?.has(other) === true;
  }

  /**
   * Returns the latest writes to a key that replaced some versions but hadn't seen `id`. One may have dropped it by
   * mistake.
   */
  suspects(key: string, id: string): Asked[] {
    const others = [...this.#writes.values()].filter(
      (write) => write.key === key && write.seen.length > 0 && !this.knew(write.id, id),
    );
    return others.slice(-SUSPECTS).flatMap((write) => this.#asked.get(write.id) ?? []);
  }

  /** Returns a key's confirmed puts. */
  confirmedPuts(key: string): string[] {
    return [...this.#confirmed].filter((id) => this.hasAsked(key, id));
  }

  /** Returns a confirmed write whose client had seen `id`, if there is one. */
  confirmedSuccessor(id: string): Writing | undefined {
    return this.#successors(id).find((write) => this.#confirmed.has(write.id));
  }

  /** True if a version is in `values`, or may have been replaced by one of them or by a removal. */
  isAccountedFor(id: string, values: readonly string[]): boolean {
    return (
      values.includes(id) ||
      this.#successors(id).some((write) => write.isRemoval || values.includes(write.id))
    );
  }

  #successors(id: string): Writing[] {
    return [...this.#writes.values()].filter((write) => this.knew(write.id, id));
  }
}
