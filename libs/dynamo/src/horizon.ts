/*
 * Keeps a store correct when a server starts from an old copy of its disk. The paper and the lab assume that this never
 * happens, so you can skip this file. It follows the node-wide clocks of DottedDB (Gonçalves et al., 2017).
 *
 * An old copy could do harm in two ways. We prevent both without detecting the copy:
 *
 * - It could reuse a dot. So each boot writes as a new, random actor, and numbers its writes across all keys.
 * - It could bring back a version whose tombstone is gone. So each server keeps a horizon: for each boot, the count up
 *   to which it has seen all writes. If the horizon covers a version that the server lacks, that version was removed.
 *
 * The horizon is one clock for all keys, so this works only if every server owns every key.
 */
import type { Host } from '@lockstep/api';
import { join } from './clock.ts';
import type { Clock, Dot } from './clock.ts';
import { hasVersion, merge } from './versions.ts';
import type { Versions } from './versions.ts';

/** A server's horizon, in the form that it sends to other servers. */
export interface HorizonReport {
  /** The actor of the server's current boot. */
  readonly boot: string;
  readonly counts: readonly (readonly [actor: string, count: number])[];
}

/** The prefix of an actor's count on disk. */
const COUNT = 'horizon/';
/** Only the actor of a boot has this character in its name. */
const BOOT_MARK = '@';

/** The writes that one server has seen, of all keys. */
export class Horizon {
  readonly #boot: string;
  readonly #counts = new Map<string, number>();
  readonly #unsaved = new Set<string>();

  /** Loads the horizon from disk, and names this boot. */
  static async open({ id, disk, random }: Host): Promise<Horizon> {
    const draw = (): string => random.integer(0, 0xffffffff).toString(36);
    const horizon = new Horizon(id + BOOT_MARK + draw() + draw());
    for (const [name, count] of await disk.entries<number>(COUNT)) {
      horizon.#counts.set(name.slice(COUNT.length), count);
    }
    return horizon;
  }

  private constructor(boot: string) {
    this.#boot = boot;
  }

  // Raising the horizon

  /** Takes this boot's next `amount` dots, and returns the first. */
  takeDots(amount: number): Dot {
    const used = this.#countOf(this.#boot);
    this.#raise(this.#boot, used + amount);
    return { actor: this.#boot, count: used + 1 };
  }

  get report(): HorizonReport {
    return { boot: this.#boot, counts: [...this.#counts] };
  }

  /** Returns true if a peer has seen writes beyond this horizon. */
  isBehind({ counts }: HorizonReport): boolean {
    return counts.some(([actor, count]) => count > this.#countOf(actor));
  }

  /** Joins in a peer's horizon. We must already have all that the peer had when it sent the report. */
  adopt({ counts }: HorizonReport): void {
    for (const [actor, count] of counts) this.#raise(actor, count);
  }

  /** Returns the counts that have risen since the last call, as a batch for the disk. */
  takeUnsaved(): Record<string, unknown> {
    const batch: Record<string, unknown> = {};
    for (const actor of this.#unsaved) batch[COUNT + actor] = this.#countOf(actor);
    this.#unsaved.clear();
    return batch;
  }

  #raise(actor: string, count: number): void {
    if (count <= this.#countOf(actor)) return;
    this.#counts.set(actor, count);
    this.#unsaved.add(actor);
  }

  // Using the horizon

  /** Merges a peer's state into ours, without the versions that we have removed and forgotten. */
  merge(ours: Versions, theirs: Versions): Versions {
    const current = theirs.versions.filter((version) => !this.#covers(version) || hasVersion(ours, version));
    const merged = merge(ours, { clock: theirs.clock, versions: current });
    // A tombstone keeps its whole clock until it's deleted.
    if (merged.versions.length === 0) return merged;

    // Otherwise the clock would keep every boot that wrote the key. An actor stays while either side has one of its
    // versions, because the clock is how the peer learns that the version is gone.
    const writers = new Set([...ours.versions, ...theirs.versions].map(({ actor }) => actor));
    const needed = Object.entries(merged.clock).filter(
      ([actor, counts]) => writers.has(actor) || !this.coversAll({ [actor]: counts }),
    );
    return { clock: Object.fromEntries(needed), versions: merged.versions };
  }

  /** Returns true if the horizon covers all dots of a clock, and so can take its place. */
  coversAll(clock: Clock): boolean {
    return Object.entries(clock).every(([actor, counts]) =>
      this.#covers({ actor, count: counts.at(-1) ?? 0 }),
    );
  }

  #covers({ actor, count }: Dot): boolean {
    return count <= this.#countOf(actor);
  }

  #countOf(actor: string): number {
    return this.#counts.get(actor) ?? 0;
  }
}

/** Adds a boot's dots before `dot` to a key's clock. Most went to other keys, and would leave gaps in this one. */
export function withEarlierDots({ clock, versions }: Versions, { actor, count }: Dot): Versions {
  return { clock: join(clock, { [actor]: [count - 1] }), versions };
}

/** Returns true if only boots wrote a key. No horizon ever covers what a store wrote while it had none. */
export function hasOnlyBoots(clock: Clock): boolean {
  return Object.keys(clock).every((actor) => actor.includes(BOOT_MARK));
}
