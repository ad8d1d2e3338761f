/* A graded class keeps its terms, overrides and extensions, because the settings at hand may be an old copy. */
import { distinctTexts, msg, type Text } from '@lockstep/sentences';
import type { Grading, Results, ResultsFolder, Submission } from '@lockstep/grader';
import {
  changedGroups,
  countChangedCode,
  describeGrading,
  harsherTerms,
  isOtherWork,
  lostExceptions,
} from '@lockstep/grader/terms';
import { engine } from '@lockstep/runs';
import { shortPath } from '../terminal/shell.ts';
import { linesOf } from './differences.ts';

/** A grading into a folder that may have results. */
export interface Regrading {
  readonly folder: ResultsFolder;
  readonly submissions: readonly Submission[];
  readonly grading: Grading;
  /** True if the teacher has given students today's terms since the last grading. */
  readonly areTermsConfirmed: boolean;
}

/** Describes what a regrade would take from the class in its folder, and the step that confirms it. */
export async function doubtsOnRegrade(regrading: Regrading): Promise<Text[]> {
  const { folder, submissions, grading, areTermsConfirmed } = regrading;
  const { results, times } = folder;
  // Results without settings are a trial.
  if (results === undefined || times?.settings === undefined) return [];
  const planned = describeGrading(grading);
  if (isOtherWork(results, planned, submissions)) return [];
  const gradedMs = Date.parse(times.startedAt);
  const lines = [
    ...(areTermsConfirmed ? [] : linesOnTerms(results, planned)),
    ...lostExceptions(results.submissions, grading, gradedMs).map((line) => msg`  ${line}`),
  ];
  const where = shortPath(folder.path);
  const doubts =
    lines.length === 0
      ? []
      : [
          msg`The class in ${where} was graded with other settings or lists (then → now):`,
          ...lines,
          "If your settings or lists are an old copy, get the current ones, such as a colleague's.",
        ];
  const groups = changedGroups(results.submissions, grading);
  if (groups.length > 0)
    doubts.push(
      msg`The groups have changed since ${where} was graded (then → now):`,
      ...groups.map((line) => msg`  ${line}`),
      "If the new groups are for later work, name the former list as `groups` in this assignment's `roster`.",
    );
  for (const { lab, late = grading.late } of grading.plans) {
    // Before the deadline, everybody may still upload again.
    if (gradedMs < (late?.dueMs ?? 0)) continue;
    const { compared, changed } = await countChangedCode(engine, lab, submissions, times);
    if (changed > 1 && changed * 2 > compared)
      doubts.push(
        msg`The code of ${changed} of ${compared} submissions has changed since ${where} was graded. If this
            is another week's download, grade the right folder.`,
      );
  }
  return doubts.length === 0
    ? []
    : [...distinctTexts(doubts), 'If you mean these changes, add --confirm-changes.'];
}

function linesOnTerms(results: Results, planned: Pick<Results, 'labs'>): Text[] {
  return planned.labs.flatMap((lab) => {
    const before = results.labs.find(({ id }) => id === lab.id);
    return before === undefined ? [] : linesOf(harsherTerms(before, lab));
  });
}
