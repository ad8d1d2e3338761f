/*
 * Interrupts a command at its writes, in three steps:
 *
 * 1. One undisturbed run records what a kill would leave before each write, and in the middle of it.
 * 2. Each of those states is put back and checked, unless an equal one has been.
 * 3. A full disk needs a run of its own, and so does a recovery. A loop can write hundreds of files from one place in
 *    the code, so these two are tried at the first and the last write of each place.
 */
import type { Snapshot } from './snapshot.mjs';
import { keyOf, Snapshots } from './snapshots.ts';
import { runWatched, type WatchedCommand, type WatchedRun, type Write } from './write-faults.ts';

/** What must hold for a command. Each check looks at the command's folder, may change it, and throws if it fails. */
export interface Checks {
  /** Checks how a run has ended. The undisturbed run comes first, and all others have met a full disk. */
  ending(run: WatchedRun, isDisturbed: boolean): void | Promise<void>;
  /** Checks that what an interruption has left is whole, or is refused. */
  leftovers(): void | Promise<void>;
  /** Checks that the user can get from there to the new result. */
  recovery?(): Promise<void>;
}

/** What was tried, and what went wrong. */
export interface Findings {
  readonly problems: string[];
  readonly counts: Record<'writes' | 'places' | 'states' | 'fullDisks' | 'missed' | 'recoveries', number>;
}

/** Which faults to try. */
export interface Coverage {
  /** Only one kill and one full disk. */
  readonly isSample?: boolean;
  /** Leaves the full disks and recoveries at all other writes to a similar scenario. Matches `Write.what`. */
  readonly focus?: RegExp | undefined;
  /**
   * Also fills the disk at the steps around a whole write's data. Only this package's test needs that: it shows that
   * each step fails as the data does, with an error and nothing changed.
   */
  readonly hasSteps?: boolean;
}

/** Interrupts a command at each write. Throws if the undisturbed run fails its check. */
export async function interruptEachWrite(
  command: WatchedCommand,
  checks: Checks,
  { isSample = false, focus = /^/, hasSteps = false }: Coverage = {},
): Promise<Findings> {
  const snapshots = new Snapshots(command.folder);
  try {
    const start = snapshots.take();
    const whole = await runWatched(command, { store: snapshots.store });
    await checks.ending(whole, false);
    const { writes } = whole;
    if (writes.length === 0) throw new Error(`The command wrote nothing: ${whole.output}`);
    const trials = new Trials(command, checks, snapshots, writes);
    const ends = writes
      .filter((write) => write.nth === 0 || write === lastFrom(write.place, writes))
      .filter(({ what }) => focus.test(what));
    const kills = isSample ? writeAt(1 / 3, writes) : writes;
    for (const write of kills) await trials.kill(write, isSample || ends.includes(write));
    const failing = ends.filter(({ role }) => role === 'write' || (hasSteps && role === 'step'));
    if (failing.length === 0) throw new Error('None of the chosen writes can meet a full disk.');
    for (const write of isSample ? writeAt(2 / 3, failing) : failing) await trials.fillDisk(write, start);
    return trials.findings;
  } finally {
    snapshots.remove();
  }
}

function lastFrom(place: string, writes: readonly Write[]): Write | undefined {
  return writes.findLast((write) => write.place === place);
}

function writeAt(share: number, writes: readonly Write[]): Write[] {
  const index = Math.floor(share * writes.length);
  return writes.slice(index, index + 1);
}

/** Tries faults on one command, and remembers which states it has checked. */
class Trials {
  readonly findings: Findings;
  readonly #command: WatchedCommand;
  readonly #checks: Checks;
  readonly #snapshots: Snapshots;
  readonly #checked = new Set<string>();
  readonly #recovered = new Set<string>();

  constructor(command: WatchedCommand, checks: Checks, snapshots: Snapshots, writes: readonly Write[]) {
    this.#command = command;
    this.#checks = checks;
    this.#snapshots = snapshots;
    const places = writes.filter(({ nth }) => nth === 0).length;
    const counts = { writes: writes.length, places, states: 0, fullDisks: 0, missed: 0, recoveries: 0 };
    this.findings = { problems: [], counts };
  }

  async kill({ what, states }: Write, recovers: boolean): Promise<void> {
    for (const [index, name] of states.entries()) {
      const fault = `kill ${index === 0 ? 'before' : 'during'} ${what}`;
      await this.#check(fault, this.#snapshots.read(name), recovers);
    }
  }

  async fillDisk({ what, place, nth }: Write, start: Snapshot): Promise<void> {
    await this.#snapshots.restore(start);
    const run = await runWatched(this.#command, { fault: { kind: 'full disk', place, nth } });
    // Some writes depend on timing, such as a heartbeat's, and this run may not have had them.
    const isReached = run.writes.some((write) => write.place === place && write.nth === nth);
    this.findings.counts[isReached ? 'fullDisks' : 'missed']++;
    const [fault, state] = [`full disk at ${what}`, this.#snapshots.take()];
    await this.#attempt(fault, () => this.#checks.ending(run, true));
    await this.#check(fault, state, true);
  }

  async #check(fault: string, state: Snapshot, recovers: boolean): Promise<void> {
    const key = keyOf(state);
    if (!this.#checked.has(key)) {
      this.#checked.add(key);
      this.findings.counts.states++;
      await this.#snapshots.restore(state);
      await this.#attempt(fault, () => this.#checks.leftovers());
    }
    if (recovers && this.#checks.recovery !== undefined && !this.#recovered.has(key)) {
      this.#recovered.add(key);
      this.findings.counts.recoveries++;
      await this.#snapshots.restore(state);
      await this.#attempt(fault, () => this.#checks.recovery?.());
    }
  }

  async #attempt(fault: string, check: () => void | Promise<void>): Promise<void> {
    try {
      await check();
    } catch (error) {
      this.findings.problems.push(`${fault}: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
}
