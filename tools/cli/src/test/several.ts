import type { ChildKeeper, LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join, parse } from 'node:path';
import { chooseTests, findLab, labFor } from '../shared/choose.ts';
import { BrokenWork, EXIT, UsageError } from '../shared/exit.ts';
import { engine } from '../shared/harness.ts';
import { interruptible } from '../shared/interrupt.ts';
import { said, type Io } from '../shared/io.ts';
import { formatPoints, outOf, renderTable } from '../shared/table.ts';
import { chooseSeeds, sameSeedsAgain } from './seeds.ts';
import type { SuiteReport } from './suite-report.ts';
import { choiceOf, GRADER_HAS_MORE, testOnce, withOwnWork, type TestOptions } from './test.ts';

/** Options that only make sense for one lab. */
const FOR_ONE = ['patch', 'suite', 'watch'] as const;

/**
 * Runs the suites of several labs in turn, in the same child processes. The first lab warms up the shared code, which
 * then runs twice as fast.
 *
 * @param early child processes that are already started; the caller closes them.
 */
export async function testSeveral(
  io: Io,
  labIds: readonly string[],
  options: TestOptions,
  early: Promise<readonly ChildKeeper[]>,
): Promise<number> {
  for (const name of FOR_ONE)
    if (options[name] !== undefined) throw new UsageError(`--${name} works with only one lab at a time.`);
  const labs = await engine.discoverLabs();
  const together = labIds.map((id) => findLab(labs, id));
  const own = new Map(together.map((lab) => [lab, withOwnWork(lab, optionsFor(lab, together, options))]));
  const choice = choiceOf(options);
  for (const lab of together) chooseTests(labFor(lab, choice), choice);
  const range = chooseSeeds(options);
  const keepers = await early;
  return interruptible(async (signal) => {
    const reports = new Map<LabInfo, SuiteReport>();
    let worst: number = EXIT.ok;
    for (const [lab, ownOptions] of own) {
      if (lab !== together[0]) io.out('');
      try {
        const once = await testOnce(io, labs, lab, { ...ownOptions, keepers, together }, range, signal);
        reports.set(lab, once.report);
        worst = Math.max(worst, once.status);
      } catch (error) {
        // If one lab's code doesn't build, still test the others.
        if (!(error instanceof BrokenWork)) throw error;
        io.err(`lockstep: ${lab.id}: ${said(io, error.message)}`);
        worst = Math.max(worst, EXIT.usage);
      }
      if (signal.aborted || (options.bail === true && worst !== EXIT.ok)) break;
    }
    io.out('');
    showAll(io, together, reports);
    if (range.isDrawn) io.out(said(io, sameSeedsAgain(range)));
    if (options.seed === undefined) io.out(said(io, GRADER_HAS_MORE));
    return worst;
  });
}

/** Returns the options that apply to one of the labs. */
function optionsFor(lab: LabInfo, together: readonly LabInfo[], options: TestOptions): TestOptions {
  const { impl, json, junit, with: layers } = options;
  const folder = impl === undefined ? undefined : join(impl, lab.id);
  if (folder !== undefined && !existsSync(folder)) {
    throw new UsageError(
      `With several labs, the --impl folder needs a subfolder for each, but ${folder} doesn't exist.`,
    );
  }
  // Pass a layer only to the labs that use it. If none does, the first lab reports the error.
  const isBelow = ({ layers: ids }: LabInfo, choice: string): boolean =>
    ids.includes(choice.split('=')[0] ?? '');
  const chosen = layers?.filter(
    (choice) => isBelow(lab, choice) || !together.some((one) => isBelow(one, choice)),
  );
  return {
    ...options,
    ...(folder === undefined ? {} : { impl: folder }),
    ...(chosen === undefined ? {} : { with: chosen }),
    ...(json === undefined ? {} : { json: fileOf(lab, json) }),
    ...(junit === undefined ? {} : { junit: fileOf(lab, junit) }),
  };
}

/** Adds the lab to a file name: `results.json` becomes `results-raft.json`. */
function fileOf({ id }: LabInfo, file: string): string {
  const { dir, name, ext } = parse(file);
  return join(dir, `${name}-${id}${ext}`);
}

function showAll(io: Io, labs: readonly LabInfo[], reports: ReadonlyMap<LabInfo, SuiteReport>): void {
  const columns = [
    { title: said(io, 'lab') },
    { title: said(io, 'tests'), align: 'right' as const },
    { title: said(io, 'points'), align: 'right' as const },
  ];
  const rows = labs.map((lab) => {
    const report = reports.get(lab);
    if (report === undefined) return [lab.id, said(io, 'not run'), ''];
    const { tests, points } = report;
    const passed = tests.filter(({ status }) => status === 'pass').length;
    return [
      lab.id,
      outOf(io, passed, tests.length),
      points.possible === 0 ? '' : outOf(io, formatPoints(points.earned), formatPoints(points.possible)),
    ];
  });
  io.out(renderTable(io, columns, rows));
}
