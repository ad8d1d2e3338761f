import { homeSeed, jobBase, recordFailures, runMany, type Loaded } from '@lockstep/grader';
import { hunt, solutionSources, UnfitSuite, type Killer, type Outcome } from '@lockstep/mutants';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { engine } from '../shared/harness.ts';
import { removalsIn, type Removal } from './removals.ts';

/** The questions for each student and lab. */
export const QUESTIONS = 3;
/** The part of the budget that one mutant may use, and so the number of tests. */
const SHARE_OF_MUTANT = 1 / 20;
/** Questions about neighbouring lines would have the same answer. */
const LINES_APART = 8;
/** The kinds of failure that make a question, starting with the best. */
const KINDS = ['safety', 'liveness', 'contract', 'budget', 'crash'];
/** A mutant that hangs or floods the network takes seconds, so the search ends after this many. */
const MAX_RUNAWAYS = 5;
/** Some mutants loop forever, and the grader's limits would spend most of the time on those. */
const IMPATIENT = { tellLoops: true, limits: { eventSteps: 5_000_000 } };

/** A student's solution to one lab. */
export interface Work {
  readonly name: string;
  readonly lab: LabInfo;
  readonly files: ReadonlyMap<string, string>;
  readonly layers: Loaded['layers'];
  /** The tests that it passed. */
  readonly tests: readonly TestInfo[];
}

/** A statement, and a run that fails without it. */
export interface Finding {
  readonly removal: Removal;
  readonly failure: Failure;
}

/** The findings in one solution, and the runs that they took. */
export interface Findings {
  readonly findings: readonly Finding[];
  readonly runs: number;
}

interface Killed {
  readonly removal: Removal;
  readonly killer: Killer;
}

/** Finds statements that a test depends on. The same code and budget always give the same findings. */
export async function findQuestions(work: Work, budget: number, signal: AbortSignal): Promise<Findings> {
  const { name, lab, files, layers } = work;
  const sources = solutionSources({ name, root: name, files, unread: new Map() }, lab);
  const load = async (changed: ReadonlyMap<string, string>): Promise<Loaded> => {
    const built = await sources.bundleWith(name, changed);
    if (!built.ok) throw new UnfitSuite(built.message);
    return { lab, source: { kind: 'folder', path: name }, bundle: built.bundle, layers, suites: [] };
  };
  const removals = removalsIn(files);
  const seed = homeSeed(0);
  const original = { ...jobBase(await load(new Map())), ...IMPATIENT };
  const tried = spread(work.tests, Math.ceil(budget * SHARE_OF_MUTANT));
  // The grader used other seeds, so a test that passed there may fail here.
  const { rows } = await runMany(
    engine,
    original,
    tried.map(({ id }) => ({ test: id, seed })),
    { signal },
  );
  const tests = tried.filter(({ id }) =>
    rows.some(({ test, verdict }) => test === id && verdict.status === 'pass'),
  );
  // The hunt repeats these runs, and each answer takes one run to repeat and one to record.
  let runs = tried.length + tests.length + 2 * QUESTIONS;
  let runaways = 0;
  const killed: Killed[] = [];
  const enough = new AbortController();
  const isSpent = (): boolean => runs + tests.length > budget;
  const onOutcome = ({ mutant, killer, runs: own }: Outcome): void => {
    // A mutant that needs no run still needs a build.
    runs += Math.max(1, own);
    if (killer !== undefined && (killer.kind === 'hang' || killer.property.startsWith('bounded'))) runaways++;
    const removal = removals.find((one) => one === mutant);
    if (removal !== undefined && killer?.seed !== undefined && KINDS.includes(killer.kind))
      killed.push({ removal, killer });
    const isIdeal = new Set(
      choose(killed).flatMap((one) => (kindOf(one.killer) === 'safety' ? one.killer.property : [])),
    );
    if (isSpent() || runaways === MAX_RUNAWAYS || isIdeal.size === QUESTIONS) enough.abort();
  };
  if (tests.length === 0 || isSpent()) return { findings: [], runs: tried.length };
  const { implementation: _, ...base } = original;
  const stop = AbortSignal.any([signal, enough.signal]);
  await hunt(removals, { sources, base, tests, seeds: [seed], jobs: 1, signal: stop, onOutcome });
  const findings: Finding[] = [];
  for (const { removal, killer } of choose(killed)) {
    const { file, edit } = removal;
    const text = files.get(file) ?? '';
    const loaded = await load(
      new Map([[file, text.slice(0, edit.start) + edit.text + text.slice(edit.end)]]),
    );
    const again = await runMany(engine, jobBase(loaded), [{ test: killer.test, seed }], { signal });
    const { failures } = await recordFailures(engine, loaded, tests, again.rows, { signal });
    findings.push(...failures.map((failure) => ({ removal, failure })));
  }
  return { findings, runs };
}

/** A misuse of the lab's API says little about the algorithm. */
function kindOf({ kind, property }: Killer): string {
  return property === 'contract' ? property : kind;
}

/** Picks tests from all parts. General tests come last, because their runs are long and hard to explain. */
function spread(tests: readonly TestInfo[], most: number): TestInfo[] {
  const targeted = tests.filter(({ general }) => general !== true);
  const among = targeted.length >= most ? targeted : tests;
  const size = Math.min(most, among.length);
  return Array.from({ length: size }, (_, i) => among[Math.floor((i * among.length) / size)] ?? []).flat();
}

/** Prefers serious failures, and then different properties. */
function choose(killed: readonly Killed[]): Killed[] {
  const chosen: Killed[] = [];
  const rankOf = ({ killer }: Killed): number =>
    2 * KINDS.indexOf(kindOf(killer)) +
    (chosen.some((one) => one.killer.property === killer.property) ? 1 : 0);
  const isApart = ({ removal }: Killed): boolean =>
    chosen.every(
      ({ removal: other }) =>
        other.before !== removal.before &&
        (other.file !== removal.file || Math.abs(other.line - removal.line) >= LINES_APART),
    );
  while (chosen.length < QUESTIONS) {
    const [best] = killed.filter(isApart).sort((a, b) => rankOf(a) - rankOf(b));
    if (best === undefined) break;
    chosen.push(best);
  }
  return chosen;
}
