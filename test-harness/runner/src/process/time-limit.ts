import { readdirSync, readFileSync } from 'node:fs';

/** The limit is checked this many times before it's reached. */
const TICKS = 10;
/** Linux reports CPU time to programs in units of 10 ms. */
const CLOCK_TICK_MS = 10;

/** What a group of processes has done so far. */
export interface Usage {
  readonly cpuMs: number;
  /** A thread is waiting for a processor or a disk, or was stopped by a signal. */
  readonly isHeldUp: boolean;
}

/**
 * A time limit for a child that doesn't depend on the machine's load. It counts the child's CPU time, and the time in
 * which the child sleeps. If the system doesn't report CPU time, it counts wall time.
 */
export class TimeLimit {
  readonly #timer: NodeJS.Timeout;
  #usedMs = 0;
  #last: Usage | undefined;

  constructor(limitMs: number, usage: () => Usage | undefined, onReached: () => void) {
    // Count ticks rather than elapsed time, so that the child isn't blamed when the computer sleeps.
    const tickMs = Math.ceil(limitMs / TICKS);
    this.#timer = setInterval(() => {
      const [last, now] = [this.#last, usage()];
      this.#last = now;
      if (now === undefined) this.#usedMs += tickMs;
      else if (last !== undefined) {
        const ranMs = now.cpuMs - last.cpuMs;
        this.#usedMs += ranMs > 0 ? Math.min(ranMs, tickMs) : now.isHeldUp ? 0 : tickMs;
      }
      if (this.#usedMs >= limitMs) onReached();
    }, tickMs);
  }

  restart(): void {
    this.#usedMs = 0;
    this.#last = undefined;
    this.#timer.refresh();
  }

  cancel(): void {
    clearInterval(this.#timer);
  }
}

/** Returns the usage of a process group, or `undefined` on a system without Linux's `/proc`. */
export function usageOfGroup(group: number | undefined): Usage | undefined {
  const members = numbersIn('/proc')
    .map((pid) => ({ pid, ...readStat(`/proc/${pid}`) }))
    .filter((member) => member.group === group);
  if (members.length === 0) return undefined;
  return {
    cpuMs: members.reduce((sum, { ticks }) => sum + ticks * CLOCK_TICK_MS, 0),
    isHeldUp: members.some(({ pid }) =>
      numbersIn(`/proc/${pid}/task`).some((id) => /[RDT]/.test(readStat(`/proc/${pid}/task/${id}`).state)),
    ),
  };
}

function numbersIn(folder: string): string[] {
  try {
    return readdirSync(folder).filter((name) => /^\d+$/.test(name));
  } catch {
    return [];
  }
}

/** See proc_pid_stat(5). The fields follow the program's name, which may contain spaces and brackets. */
function readStat(folder: string): { state: string; group: number; ticks: number } {
  try {
    const text = readFileSync(`${folder}/stat`, 'latin1');
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return {
      state: fields[0] ?? '',
      group: Number(fields[2]),
      ticks: Number(fields[11]) + Number(fields[12]),
    };
  } catch {
    // The process has just exited.
    return { state: '', group: NaN, ticks: 0 };
  }
}
