import type { Moment, Violation } from '@lockstep/test-harness/suite';
import type { DynamoSeen, Writing } from '../src/seen.ts';

/** Where and when a write was asked for. */
type Asked = Pick<Moment, 'node' | 'atMs'>;

/** So many writes are named as those that may have replaced too much. */
const SUSPECTS = 2;

/** The lead to a value on the disks. A value's padding is left out. */
export function leadOf(kind: 'lost' | 'stale', value: string): NonNullable<Violation['lead']> {
  return { kind, text: value.replace(/\.+$/, '') };
}

/** The requests of clients, and the writes that each write can have known of. */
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

  /** True if a value is one that a client has asked to write to this key. */
  hasAsked(key: string, id: string): boolean {
    const write = this.#writes.get(id);
    return write !== undefined && write.key === key && !write.isRemoval;
  }

  /** True if the client of a write had seen another one, or something that had replaced it. */
  knew(write: string, other: string): boolean {
    return this.#past.get(write)?.has(other) === true;
  }

  /** The latest writes of a key that replaced something, and should have left `id` alone: one of them may not have. */
  suspects(key: string, id: string): Asked[] {
    const others = [...this.#writes.values()].filter(
      (write) => write.key === key && write.seen.length > 0 && !this.knew(write.id, id),
    );
    return others.slice(-SUSPECTS).flatMap((write) => this.#asked.get(write.id) ?? []);
  }

  /** The confirmed puts of a key. */
  confirmedPuts(key: string): string[] {
    return [...this.#confirmed].filter((id) => this.hasAsked(key, id));
  }

  /** A confirmed write of a client that had seen `id`. */
  confirmedSuccessor(id: string): Writing | undefined {
    return this.#successors(id).find((write) => this.#confirmed.has(write.id));
  }

  /** True if a version is among `values`, or may have been replaced by one that is, or by a removal. */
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
