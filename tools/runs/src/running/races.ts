/*
 * The check for data races repeats runs with a second build of the code. It looks only at the races in those runs, so
 * it can't change a verdict. A race on a map usually crashes the first build by itself; see
 * tools/go/guest/bridge/maps.go. If only this check finds one, `test` fails and the grader holds the grade.
 */

import type { Bundle, Row } from '@lockstep/test-harness/runner';
import { withPhrase, type Sentence } from '@lockstep/test-harness/trace';
import type { z } from 'zod';
import { msg, pluralize, textOfError, type Text } from '@lockstep/sentences';
import { DATA_RACE } from '../points/ceiling.ts';
import type { raceCheckSchema } from '../points/schemas.ts';
import type { Engine } from './engine.ts';
import { jobBase, type LoadedImplementation } from './implementation.ts';
import { runMany, type RunManyOptions, type RunRequest } from './run-many.ts';

/** The outcome of a check for data races. */
export type RaceCheck = z.infer<typeof raceCheckSchema>;

/** A run takes two or three times as long with the check. So the sample has only this share of the events. */
const SHARE = 1 / 20;
/** The second build and its process cost about as much as this many events, so a sample may always have them. */
const MIN_EVENTS = 15_000;

/**
 * The commonest race in Raft is a request that shares memory with the log. It shows only when a deposed leader's
 * entries are overwritten while its calls are pending, and no kind of fault implies that.
 */
export const PRONE_TO_RACES = 'raft/B/rejoin';

/**
 * Chooses the runs to check by default. Each part gets a run, and so does each kind of fault, whatever they cost. Cheap
 * runs then fill the rest of the share, first those that bring a part a new kind of fault.
 */
export function sampleForRaces(rows: readonly Row[]): RunRequest[] {
  const ran = rows.filter(hasRun);
  const calm = ran.filter(({ verdict }) => verdict.status === 'pass' || verdict.kind !== 'budget');
  const byCost = oneRunEach(calm.length > 0 ? calm : ran).toSorted((a, b) => cost(a) - cost(b));
  // A runaway is slow, so one is enough.
  if (calm.length === 0) byCost.splice(1);
  const chosen = new Set<Row>();
  let left = Math.max(MIN_EVENTS, calm.reduce((sum, row) => sum + cost(row), 0) * SHARE);
  const cover = (traitsOf: (row: Row) => string[], isOptional: boolean): void => {
    const covered = new Set([...chosen].flatMap(traitsOf));
    for (const row of byCost) {
      if (traitsOf(row).every((trait) => covered.has(trait)) || (isOptional && cost(row) > left)) continue;
      for (const trait of traitsOf(row)) covered.add(trait);
      chosen.add(row);
      left -= cost(row);
    }
  };
  cover(({ test }) => (test === PRONE_TO_RACES ? [test] : []), false);
  cover((row) => [partOf(row), ...Object.keys(row.faults)], false);
  cover((row) => Object.keys(row.faults).map((fault) => `${partOf(row)} ${fault}`), true);
  cover(({ test }) => [test], true);
  return [...chosen].map(({ test, seed }) => ({ test, seed }));
}

/** A stored run has no counters. A run has about one event for each ms. */
function cost({ counters, simulatedMs }: Row): number {
  return counters.events || simulatedMs;
}

/** A race may be why a run fails. But a skeleton has nothing to check, and a hang would only hang again. */
function hasRun({ verdict, counters }: Row): boolean {
  if (verdict.status === 'pass') return true;
  return counters.messages > 0 && verdict.kind !== 'hang' && verdict.notImplemented !== true;
}

/** Returns one run of each test. The choice doesn't depend on the order in which the runs ended. */
export function oneRunEach<Run extends RunRequest>(runs: readonly Run[]): Run[] {
  const sorted = runs.toSorted((a, b) => (`${a.test} ${a.seed}` < `${b.test} ${b.seed}` ? -1 : 1));
  return sorted.filter(({ test }, i) => test !== sorted[i - 1]?.test);
}

function partOf({ test }: RunRequest): string {
  return test.slice(0, test.lastIndexOf('/'));
}

/**
 * Checks some runs for data races.
 *
 * @param build makes the second build. If it throws, the check reports why, and the code keeps its results.
 */
