/* Prints a lab's steps with a learner's ticks and points. */
import type { Progress, Score, StepState } from '@lockstep/handouts/progress';
import { isOptional, type Step } from '@lockstep/handouts/steps';
import { sum } from '@lockstep/runs';
import { msg, type Text } from '@lockstep/sentences';
import type { LabInfo, PartInfo } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/text';
import { allTests, FIRST_STEPS } from '../labs/choose.ts';
import { localize, type Io } from '../terminal/io.ts';
import { formatPoints, outOf, renderTable } from '../terminal/table.ts';
import { plannedSteps } from './progress.ts';
import { sentencesOf } from '../labs/course-scoring.ts';

/** What the other columns take, at most. */
const BESIDE_TITLE = 24;
/** A narrower column would break most words. */
const NARROWEST = 20;

/** Prints the lab's title and its steps, and marks the next one. */
export function showStepTable(io: Io, lab: LabInfo, progress: Progress | undefined): void {
  const steps = plannedSteps(lab, io.page?.tag);
  const rows = steps.flatMap((step, i) => {
    const part = step.part === steps[i - 1]?.part ? undefined : partRow(io, lab, step.part);
    return [...(part === undefined ? [] : [part]), stepRow(io, lab, step, progress)];
  });
  const columns = [
    { title: '' },
    { title: localize(io, 'step') },
    { title: localize(io, 'points'), align: 'right' as const },
    { title: localize(io, 'what') },
  ];
  io.out(`${io.colors.bold(lab.id)}  ${localize(io, lab.title)}`);
  for (const sentence of sentencesOf(lab.course, 'summary')) io.out(localize(io, sentence));
  io.out(`${renderTable(io, columns, rows)}\n`);
}

function partRow(io: Io, lab: LabInfo, id: string): string[] | undefined {
  const part = [lab.firstSteps, ...lab.parts].find((one) => one?.id === id);
  if (part === undefined) return undefined;
  const title = titleOf(io, localize(io, partTitle(part)), BESIDE_TITLE);
  return ['', '', '', title.split('\n').map(io.colors.bold).join('\n')];
}

function stepRow(io: Io, lab: LabInfo, step: Step, progress: Progress | undefined): string[] {
  const tests = allTests(lab).filter(({ id }) => step.tests.includes(id));
  const earned = tests.filter(({ id }) => progress?.passed.tests.includes(id));
  const score = progress && { points: sum(earned.map(({ points }) => points)) };
  const state = progress?.steps.get(step.id)?.state;
  const mark = step.id === progress?.next ? marksOf(io).next : markOf(io, state);
  const title = isOptional(step) ? localize(io, msg`${step.title} (optional)`) : step.title;
  const possible = sum(tests.map(({ points }) => points));
  return [mark, step.id, pointsOf(io, score, possible), titleOf(io, title, BESIDE_TITLE)];
}

function markOf(io: Io, state: StepState | undefined): string {
  if (state === 'passed' || state === 'passed-earlier') return marksOf(io).done;
  return state === 'failing' ? marksOf(io).failing : '';
}

/** Returns the marks for a step's state. */
export function marksOf({ ascii, colors }: Io): Record<'done' | 'failing' | 'next', string> {
  return {
    done: colors.green(ascii ? '+' : '✓'),
    failing: colors.red(ascii ? 'x' : '✗'),
    next: colors.bold(ascii ? '>' : '→'),
  };
}

/** Formats a score, or nothing if there are no points to earn. */
export function pointsOf(io: Io, score: Pick<Score, 'points'> | undefined, possible: number): string {
  return possible === 0 ? '' : reachedOf(io, score?.points, possible);
}

/** Formats `3 of 5`, or only the total if nothing is known. */
export function reachedOf(io: Io, reached: number | undefined, all: number): string {
  return reached === undefined ? formatPoints(all) : outOf(io, formatPoints(reached), formatPoints(all));
}

/** Wraps a title to the room that the other columns leave on a terminal. */
export function titleOf(io: Io, title: string, beside: number): string {
  return io.isTerminal === true ? wrap(title, Math.max(io.columns - beside, NARROWEST)).join('\n') : title;
}

/** Returns a part's heading. Chinese words part 0 differently. */
export function partTitle({ id, title }: Pick<PartInfo, 'id' | 'title'>): Text {
  return id === FIRST_STEPS ? msg`Part 0: ${title}` : msg`Part ${id}: ${title}`;
}
