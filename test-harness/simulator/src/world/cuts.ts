import { familyName, SITE } from './chooser.ts';
import type { Chooser } from './chooser.ts';

/** What the shrinker can cut from a test's script. The value is the last number of the site. */
export const CUTS = {
  /** A fault or its repair. 1 skips it. */
  fault: 0,
  /** A call to a node. 1 makes the node appear to be down. */
  call: 1,
  /** A node. 1 keeps it from booting. */
  node: 2,
  /** A sleep. The value shortens it by that percentage. */
  sleep: 3,
} as const;

/** See {@link CUTS}. */
export type Cut = keyof typeof CUTS;

/** Returns the name of the override that applies every cut of one kind. */
export function cutFamily(cut: Cut): string {
  return familyName(SITE.cut, CUTS[cut]);
}

/** Reports whether these overrides cut anything from the script. */
export function isCutShort(overrides: Readonly<Record<string, number>> = {}): boolean {
  return Object.keys(overrides).some((site) => site.startsWith('cut:'));
}

/**
 * Cuts faults, calls, nodes and sleeps from a script while shrinking. The judges still check a run that has cuts. The
 * script's own assertions no longer count, because its assumptions may not hold.
 */
export class Cuts {
  readonly #chooser: Chooser;
  #faults = 0;
  #calls = 0;
  #sleeps = 0;
  /** How many protected parts are running. */
  #protectedParts = 0;

  constructor(chooser: Chooser) {
    this.#chooser = chooser;
  }

  /** How many faults, repairs and calls the script has asked for. */
  get actions(): number {
    return this.#faults + this.#calls;
  }

  /** Reports whether to skip the script's next fault. */
  skipsFault(): boolean {
    return this.#choose('fault', ++this.#faults, 2) === 1;
  }

  /** Reports whether to skip the script's next call. */
  skipsCall(): boolean {
    return this.#choose('call', ++this.#calls, 2) === 1;
  }

  /** Reports whether to leave a node out. */
  skipsNode(index: number): boolean {
    return this.#choose('node', index, 2) === 1;
  }

  /** Returns the length of the script's next sleep. */
  pauseMs(ms: number): number {
    return (ms * (100 - this.#choose('sleep', ++this.#sleeps, 100))) / 100;
  }

  /** Runs a part of the script. Nothing is cut until it ends. */
  protect(part: () => Promise<void>): Promise<void> {
    const end = (): void => void this.#protectedParts--;
    this.#protectedParts++;
    // Return the original promise, because chaining another one would change the order of microtasks.
    const running = part();
    void running.then(end, end);
    return running;
  }

  #choose(cut: Cut, step: number, domain: number): number {
    return this.#protectedParts > 0 ? 0 : this.#chooser.choose(SITE.cut, step, 0, CUTS[cut], domain);
  }

  /** Wraps fault methods so that each call can be cut. */
  faults<T extends Readonly<Record<string, (...args: never[]) => void>>>(methods: T): T {
    const entries = Object.entries(methods).map(([name, method]) => [
      name,
      (...args: never[]): void => {
        if (!this.skipsFault()) method(...args);
      },
    ]);
    return Object.fromEntries(entries) as T;
  }
}