export async function checkRaces(
  engine: Engine,
  loaded: Omit<LoadedImplementation, 'bundle'>,
  build: () => Promise<Bundle>,
  runs: readonly RunRequest[],
  options: RunManyOptions,
): Promise<RaceCheck> {
  if (runs.length === 0) return raceCheckOf([]);
  let bundle: Bundle;
  try {
    bundle = await build();
  } catch (error) {
    return raceCheckOf([], textOfError(error));
  }
  const requests = runs.map(({ test, seed }) => ({ test, seed }));
  const { rows, internalError } = await runMany(engine, jobBase({ ...loaded, bundle }), requests, options);
  return raceCheckOf(rows, internalError);
}

/** Lists one race for each variable in the runs of the second build, from the shortest run that has it. */
export function raceCheckOf(rows: readonly Row[], error?: Text): RaceCheck {
  const ordered = rows.toSorted(
    (a, b) => a.counters.events - b.counters.events || (a.test + a.seed < b.test + b.seed ? -1 : 1),
  );
  const races = new Map<unknown, RaceCheck['races'][number]>();
  for (const { test, seed, verdict } of ordered) {
    if (verdict.status === 'pass' || verdict.property !== DATA_RACE) continue;
    const { message, phrase } = verdict;
    const { variable: name, first, second } = phrase?.values ?? {};
    // A channel has no name, so the lines of its two accesses stand for it. They may come in either order.
    const variable = typeof name === 'string' ? name : [lineOf(first), lineOf(second)].sort().join();
    const [race, known] = [{ message, ...(phrase && { phrase }), test, seed }, races.get(variable)];
    // A race on a map's length must not hide one on its entries.
    if (known === undefined || (isMapRace(race) && !isMapRace(known))) races.set(variable, race);
  }
  // A program that ends as it starts has checked nothing.
  const checked = rows.filter(
    ({ verdict, counters }) =>
      verdict.status === 'pass' || verdict.property === DATA_RACE || counters.messages > 0,
  );
  const [failed] = rows.flatMap(({ verdict }) =>
    verdict.status === 'fail' ? withPhrase(verdict.message, verdict.phrase) : [],
  );
  const problem = checked.length === 0 ? (error ?? failed) : undefined;
  return {
    runs: checked.length,
    races: [...races.values()],
    ...(problem === undefined ? {} : { problem: firstLineOf(problem) }),
  };
}

function firstLineOf(text: Text): Text {
  const [first = '', ...rest] = String(text).split('\n');
  return rest.length === 0 ? text : first;
}

/** Returns the line of a race's access, without its callers. */
function lineOf(access: unknown): string {
  if (typeof access === 'string') return access;
  const { values } = (access ?? {}) as Partial<Sentence>;
  return values === undefined ? '' : lineOf(values['place'] ?? values['line']);
}

/** Reports whether a race is on a map's entries, where Go's runtime may end the program. */
export function isMapRace({ phrase }: Pick<RaceCheck['races'][number], 'phrase'>): boolean {
  return phrase?.id === 'go-races/data race/map';
}

/** Returns a race on a map that only the check has found. `go test` may crash there, although no run has. */
export function missedMapRace(
  { races }: RaceCheck,
  rows: readonly Row[],
): RaceCheck['races'][number] | undefined {
  const hasCrashed = rows.some(({ verdict }) => verdict.status === 'fail' && verdict.property === 'no crash');
  return hasCrashed ? undefined : races.find(isMapRace);
}

/** Says whether races were checked, and how many were found. */
export function describeRaceCheck({ runs, races, problem }: RaceCheck): Text {
  if (problem !== undefined) return msg`Data races couldn't be checked: ${problem}`;
  if (runs === 0) return "Data races weren't checked.";
  return races.length === 0
    ? msg`Checked ${pluralize(runs, 'run')} for data races, and found none.`
    : msg`Checked ${pluralize(runs, 'run')} for data races, and found ${races.length}.`;
}

/** Describes a race for a grader's report, with a command that replays it, or looks for it if its seed is hidden. */
export function describeRace(
  { message, phrase, test, seed }: RaceCheck['races'][number],
  translate: (text: Text) => string,
): string {
  const text = translate(withPhrase(message, phrase));
  const command =
    seed === undefined
      ? `test ${test.split('/')[0]} --test ${test} --minutes 10 --bail`
      : `replay ${test} --seed ${seed}`;
  return `${text}\n${translate(msg`Run this in the folder with the code: `)}npx lockstep ${command} --impl . --race`;
}
