import { DATA_RACE, isUnsafe, weightOf } from '@lockstep/runs';
import { RACE_VARIABLE, type Row, type TestInfo } from '@lockstep/test-harness/runner';
import { visibleText, wrap } from '@lockstep/test-harness/trace';
import { probeOf, tryNewSeeds, withDeadline, type Probe } from '../../failures/new-seeds.ts';
import type { WrittenFailure } from '../../failures/write-failures.ts';
import { scoringOf } from '../../labs/course-scoring.ts';
import { inHandoutOrder, readHandout } from '../../labs/handout-order.ts';
import { EXIT } from '../../terminal/exit.ts';
import { CODE_CHANGED } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { Progress } from '../../terminal/progress.ts';
import { RANDOM } from '../../terminal/seed-option.ts';
import { joinTexts, msg, pluralize, type Text } from '@lockstep/sentences';
import { showCauses } from '../explaining/causes.ts';
import { explainFirst, saveFailures } from '../explaining/failures.ts';
import { guidedSearch } from './guided-search.ts';
import { earlyReport } from '../explaining/last-failures.ts';
import { isNotImplemented } from '../report/pick-failure.ts';
import { choiceOf, codeOfTest, replayOfRun, type SuiteRun } from '../plan/prepare.ts';
import { checkFixes, repeatKnown } from './repeat-known.ts';
import { chooseSeeds } from '../plan/seeds.ts';

const MAX_NAMED = 5;
/** The guided search's share of the time. */
const GUIDED_SHARE = 0.25;
/** The weight of the short rounds, relative to all other tests together. */
const ROUNDS_WEIGHT = 1 / 3;

/** Implements `lockstep test --minutes` for one lab, and returns the exit status. */
export async function searchNewSeeds(
  io: Io,
  chosen: SuiteRun,
  ms: number,
  signal: AbortSignal,
): Promise<number> {
  const { lab, options } = chosen;
  const suite = { ...chosen, tests: [...chosen.tests, ...searchedBy(chosen)] };
  const startMs = performance.now();
  const tests = inHandoutOrder(chosen.tests, readHandout(lab));
  const probes = tests.map((test) => probeOf(codeOfTest(suite, test.id), test, weightAmong(tests, test)));
  // The bar says this too, and a watch's keys should stay next to it.
  if (io.hasKeys !== true)
    io.err(
      localize(
        io,
        msg`${lab.id}: trying new seeds on ${pluralize(tests.length, 'test')} for ${Math.ceil(ms / 1000)} s`,
      ),
    );
  // With --watch, the usual run has just repeated the known failures.
  const known = options.watch ? undefined : await repeatKnown(io, suite, [], signal);
  const again = await checkFixes(io, suite, known?.passing ?? [], ms / 2, signal, true);
  const leftMs = options.bail && again.length > 0 ? 0 : startMs + ms - performance.now();
  const { found, guidedRuns } = await withDeadline(leftMs, signal, (limited, stop) =>
    searchSeeds(io, suite, probes, known?.failing ?? [], { ms: leftMs, signal: limited, stop }),
  );
  if (signal.reason === CODE_CHANGED) return EXIT.interrupted;
  const seconds = Math.round((performance.now() - startMs) / 1000);
  const place = (row: Row): number =>
    [...tests, ...searchedBy(chosen)].findIndex(({ id }) => id === row.test);
  const failing = [...found.keys()]
    .filter((row) => !isNotImplemented(row))
    .sort((a, b) => Number(isUnsafeRun(b)) - Number(isUnsafeRun(a)) || place(a) - place(b));
  const failures = failing.flatMap((row) => found.get(row) ?? []);
  showCauses(io, failures);
  await explainFirst(io, { suite, failing, failures }, signal);
  io.out('');
  showCoverage(io, suite, probes, seconds);
  if (guidedRuns > 0)
    io.out(localize(io, msg`The guided search made ${pluralize(guidedRuns, 'run')} in that time.`));
  const failed = [...failures, ...again].map(({ failure }) => failure.test.id);
  const unwritten = [...found.keys()].filter(isNotImplemented).map(({ test }) => test);
  const untried = probes.flatMap(({ test, counted, weight }) => (counted === 0 && weight > 0 ? test.id : []));
  // A watch searches only tests that have just passed.
  if (untried.length > 0 && !options.watch)
    io.out(io.colors.yellow(localize(io, msg`Not run, and so not passed: ${some(untried)}`)));
  if (unwritten.length > 0) io.out(localize(io, msg`Not implemented yet: ${some(unwritten)}`));
  if (failed.length > 0) io.out(io.colors.red(localize(io, msg`Found failures in: ${some(failed)}`)));
  // A plain `test` doesn't repeat a race, which needs another build.
  const hasRace = [...failures, ...again].some(({ failure }) => failure.verdict.property === DATA_RACE);
  if (failed.length > 0 && options.impl !== undefined && !hasRace)
    io.out(localize(io, 'From now on, "lockstep test" repeats them, and checks your fix.'));
  const status =
    failed.length + unwritten.length > 0 ? EXIT.failed : untried.length > 0 ? EXIT.unknown : EXIT.ok;
  if (status === EXIT.ok) io.out(io.colors.bold(io.colors.green(localize(io, 'No run failed.'))));
  return signal.aborted ? EXIT.interrupted : status;
}

