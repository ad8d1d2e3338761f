import {
  engine,
  localSeed,
  jobBase,
  ReferenceCache,
  runMany,
  testsOf,
  type LoadedImplementation,
} from '@lockstep/runs';
import { ChildKeeper, type Job, type LabInfo } from '@lockstep/test-harness/runner';
import type { z } from 'zod';
import { buildWithBug } from '../../code/load.ts';
import { findBug, tryBug, type RunTests } from '../../failures/kill-rate.ts';
import { readCatalogue, type CataloguedBug } from '../../labs/catalogue.ts';
import { findLab, generalOf, usableLabs } from '../../labs/choose.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs, GRADER_SEEDS } from '../../terminal/options.ts';
import { Progress } from '../../terminal/progress.ts';
import { msg, pluralize } from '@lockstep/sentences';
import { refreshBugs } from './refresh.ts';
import { BUGS_VERSION, reportOf, type BugReport, type bugsSchema } from './report.ts';
import { ReferenceRuns } from './unreached.ts';
import { showBugs, WANTED_CHANCE } from './view.ts';

/** The options of `lockstep bugs`. */
export interface BugsOptions {
  readonly bug?: readonly string[];
  /** The number of seeds on which every test runs. */
  readonly seeds: number;
  /** The total number of seeds. On the extra seeds, testing stops at the first failure. */
  readonly rate?: number;
  readonly jobs?: number;
  /** Runs only the general tests, and stops at the first failure of any kind. */
  readonly general?: true;
  readonly json?: true;
  readonly refresh?: true;
}

/** Applies each bug in the lab's catalogue to the reference, and runs the suite on it. */
export async function bugs(io: Io, labId: string, options: BugsOptions): Promise<number> {
  const labs = await usableLabs();
  const lab = findLab(labs, labId);
  const catalogue = readCatalogue(lab, options.bug);
  if (catalogue.length === 0)
    throw new UsageError(msg`${lab.title} has no bugs in its catalogue yet (${`labs/${lab.id}/bugs`}).`);
  if (options.refresh === true) return refreshBugs(io, labs, lab, catalogue);
  const layers = await new ReferenceCache(engine, labs).layersOf(lab);
  const reports: BugReport[] = [];
  const isInterrupted = await interruptible((signal) =>
    tryAll(io, { labs, lab, layers }, catalogue, options, signal, reports),
  );
  if (options.json === true) io.out(JSON.stringify(asJson(lab, reports, options), null, 2));
  else showBugs(io, reports);
  if (isInterrupted) return EXIT.interrupted;
  const isFine = (report: BugReport): boolean =>
    options.general === true ? report.seedsCaught > 0 : isGood(report, options);
  return reports.every(isFine) ? EXIT.ok : EXIT.failed;
}

/** Tests each bug in turn and appends to `reports`. Returns true if it was interrupted. */
async function tryAll(
  io: Io,
  { labs, lab, layers }: Pick<LoadedImplementation, 'lab' | 'layers'> & { readonly labs: readonly LabInfo[] },
  catalogue: readonly CataloguedBug[],
  options: BugsOptions,
  signal: AbortSignal,
  reports: BugReport[],
): Promise<boolean> {
  const all = testsOf(lab);
  const tests = (options.general === true ? generalOf(lab, all) : all).map(({ id }) => id);
  const seeds = seedsOf(options);
  const progress = new Progress(io, 'bugs');
  const parallel = options.jobs ?? defaultJobs();
  // All this code is ours, so the bugs can share child processes.
  const keepers = Array.from({ length: parallel }, () => new ChildKeeper());
  const runsOf =
    (base: Omit<Job, 'runs'>, name: string): RunTests =>
    async (some, withSeeds, { bail } = { bail: false }) => {
      const runs = withSeeds.flatMap((seed) => some.map((test) => ({ test, seed })));
      progress.planned(runs.length);
      const onRow = (): void => progress.tick(name);
      const { rows, internalError } = await runMany(engine, base, runs, {
        parallel,
        bail,
        signal,
        onRow,
        keepers,
      });
      if (internalError !== undefined && !signal.aborted) throw asInternalError(internalError);
      return rows;
    };
  const reference = new ReferenceRuns(async (...runs) =>
    runsOf(jobBase(await new ReferenceCache(engine, labs).load(lab)), 'reference')(...runs),
  );
  try {
    for (const { file, bug } of catalogue) {
      const built = await withBug(labs, lab, file, layers);
      const base = jobBase({ lab, source: { kind: 'reference' }, ...built, suites: [] });
      const run = runsOf(base, bug.id);
      const trial =
        options.general === true
          ? await findBug(bug, tests, seeds.matrix, run)
          : await tryBug(bug, tests, seeds, run);
      const changesNoRun = !signal.aborted && (await reference.areThoseOf(trial, tests));
      if (signal.aborted) return true;
      const report = reportOf(trial, tests, changesNoRun);
      reports.push(report);
      const caught = msg`caught with ${report.seedsCaught} of ${pluralize(report.seeds, 'seed')}`;
      progress.line(`${bug.id}: ${localize(io, caught)}`);
    }
    return false;
  } finally {
    await Promise.all(keepers.map((keeper) => keeper.close()));
    progress.end();
  }
}

/** Builds the reference with the bug. If the bug no longer fits the reference, the error suggests `--refresh`. */
async function withBug(...args: Parameters<typeof buildWithBug>): ReturnType<typeof buildWithBug> {
  try {
    return await buildWithBug(...args);
  } catch (error) {
    if (error instanceof UsageError)
      throw new UsageError(msg`${error.text} If the reference has changed, try --refresh.`);
    throw error;
  }
}

function seedsOf({ seeds, rate = 0 }: BugsOptions): { matrix: string[]; rate: string[] } {
  const first = (n: number): string[] => Array.from({ length: n }, (_, i) => localSeed(i));
  return { matrix: first(seeds), rate: first(rate) };
}

/**
 * Reports whether the tests caught the bug, and reported only the properties that the bug file lists. With `--rate`,
 * the bug must also be caught often enough.
 */
function isGood({ seedsCaught, chanceAtLeast, caughtBy }: BugReport, { rate }: BugsOptions): boolean {
  if (seedsCaught === 0 || caughtBy.some(({ isStated }) => !isStated)) return false;
  return rate === undefined || chanceAtLeast >= WANTED_CHANCE;
}

function asJson(
  lab: LabInfo,
  reports: readonly BugReport[],
  options: BugsOptions,
): z.infer<typeof bugsSchema> {
  const { matrix, rate } = seedsOf(options);
  return {
    version: BUGS_VERSION,
    lab: lab.id,
    matrixSeeds: matrix,
    seeds: [...new Set([...matrix, ...rate])],
    graderSeeds: GRADER_SEEDS,
    bugs: [...reports],
  };
}
