import { engine, jobBase, nodeMajor, type LoadedImplementation } from '@lockstep/runs';
import type { SearchReport, SearchState } from '@lockstep/test-harness/explore';
import { runJob, searchCode, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { loadImplementation, type ImplementationOptions } from '../../code/load.ts';
import { outputFolder } from '../../code/output-folder.ts';
import { isStated } from '../../failures/kill-rate.ts';
import { readCatalogue } from '../../labs/catalogue.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { readSearchState, writeSearchState } from './search-state.ts';
import { showFound } from './show-found.ts';

/** The options of `lockstep explore --minutes`. */
export interface SearchForOptions extends ImplementationOptions {
  readonly minutes: number;
  readonly seed: string;
  readonly jobs?: number;
  readonly bug?: readonly string[];
}

/** The time between two progress lines. */
const LINE_EVERY_MS = 15_000;

/** Searches a lab's random runs for a violation, and prints the first one. */
export async function searchFor(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: SearchForOptions,
): Promise<number> {
  if (lab.searched === undefined) throw new UsageError(msg`${lab.title} has no randomized tests to search.`);
  if (options.bug !== undefined) return searchForBugs(io, labs, lab, options, options.bug);
  const loaded = await loadImplementation(labs, lab, options);
  if (loaded.lab.searched?.length === 0)
    throw new UsageError(
      'In Go, this lab has no search. Run its tests with more seeds instead, as in --seeds 50.',
    );
  const path = resolve(outputFolder(loaded), 'search', `${lab.id}.json`);
  const code = await codeOf(loaded, options.seed);
  const from = readSearchState(path, code);
  if (from !== undefined)
    io.err(
      `${lab.id}: ${localize(io, msg`resuming after ${pluralize(from.runs, 'run')} of an earlier search`)}`,
    );
  const { isInterrupted, report } = await searchOnce(io, loaded, options, from);
  writeSearchState(path, code, report.state);
  const { found, state } = report;
  const end = localize(io, found === undefined ? 'no violation' : 'a violation');
  io.out(`${io.colors.bold(lab.id)}: ${localize(io, describeState(state))}, ${end}`);
  if (found === undefined) return isInterrupted ? EXIT.interrupted : EXIT.ok;
  const test = lab.searched.find(({ id }) => id === found.run.test);
  io.out('');
  if (test !== undefined) await showFound(io, loaded, test, found.run, found.result);
  return EXIT.failed;
}

async function searchOnce(
  io: Io,
  loaded: LoadedImplementation,
  { minutes, seed, jobs = defaultJobs() }: SearchForOptions,
  from?: SearchState,
  isWanted?: (result: Pick<Row, 'verdict'>) => boolean,
): Promise<{ readonly isInterrupted: boolean; readonly report: SearchReport<Row> }> {
  const started = performance.now();
  let printedAt = started;
  let newsThen = from?.kept.length ?? 0;
  const isOver = (state: SearchState): boolean => {
    const now = performance.now();
    if (now - printedAt >= LINE_EVERY_MS) {
      const since = localize(io, msg`${state.news - newsThen} of them since the last line`);
      io.err(`${loaded.lab.id}: ${localize(io, describeState(state))}, ${since}`);
      printedAt = now;
      newsThen = state.news;
    }
    return now - started >= minutes * 60_000;
  };
  return interruptible(async (signal) => {
    const wanted = isWanted === undefined ? {} : { isWanted };
    const known = from === undefined ? {} : { from };
    const options = { seed, jobs, signal, isOver, ...known, ...wanted };
    const { defects, ...report } = await searchCode(jobBase(loaded), options, runJob);
    const [defect] = defects;
    if (defect !== undefined) throw asInternalError(`${defect.test}, seed ${defect.seed}: ${defect.message}`);
    return { isInterrupted: signal.aborted, report };
  });
}

/** Searches for each bug until the time limit. Returns status 1 if a bug isn't found. */
async function searchForBugs(
  io: Io,
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: SearchForOptions,
  wanted: readonly string[],
): Promise<number> {
  if (options.impl !== undefined || options.patch !== undefined)
    throw new UsageError(
      "--bug tests the reference with that bug applied, so it can't be combined with --impl or --patch.",
    );
  let found = 0;
  const catalogue = readCatalogue(lab, wanted);
  for (const { file, bug } of catalogue) {
    const loaded = await loadImplementation(labs, lab, { ...options, patch: file });
    const { isInterrupted, report } = await searchOnce(io, loaded, options, undefined, (result) =>
      isStated(bug, result),
    );
    if (isInterrupted) return EXIT.interrupted;
    if (report.found !== undefined) found++;
    const runs = pluralize(report.state.runs, 'run');
    const outcome = report.found === undefined ? msg`not found in ${runs}` : msg`found in ${runs}`;
    io.out(`${bug.id}: ${localize(io, outcome)}`);
  }
  io.out(io.colors.bold(localize(io, msg`${found} of ${pluralize(catalogue.length, 'bug')} found.`)));
  return found === catalogue.length ? EXIT.ok : EXIT.failed;
}

function describeState({ runs, news }: SearchState): Text {
  return msg`${pluralize(runs, 'run')}, ${news} with new behavior`;
}

/** Hashes everything that a run depends on, apart from its plan. */
async function codeOf({ lab, bundle, layers, suites }: LoadedImplementation, seed: string): Promise<string> {
  const below = Object.values(layers).map((layer) => layer.bundle.hash);
  const parts = [await engine.runIdentity(lab, suites), nodeMajor(), bundle.hash, ...below, seed];
  // Another assignment's search has kept runs of other tests.
  if (lab.course !== undefined) parts.push(...(lab.searched ?? []).map(({ id }) => id));
  return createHash('sha256').update(parts.join('\n')).digest('hex');
}