/** The guided search may need every part of the lab. A course has already removed what needs a later part. */
function searchedBy({ loaded, options }: SuiteRun): readonly TestInfo[] {
  return Object.keys(choiceOf(options)).length === 0 ? (loaded.lab.searched ?? []) : [];
}

/** Short rounds find bugs that no other test does, so their share doesn't shrink in a large suite. */
function weightAmong(tests: readonly TestInfo[], test: TestInfo): number {
  const rounds = tests.filter(({ id }) => id.endsWith('round-worlds'));
  const others = tests.reduce((sum, one) => sum + (rounds.includes(one) ? 0 : weightOf(one)), 0);
  return Math.max(weightOf(test), rounds.includes(test) ? (others * ROUNDS_WEIGHT) / rounds.length : 0);
}

function isUnsafeRun({ verdict }: Row): boolean {
  return verdict.status === 'fail' && isUnsafe(verdict);
}

/** Returns the first run of each way in which a test has failed. Each is saved at once, so that an edit loses none. */
async function searchSeeds(
  io: Io,
  suite: SuiteRun,
  probes: readonly Probe[],
  known: readonly Row[],
  { ms, signal, stop }: { readonly ms: number; readonly signal: AbortSignal; readonly stop: () => void },
): Promise<{ readonly found: Map<Row, WrittenFailure[]>; readonly guidedRuns: number }> {
  const { bail, firstSeed, namesSeeds, watch, jobs } = suite.options;
  using progress = new Progress(io, localize(io, 'trying new seeds'));
  const seen = new Set<string>();
  const saved: Promise<[Row, WrittenFailure[]]>[] = [];
  const onRow = (row: Row): void => {
    const { verdict } = row;
    if (verdict.status === 'pass' || seen.has(`${row.test} ${verdict.property}`)) return;
    const probe = probes.find(({ test }) => test.id === row.test);
    if (probe !== undefined) probe.weight = Math.min(probe.weight, weightOf(probe.test, verdict));
    // A seed alone doesn't repeat a run of the guided search.
    const replay = probe && replayOfRun(io, suite, row);
    if (bail) stop();
    else if (!seen.has(verdict.property))
      for (const line of earlyReport(io, row, replay)) progress.above(line);
    seen.add(verdict.property).add(`${row.test} ${verdict.property}`);
    const saving = saveFailures(io, suite, isNotImplemented(row) ? [] : [row], { isRecorded: false, signal });
    saved.push(saving.then((failures) => [row, failures]));
  };
  const { first } = chooseSeeds({
    seeds: 1,
    firstSeed: namesSeeds && !watch ? firstSeed : RANDOM,
  });
  for (const row of known) onRow(row);
  const search = (limited: AbortSignal): Promise<number> =>
    guidedSearch(suite.loaded, { seed: String(first), jobs, signal: limited }, onRow);
  const guidedRuns =
    searchedBy(suite).length === 0 ? 0 : await withDeadline(ms * GUIDED_SHARE, signal, search);
  await tryNewSeeds(probes, { firstSeed: first, jobs, signal, onRow });
  return { found: new Map(await Promise.all(saved)), guidedRuns };
}

function showCoverage(io: Io, { lab, loaded }: SuiteRun, probes: readonly Probe[], seconds: number): void {
  const runs = pluralize(
    probes.reduce((sum, { counted }) => sum + counted, 0),
    'run',
  );
  // A test that has failed gets few seeds, and that is no gap.
  const clean = probes.filter(({ test, weight, counted }) => weight >= weightOf(test) && counted > 0);
  const counts = clean.map(({ counted }) => counted);
  const sentences: Text[] = [msg`${lab.id}: ${runs} with new seeds in ${seconds} s.`];
  if (new Set(counts).size > 1)
    sentences.push(
      msg`${counts.length} tests passed ${Math.min(...counts)} to ${Math.max(...counts)} seeds each.`,
    );
  else if (counts.length > 1)
    sentences.push(msg`${counts.length} tests each passed ${pluralize(Math.min(...counts), 'seed')}.`);
  const { seeds = 0 } = scoringOf(lab);
  const thin = clean.flatMap(({ test, counted }) => (counted < seeds ? test.id : []));
  if (loaded.lab.dialect !== undefined && loaded.source.env?.includes(RACE_VARIABLE) !== true)
    sentences.push('Add --race to look for data races too.');
  if (thin.length > 0)
    sentences.push(msg`These tests had fewer than the grader's ${seeds} seeds: ${some(thin)}`);
  for (const line of wrap(localize(io, joinTexts(sentences, ' ')), io.columns)) io.out(line);
}

function some(tests: readonly string[]): string {
  const ids = [...new Set(tests)];
  const more = ids.length > MAX_NAMED ? [`… (+${ids.length - MAX_NAMED})`] : [];
  return visibleText([...ids.slice(0, MAX_NAMED), ...more].join(', '));
}
