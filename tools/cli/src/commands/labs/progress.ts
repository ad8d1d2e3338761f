/* Shows where a learner is. It reads the stored runs, and never runs a test. */
import { msg } from '@lockstep/sentences';
import type { Progress } from '@lockstep/handouts/progress';
import { sum } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { findOwnWork } from '../../code/own-work.ts';
import { plannedSteps, planOf, progressInFolder, storedRuns } from '../../code/progress.ts';
import { marksOf, pointsOf, reachedOf, showStepTable, titleOf } from '../../code/progress-table.ts';
import { commandName } from '../../labs/assignments.ts';
import { readCommand } from '../../labs/handout-order.ts';
import { fitted } from '../../terminal/fitted.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { nextCommand, shellWord, shortPath } from '../../terminal/shell.ts';
import { formatPoints, renderTable } from '../../terminal/table.ts';

/** What the other columns of the overview take, at most. */
const BESIDE_TITLE = 48;

interface Work {
  readonly folder: string;
  /** Absent if no run is stored, as in a fresh clone. */
  readonly progress: Progress | undefined;
}

/** Lists the labs, each with the progress of its work folder. */
export function showOverview(io: Io, labs: readonly LabInfo[]): void {
  const works = labs.map(workOn);
  const rows = labs.map((lab, i) => {
    const { folder, progress } = works[i] ?? {};
    const title = titleOf(io, localize(io, lab.title), BESIDE_TITLE);
    const { length } = plannedSteps(lab);
    const steps = reachedOf(io, progress?.done.steps.length, length);
    const next =
      progress === undefined ? (folder === undefined ? '' : '?') : (progress.next ?? marksOf(io).done);
    return [io.colors.bold(lab.id), steps, pointsOf(io, progress, maxPointsOf(lab)), next, title];
  });
  const columns = [
    { title: localize(io, 'lab') },
    { title: localize(io, 'steps'), align: 'right' as const },
    { title: localize(io, 'points'), align: 'right' as const },
    { title: localize(io, 'next') },
    { title: localize(io, 'what') },
  ];
  io.out(`${renderTable(io, columns, rows)}\n`);
  if (works.some((work) => work !== undefined && work.progress === undefined))
    io.out(fitted(io, localize(io, "A ? marks work that hasn't been tested here yet.")));
  const example = labs.find((_, i) => works[i] !== undefined) ?? labs[0];
  io.out(localize(io, msg`To see a lab's steps: ${nextCommand(io, `labs ${example?.id}`)}`));
}

/** Lists a lab's steps with their ticks and points, and marks the next one. */
export function showSteps(io: Io, lab: LabInfo): void {
  const work = workOn(lab);
  showStepTable(io, lab, work?.progress);
  showWayOn(io, lab, work);
  io.out(localize(io, msg`To list the tests: ${nextCommand(io, `labs ${commandName(lab)} --tests`)}`));
}

function showWayOn(io: Io, lab: LabInfo, work: Work | undefined): void {
  if (work === undefined) return io.out(localize(io, msg`To begin: ${nextCommand(io, `new ${lab.id}`)}`));
  const { folder, progress } = work;
  // A path of only dots would read as punctuation.
  const name = /^[./\\]+$/.test(folder) ? basename(resolve(folder)) : folder;
  const test = `test ${commandName(lab)} --impl ${shellWord(folder)}`;
  const resume = nextCommand(io, `${test} --watch --advance`);
  if (progress === undefined) {
    io.out(fitted(io, localize(io, msg`${name} hasn't been tested here yet. This command finds your step:`)));
    return io.out(`  ${resume}`);
  }
  const [points, possible] = [formatPoints(progress.points), formatPoints(progress.maxPoints)];
  const [done, all] = [progress.done.steps.length, progress.steps.size];
  io.out(
    io.colors.bold(localize(io, msg`${name}: ${done} of ${all} steps, ${points} of ${possible} points`)),
  );
  if (progress.hasOutdatedPoints)
    io.out(fitted(io, localize(io, 'Some of these points are for tests that passed earlier, but fail now.')));
  if (progress.next === undefined) return io.out(localize(io, msg`Next: ${nextCommand(io, test)}`));
  io.out(localize(io, msg`To read step ${progress.next}: ${readCommand(io, lab, progress.next)}`));
  io.out(localize(io, msg`To continue: ${resume}`));
}

function workOn(lab: LabInfo): Work | undefined {
  const folder = findOwnWork(lab);
  // Work in Go has no steps.
  if (folder === undefined || !existsSync(join(folder, lab.entry))) return undefined;
  const progress = storedRuns(lab, folder).length === 0 ? undefined : progressInFolder(lab, folder);
  return { folder: shortPath(folder) || '.', progress };
}

function maxPointsOf(lab: LabInfo): number {
  return sum(planOf(lab).parts.flatMap(({ tests }) => tests.map(({ points }) => points)));
}
