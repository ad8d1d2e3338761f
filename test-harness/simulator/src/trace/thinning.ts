import type { RunOptions } from '../suite/run.ts';
import type { Verdict } from '../suite/verdict.ts';

/** A run with at most this many events is recorded in full. */
const SHORT_RUN_EVENTS = 15_000;

/** How many events at the end of a long run are recorded in full. */
const LAST_EVENTS = 1500;

/** A range gets this margin, for the messages that cross its ends. */
const MARGIN_MS = 50;

/** How many similar events stay in each second of virtual time: with a new content, and with the previous one. */
const KEPT_PER_SECOND = { news: 40, repeats: 1 };

/** How many events stay in all: this many at first, and then a share of the run. Repeats may use only half. */
const ALLOWANCE = { atFirst: 2000, share: 1 / 100 };

/** The first few of any kind of event stay even without an allowance. */
const ALWAYS_KEPT = 2;

/**
 * After this many similar calls without a pause, the record keeps two in a row of every 37. A pair shows whether a
 * reply leads to the next call, and a prime doesn't lock onto a cycle.
 */
const FLOOD = { calls: 300, pauseUs: 10_000, period: 37 };

type Options = Pick<RunOptions, 'thinUntil' | 'fullRange' | 'samplesFloods'>;

/** Returns the options for recording a run again. Any one message can be the cause of a safety violation. */
export function thinningFor(events: number, verdict: Verdict, lastEvents = 0): Options {
  if (events <= SHORT_RUN_EVENTS) return {};
  const samplesFloods = verdict.status === 'pass' || verdict.kind !== 'safety';
  return { thinUntil: events - Math.max(lastEvents, LAST_EVENTS), samplesFloods };
}

interface Moment {
  readonly sequence: number;
  readonly nowUs: number;
}

type Counts = Record<'all' | 'second' | 'content' | keyof typeof KEPT_PER_SECOND, number>;

/** Picks the events that a long run's trace leaves out. The start of a flood, the rarer events and the end stay. */
export class Thinning {
  readonly #until: number;
  readonly #range: RunOptions['fullRange'];
  readonly #samplesFloods: boolean;
  readonly #counts = new Map<string, Counts>();
  readonly #floods = new Map<string, { calls: number; lastUs: number }>();
  #kept = 0;

  constructor({ thinUntil = 0, fullRange, samplesFloods = false }: Options) {
    this.#until = thinUntil;
    this.#range = fullRange;
    this.#samplesFloods = samplesFloods;
  }

  /** False where everything is recorded. */
  appliesAt({ sequence, nowUs }: Moment): boolean {
    if (sequence >= this.#until) return false;
    const range = this.#range;
    return (
      range === undefined || nowUs / 1000 < range.fromMs - MARGIN_MS || nowUs / 1000 > range.toMs + MARGIN_MS
    );
  }

  /**
   * @param key is equal for similar events, such as the calls of one method on one link.
   * @param content a hash of what the event carries.
   */
  omits(key: string, content: number, moment: Moment): boolean {
    if (!this.appliesAt(moment)) return false;
    const second = Math.floor(moment.nowUs / 1_000_000);
    let counts = this.#counts.get(key);
    if (counts === undefined)
      this.#counts.set(key, (counts = { all: 0, second, content, news: 0, repeats: 0 }));
    if (second !== counts.second) [counts.second, counts.news, counts.repeats] = [second, 0, 0];
    const kind = content === counts.content && counts.all >= KEPT_PER_SECOND.news ? 'repeats' : 'news';
    counts.content = content;
    const allowed = (ALLOWANCE.atFirst + ALLOWANCE.share * moment.sequence) / (kind === 'news' ? 1 : 2);
    if (++counts.all > ALWAYS_KEPT && (++counts[kind] > KEPT_PER_SECOND[kind] || this.#kept >= allowed))
      return true;
    this.#kept++;
    return false;
  }

  /** Returns how many calls this one stands for in the record. Explainers need all calls, except those of a flood. */
  weigh(key: string, isOmitted: boolean, { nowUs }: Moment): number {
    if (!this.#samplesFloods) return 1;
    let flood = this.#floods.get(key);
    if (flood === undefined || nowUs - flood.lastUs >= FLOOD.pauseUs)
      this.#floods.set(key, (flood = { calls: 0, lastUs: nowUs }));
    flood.lastUs = nowUs;
    if (!isOmitted || ++flood.calls < FLOOD.calls) return 1;
    const turn = (flood.calls - FLOOD.calls) % FLOOD.period;
    return turn === 1 ? FLOOD.period - 1 : Number(turn === 0);
  }
}
