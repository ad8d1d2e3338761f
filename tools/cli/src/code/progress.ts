/*
 * Keeps a work folder's runs in the cache, and applies `@lockstep/handouts/progress` to them. A copy of the folder has
 * no runs, because they may be about other code.
 */
import { writeWhole } from '@lockstep/files';
import {
  progressOf,
  runOfTicks,
  runsThatMatter,
  runsToRenew,
  type Plan,
  type Progress,
  type StoredRun,
  type CodeVersion,
} from '@lockstep/handouts/progress';
import { isOptional, isRechecked, type Step } from '@lockstep/handouts/steps';
import type { LoadedImplementation } from '@lockstep/runs';
import { cacheFolderHere } from '@lockstep/test-harness/programs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { readSteps } from '../labs/handout-order.ts';
import { folderId } from './known-failures.ts';
import { ticksOfPassedList } from './migrations/passed-tests.ts';

const ids = z.array(z.string());

const runsSchema = z.array(
  z.object({
    test: z.string(),
    code: z.string(),
    layers: z.string().optional(),
    at: z.number(),
    status: z.enum(['pass', 'fail', 'void', 'unfinished']),
    seeds: z.int(),
    seed: z.string(),
    violation: z.object({ property: z.string(), seed: z.string().exactOptional() }).optional(),
    isUnbegun: z.boolean().optional(),
    ticks: z.object({ tests: ids, steps: ids, parts: ids }).optional(),
    skipped: ids.optional(),
  }),
);

/** A test's result, before it's tied to a version of the code. */
export type Result = Omit<StoredRun, keyof CodeVersion | 'at'>;

/** A lab, and the built code of a solution. */
export interface BuiltSolution {
  /** The lab as the user has named it, with all its parts. */
  readonly lab: LabInfo;
  readonly loaded: LoadedImplementation;
}

/** Lists the steps that lead to a lab's tests. An assignment lacks the sections of the other assignments. */
export function plannedSteps(lab: LabInfo, language?: string): Step[] {
  return readSteps(lab, language).filter(({ part }) => part !== '');
}

/** Returns what there is to do in a lab. */
export function planOf(lab: LabInfo): Plan {
  return {
    steps: plannedSteps(lab).map((step) => ({
      ...step,
      isRequired: isRechecked(step),
      isOptional: isOptional(step),
    })),
    parts: lab.firstSteps === undefined ? lab.parts : [lab.firstSteps, ...lab.parts],
    course: lab.course,
  };
}

/** Returns the progress of the code that has been built. */
export function progressOfCode({ lab, loaded }: BuiltSolution): Progress {
  const folder = folderOf(loaded);
  const runs = folder === undefined ? [] : storedRuns(lab, folder, loaded.layers);
  return progressOf(planOf(lab), runs, versionOf(loaded));
}

/** Lists the steps that have passed, except those with a test that has passed only on other lower layers. */
export function stepsPassedOnLayers(built: BuiltSolution): string[] {
  const { lab, loaded } = built;
  const folder = folderOf(loaded);
  const runs = folder === undefined ? [] : storedRuns(lab, folder, loaded.layers);
  const { layers } = versionOf(loaded);
  const isOfOtherLayers = (test: string): boolean => {
    const passes = runs.filter((run) => run.test === test && run.status === 'pass');
    return passes.length > 0 && passes.every((run) => (run.layers ?? layers) !== layers);
  };
  const doubted = plannedSteps(lab).filter(({ tests }) => tests.some(isOfOtherLayers));
  return progressOfCode(built).passed.steps.filter((id) => !doubted.some((step) => step.id === id));
}

/** Returns a folder's progress as of its last test, without building its code. */
export function progressInFolder(lab: LabInfo, folder: string): Progress {
  const runs = storedRuns(lab, folder);
  return progressOf(planOf(lab), runs, runs.at(-1) ?? { code: '' });
}

/** Lists a folder's runs, oldest first. */
export function storedRuns(
  lab: LabInfo,
  folder: string,
  layers: LoadedImplementation['layers'] = {},
): StoredRun[] {
  const file = fileOf(lab, folder);
  try {
    if (existsSync(file)) return runsSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
    const ticks = ticksOfPassedList(lab.id, folderId(folder), layers, planOf(lab));
    return ticks === undefined ? [] : [runOfTicks(ticks, 0)];
  } catch {
    // The tests can determine the progress again.
    return [];
  }
}

/** Stores the results of the code that has been built. */
export function storeResults({ lab, loaded }: BuiltSolution, results: readonly Result[]): void {
  const folder = folderOf(loaded);
  if (folder === undefined) return;
  const [before, version, at] = [storedRuns(lab, folder, loaded.layers), versionOf(loaded), Date.now()];
  const added = results.map((result) => ({ ...result, ...version, at }));
  write(lab, folder, runsThatMatter([...before, ...runsToRenew(before, version, at), ...added]));
}

/** Records that the learner has moved on from a step, so that no unpassed step up to that one comes next. */
export function storeMovePast(built: BuiltSolution, step: string): void {
  const { lab, loaded } = built;
  const [folder, progress] = [folderOf(loaded), progressOfCode(built)];
  const all = [...progress.steps.keys()];
  const skipped = all
    .slice(0, all.indexOf(step) + 1)
    .filter((id) => !progress.passed.steps.includes(id) && !progress.skipped.includes(id));
  if (folder === undefined || skipped.length === 0) return;
  const record = { ...runOfTicks({ tests: [], steps: [], parts: [] }, Date.now()), skipped };
  write(lab, folder, [...storedRuns(lab, folder, loaded.layers), record]);
}

/** Starts the progress of a folder that has just got its code. That code has our solution to these steps. */
export function startProgress(lab: LabInfo, folder: string, given: readonly Step[] = []): void {
  const ticks = { tests: given.flatMap(({ tests }) => tests), steps: given.map(({ id }) => id), parts: [] };
  write(lab, folder, [runOfTicks(ticks, Date.now())]);
}

function write(lab: LabInfo, folder: string, runs: readonly StoredRun[]): void {
  try {
    writeWhole(fileOf(lab, folder), JSON.stringify(runs), { isScratch: true });
  } catch {
    // No verdict depends on these runs, so a cache that isn't writable must not fail the command.
  }
}

/** Our own code has no progress, and a student in Go follows MIT's handout. */
function folderOf({ lab, source }: LoadedImplementation): string | undefined {
  return lab.dialect === undefined ? source.path : undefined;
}

function versionOf({ bundle, layers }: LoadedImplementation): CodeVersion {
  const hashes = Object.values(layers).map((layer) => layer.bundle.hash);
  return { code: bundle.hash, layers: hashes.join() };
}

function fileOf(lab: LabInfo, folder: string): string {
  const key = createHash('sha256').update(folderId(folder)).digest('hex');
  return join(cacheFolderHere(), 'progress', `${lab.id}-${key.slice(0, 16)}.json`);
}
