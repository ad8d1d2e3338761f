import type { BootContext } from '@lockstep/test-harness/suite';
import { formatMs } from '@lockstep/test-harness/text';
import type { BlockedGoroutine } from '@lockstep/test-harness/trace';
import { Goroutines, type GoBlocked } from './goroutines.ts';
import { say } from './words.ts';

/** Reading the goroutines takes time. So we watch this many timers, after 400 and whenever their number has doubled. */
const TIMERS = { watched: 200, first: 400 };

/** A line polls if this many of the watched timers end a short wait there. */
const POLLS = 50;

/** MIT's handouts suggest sleeping for 10 ms in a loop. That must not count. */
const SHORT_MS = 2.5;

/** Finds the line at which a boot polls, or loops without blocking. It can't change the run. */
export class Polls {
  readonly #program: string;
  readonly #node: string;
  readonly #report: NonNullable<BootContext['onRepeat']>;
  readonly #sinceMs = new WeakMap<BlockedGoroutine, number>();
  readonly #tallies = new Map<string, { count: number; readonly fromMs: number }>();
  #goroutines: Goroutines | undefined;
  #timers = 0;
  #from = TIMERS.first;
  #step = { nowMs: 0, isTimer: false };

  constructor(program: string, node: string, report: NonNullable<BootContext['onRepeat']>) {
    this.#program = program;
    this.#node = node;
    this.#report = report;
  }

  /** Call this after each step. */
  stepped(memory: DataView, nowMs: number, isTimer: boolean): void {
    if ((this.#timers += Number(isTimer)) < this.#from) return;
    this.#step = { nowMs, isTimer };
    this.#goroutines ??= new Goroutines(this.#program, (woken, stopped) => {
      for (const wait of this.#step.isTimer ? woken : []) this.#count(wait);
      for (const wait of stopped) this.#sinceMs.set(wait, this.#step.nowMs);
    });
    this.#goroutines.record(memory);
    if (this.#timers < this.#from + TIMERS.watched) return;
    this.#from = 2 * this.#timers;
    this.#goroutines = undefined;
    this.#tallies.clear();
  }

  #count(wait: GoBlocked): void {
    const { on, hasTimer = false, isPause = false, stack } = wait;
    const fromMs = this.#sinceMs.get(wait) ?? 0;
    const isPoll = (on === 'sleep' ? !isPause : hasTimer) && this.#step.nowMs - fromMs < SHORT_MS;
    if (!isPoll && on !== 'loop') return;
    const place = `${stack[0]?.file}:${stack[0]?.line}`;
    const tally = this.#tallies.getOrInsert(place, { count: 0, fromMs });
    if (++tally.count !== POLLS) return;
    const values = { node: this.#node, place, count: POLLS, time: formatMs(this.#step.nowMs - tally.fromMs) };
    this.#report(say(isPoll ? 'polls' : 'spins', values), { subject: place, isAdvice: true });
  }
}
