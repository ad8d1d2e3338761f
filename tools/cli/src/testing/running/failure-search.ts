/*
 * Chooses the failure that a step's report starts with: the shortest run of the first test that fails.
 *
 * One seed of a general test may fail after a million events, and another after a thousand. So the seeds run with a cap
 * on their events, which rises until it reaches the shortest known failure. A run that ends within its cap is the same
 * as without one. A run that doesn't is thrown away, and starts again later.
 *
 * Code that floods the network makes some scripts very long, and it often passes them. So a script is stopped at a
 * flood, and postponed: it takes turns with the general tests, which come after all scripts. If it then exceeds their
 * cap too, it comes last.
 */
import { keyOf, type RunRequest } from '@lockstep/runs';
import type { RequestedRun, Row, TestInfo } from '@lockstep/test-harness/runner';
import { isFlood } from '@lockstep/test-harness/trace';
import { DEFAULT_SEEDS } from '../../terminal/seed-option.ts';
import { isNotImplemented, lengthOf, shortestFailures } from '../report/pick-failure.ts';

/** A script's runs are all alike. If one has this many events, the search for a shorter one isn't worth the wait. */
const LONG_SCRIPT_EVENTS = 10_000;

/** The cap of a general test's first attempt, and of a postponed script's. Correct code rarely has more events. */
export const LONG_RUN_EVENTS = 120_000;

/** The search for a shorter failure starts with this cap, and multiplies it in each round. */
const LOWEST_CAP = 30_000;
const CAP_GROWTH = 4;

/** What is known about the failure to start with. */
export interface Choice {
  /** The best candidate so far. It's final once `needs` is empty. */
  readonly row?: Row;
  /** The runs that could still change the choice, most urgent first. */
  readonly needs: readonly RequestedRun[];
}

/** Keeps track of a step's runs. The final choice depends on their order, but not on which of them ends first. */
export class FailureSearch {
  readonly #requests: readonly RunRequest[];
  readonly #tests: readonly TestInfo[];
  readonly #rivals = new Map<string, readonly RunRequest[]>();
  /** A run that was skipped has no row. */
  readonly #finished = new Map<string, Row | undefined>();
  /** The highest cap that each unfinished run has exceeded. */
  readonly #exceeded = new Map<string, number>();
  /** A run's turn is its position among the runs of its test. */
  readonly #turns = new Map<string, number>();
  readonly #turnEnds: number[] = [];
  readonly #postponed = new Set<string>();

  constructor(requests: readonly RunRequest[], tests: readonly TestInfo[]) {
    this.#requests = requests;
    this.#tests = tests;
    for (const { id } of tests) {
      const own = requests.filter(({ test }) => test === id);
      this.#rivals.set(id, own.slice(0, DEFAULT_SEEDS));
      for (const [turn, run] of own.entries()) this.#turns.set(keyOf(run), turn);
    }
  }

  /** The next attempt of each run that hasn't ended yet. */
  get unfinished(): RequestedRun[] {
    return this.#inOrder().flatMap((run) => (this.#isFinished(run) ? [] : this.#withScriptCap(run)));
  }

  /** Notes the end of an attempt, and its row if it has one. */
  note(run: RequestedRun, row: Row | undefined): void {
    if (row === undefined || !exceedsCap(run, row)) return void this.#finished.set(keyOf(run), row);
    this.#exceeded.set(keyOf(run), row.counters.events - 1);
    if (!this.#isGeneral(run)) this.#postponeFrom(run);
  }

  choose(): Choice {
    const needs: RequestedRun[] = [];
    for (const run of this.#inOrder()) {
      const own = this.#chooseAt(run);
      needs.push(...own.needs);
      if (own.row !== undefined) return { row: own.row, needs };
    }
    return { needs };
  }

  #inOrder(): RunRequest[] {
    const places = this.#requests.map((run, position) => {
      if (!this.#isPostponed(run)) return { run, position };
      if (this.#isLast(run)) return { run, position: this.#requests.length };
      return { run, position: this.#endOfTurn(this.#turnOf(run)) + 0.5 };
    });
    return places.sort((a, b) => a.position - b.position).map(({ run }) => run);
  }

  /** Returns the last position of a script, or of a general test's run up to this turn. */
  #endOfTurn(turn: number): number {
    const precedes = (run: RunRequest): boolean => !this.#isGeneral(run) || this.#turnOf(run) <= turn;
    return (this.#turnEnds[turn] ??= this.#requests.findLastIndex(precedes));
  }

  /** Postpones a flood, and the later turns of all scripts. Code that floods is slow in most of them. */
  #postponeFrom(flood: RunRequest): void {
    this.#postponed.add(keyOf(flood));
    const later = this.#requests.slice(this.#requests.findIndex((run) => keyOf(run) === keyOf(flood)));
    for (const run of later)
      if (!this.#isGeneral(run) && this.#turnOf(run) > this.#turnOf(flood)) this.#postponed.add(keyOf(run));
  }

  #isPostponed(run: RunRequest): boolean {
    return this.#postponed.has(keyOf(run));
  }

