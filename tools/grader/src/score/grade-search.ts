import { msg } from '@lockstep/sentences';
import { assess, dividePoints, failedAspect, jobBase } from '@lockstep/runs';
import type { SearchOutcome } from '@lockstep/test-harness/runner';
import { headline } from '@lockstep/test-harness/trace';
import { isShown } from '../read/grading.ts';
import { recordWithin, throwIfStopped, type LabScores, type LabTask } from './grade-lab.ts';
import { missesLimit, MAX_SEED_REPLACEMENTS, noteOnReplaced } from '../run/seed-check.ts';

/**
 * Runs the planned search, if any, and scores it like a test.
 *
 * @param tested the outcome of the submission's tests in this lab.
 * @param attempt how many searches have ended at an unfair seed.
 * @throws `Error` after an interrupt or an internal error.
 */
export async function scoreSearch(
  task: LabTask & { readonly onRun: () => void },
  tested: LabScores,
  attempt = 0,
): Promise<LabScores> {
  const { spentMs, undivided = [] } = tested;
  const { engine, plan, grading, signal, onPlanned, onRun } = task;
  if (plan.search === undefined)
    return { scores: [], failures: [], rows: [], runs: 0, spentMs: 0, recordingMs: 0 };
  const { test, runs: most, tests } = plan.search;
  // The search doesn't use private suites.
  const loaded = { ...task.loaded, suites: [] };
  let left = most;
  const ran = (): void => {
    if (left-- > 0) onRun();
  };
  onPlanned(most);
  const started = performance.now();
  const asked = { seed: plan.seedAt(test.id, attempt), runs: most, ...(tests && { tests }) };
  const job = { ...jobBase(loaded), runs: [], search: asked, spentMs, limits: grading.limits };
  const {
    search,
    internalError,
    defects = [],
    wallMs,
    cpuMs = wallMs,
  } = await engine.runJob(job, ran, { signal });
  throwIfStopped(signal, search === undefined ? internalError : undefined);
  if (search === undefined) throw new Error('The runner gave no result for the search.');
  const { found, runs } = search;
  // A finding ends the search early. Count the remaining runs as done.
  while (left > 0) ran();
  if (attempt < MAX_SEED_REPLACEMENTS && (await isUnfair(task, search)))
    return scoreSearch(task, tested, attempt + 1);
  const passed = { seed: '', verdict: { status: 'pass' }, reached: [] } as const;
  const rows = Array.from({ length: runs }, (_, i) => (i === runs - 1 ? found?.row : undefined) ?? passed);
  const assessment = assess({ test, asked: runs, credit: 'all-seeds', runs: rows });
  if (assessment.next !== 'done') throw new Error('a search never needs more seeds');
  const [defect] = defects;
  const note =
    defect &&
    msg`${defects.length} of the search's runs hit an error in the suite and don't count: ${defect.message}`;
  const { costs = [] } = plan.lab;
  // If the search only exceeded a cost bound, score it like a general test, so that the student doesn't lose points
  // for that bound twice.
  const own = { test: { ...test, general: true }, runs: rows, asked: runs, points: 0 } as const;
  const isCost = found !== undefined && failedAspect(found.row, costs) === 'cost';
  const divided = isCost ? dividePoints([...undivided, own], costs, 'all-seeds').get(test.id) : undefined;
  const score = { ...assessment.score, ...divided, ...(note && { note }) };
  const isRecorded =
    found !== undefined && (task.keepsPrivateRuns === true || isShown(test.id, plan, grading));
  const failing = isRecorded ? [{ ...found.row, overrides: found.overrides }] : [];
  const worlds = loaded.lab.searched ?? [];
  const searchMs = cpuMs ?? performance.now() - started;
  const used = { spentMs: spentMs + searchMs, recordingMs: tested.recordingMs };
  const recorded = await recordWithin({ ...task, loaded }, worlds, failing, used);
  const finding = found === undefined ? [] : [{ ...found.row, test: test.id }];
  return { scores: [score], ...recorded, rows: finding, runs, spentMs: searchMs };
}

/** True if the search ended at a missed limit, and our own solution fails that run too. */
async function isUnfair({ seedCheck, plan, onNote }: LabTask, { found }: SearchOutcome): Promise<boolean> {
  if (seedCheck === undefined || found === undefined || !missesLimit(found.row)) return false;
  const { test, seed } = found.row;
  const [verdict] = await seedCheck.verdicts(plan, [{ test, seed, overrides: found.overrides }]);
  if (verdict?.status === 'fail') onNote?.(noteOnReplaced(test, headline(verdict)));
  return verdict?.status === 'fail';
}
