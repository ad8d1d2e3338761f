import type { RunOptions } from '../suite/run.ts';
import { formatMs } from '../text/index.ts';
import { say } from '../trace/words.ts';
import type { Incarnation } from './incarnation.ts';

/** A count begins after this many events, and again whenever the run's length has doubled. Most runs end earlier. */
const FIRST_EVENT = 20_000;

/** A count ends once a node has repeated one act this often. */
const REPEATS = 1000;

/** Finds the call or timer that a long run repeats most. It never affects the run. */
export class RepeatDetector {
  /** Call `count` from this event on. */
  from = FIRST_EVENT;
  readonly #report: NonNullable<RunOptions['onRepeat']>;
  readonly #tallies = new Map<string, { count: number; readonly sinceUs: number }>();

  constructor(report: NonNullable<RunOptions['onRepeat']>) {
    this.#report = report;
  }

  /** @param act a call's method, or a timer's delay in ms. */
  count({ world, node: { id: node }, implementation }: Incarnation, act: string | number): void {
    const key = `${node} ${act}`;
    const tally = this.#tallies.get(key) ?? { count: 0, sinceUs: world.nowUs };
    if (this.#tallies.size < REPEATS) this.#tallies.set(key, tally);
    if (world.sequence >= 2 * this.from) return this.#restAfter(world.sequence);
    if (++tally.count !== REPEATS) return;
    const [place] = /[^\s(/]+:\d+(?=:\d+\)?$)/m.exec(implementation.describeStack(new Error(key))) ?? [];
    // The lab and a language's scheduler set timers too.
    if (place === undefined && typeof act === 'number') return;
    this.#restAfter(world.sequence);
    const values = { node, count: REPEATS, time: formatMs((world.nowUs - tally.sinceUs) / 1000) };
    const at = place === undefined ? '' : ` (${place})`;
    this.#report(
      typeof act === 'string'
        ? say('repeated call', { ...values, method: act, at })
        : say('repeated timer', { ...values, ms: act, at }),
      { subject: place ?? String(act), isAdvice: false },
    );
  }

  #restAfter(event: number): void {
    this.from = 2 * event;
    this.#tallies.clear();
  }
}