  #turnOf(run: RunRequest): number {
    return this.#turns.get(keyOf(run)) ?? 0;
  }

  /** True if a postponed run is very long, or if an earlier turn of its script is. */
  #isLast(run: RunRequest): boolean {
    const earlier = this.#rivalsOf(run).slice(0, this.#turnOf(run));
    return [...earlier, run].some(
      (one) => this.#isPostponed(one) && this.#leastEventsOf(one) > LONG_RUN_EVENTS,
    );
  }

  #withScriptCap(run: RunRequest): RequestedRun {
    if (this.#isGeneral(run)) return run;
    if (!this.#isPostponed(run)) return { ...run, stopsFlood: true };
    return this.#isLast(run) ? run : { ...run, maxEvents: LONG_RUN_EVENTS };
  }

  /** Returns the choice as if no earlier run led to a failure. */
  #chooseAt(run: RunRequest): Choice {
    const row = this.#rowOf(run);
    if (row?.verdict.status !== 'fail' || isNotImplemented(row)) return this.#chooseWithoutFailure(run);
    // A run that killed its process has no length to compare.
    if (row.traceHash === '') return { row, needs: [] };
    const shortest = this.#shortestBeside(run);
    if (shortest === undefined) return { needs: [] };
    if (this.#isGeneral(run))
      return { row: shortest, needs: this.#attemptsUpTo(shortest.counters.events, run) };
    if (row.counters.events > LONG_SCRIPT_EVENTS) return { row, needs: [] };
    const open = this.#rivalsOf(run).filter((rival) => this.#mayFailWithin(LONG_SCRIPT_EVENTS, rival));
    return { row: shortest, needs: open.map((rival) => ({ ...rival, stopsFlood: true })) };
  }

  /** Before we wait for the end of a long run, its rivals get a chance to fail quickly. */
  #chooseWithoutFailure(run: RunRequest): Choice {
    const whole = this.#isFinished(run) ? [] : [run];
    if (!this.#isGeneral(run)) return { needs: whole.map((one) => this.#withScriptCap(one)) };
    const isLong = this.#leastEventsOf(run) > LONG_RUN_EVENTS;
    if (!isLong) return { needs: whole.map((one) => this.#firstAttemptOf(one)) };
    const shortest = this.#shortestBeside(run);
    if (shortest !== undefined && lengthOf(shortest) <= LOWEST_CAP)
      return { row: shortest, needs: this.#attemptsUpTo(shortest.counters.events, run) };
    return { needs: [...this.#attemptsUpTo(LOWEST_CAP, run), ...whole] };
  }

  /** A run needs no cap once its rivals have had their chance. */
  #firstAttemptOf(run: RunRequest): RequestedRun {
    const others = this.#rivalsOf(run).filter((rival) => rival !== run);
    const mayLose = others.some((rival) => this.#mayFailWithin(LOWEST_CAP, rival));
    return mayLose ? { ...run, maxEvents: LONG_RUN_EVENTS } : run;
  }

  /** Returns the next attempt of each rival that could still fail within `events`, lowest cap first. */
  #attemptsUpTo(events: number, run: RunRequest): RequestedRun[] {
    const open = this.#rivalsOf(run).filter((rival) => this.#mayFailWithin(events, rival));
    const attempts = open.map((rival) => {
      const raised = Math.max(LOWEST_CAP, CAP_GROWTH * (this.#exceeded.get(keyOf(rival)) ?? 0));
      // So close to the end, one more round would cost more than it can save.
      return { ...rival, maxEvents: CAP_GROWTH * raised >= events ? events : raised };
    });
    return attempts.sort((a, b) => a.maxEvents - b.maxEvents);
  }

  #mayFailWithin(events: number, run: RunRequest): boolean {
    return !this.#isFinished(run) && this.#leastEventsOf(run) <= events;
  }

  /** Returns the shortest known failure among a run and its rivals. */
  #shortestBeside(run: RunRequest): Row | undefined {
    const rows = [run, ...this.#rivalsOf(run)].flatMap((one) => this.#rowOf(one) ?? []);
    return shortestFailures(this.#tests, rows)[0];
  }

  /** Returns the runs that compete for the report: the test's first seeds, however many the user has asked for. */
  #rivalsOf({ test }: RunRequest): readonly RunRequest[] {
    return this.#rivals.get(test) ?? [];
  }

  /** Returns how many events a run has at least, as far as we know. */
  #leastEventsOf(run: RunRequest): number {
    return Math.max(this.#rowOf(run)?.counters.events ?? 0, (this.#exceeded.get(keyOf(run)) ?? 0) + 1);
  }

  #isGeneral({ test }: RunRequest): boolean {
    return this.#tests.some(({ id, general }) => id === test && general === true);
  }

  #isFinished(run: RunRequest): boolean {
    return this.#finished.has(keyOf(run));
  }

  #rowOf(run: RunRequest): Row | undefined {
    return this.#finished.get(keyOf(run));
  }
}

/** True if the run was stopped at its cap or at a flood. Its verdict then says nothing about the code. */
export function exceedsCap(
  { maxEvents = Infinity, stopsFlood = false }: Pick<RequestedRun, 'maxEvents' | 'stopsFlood'>,
  { counters: { events }, simulatedMs }: Row,
): boolean {
  return events > maxEvents || (stopsFlood && isFlood(events, simulatedMs));
}
