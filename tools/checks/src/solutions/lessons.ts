import { readSolution, storedSteps } from '@lockstep/cli/labs/stored';
import { readFiles } from '@lockstep/cli/system/read-files';
import { diffOf, workedSteps, type WorkedStep } from '@lockstep/handouts/worked-solution';
import type { Files } from '@lockstep/handouts/files';
import { HARDER_FAULTS, OPTIONAL, stepsOf } from '@lockstep/handouts/steps';
import { applyBug, parseBug, type Bug } from '@lockstep/test-harness/load';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ONLY_HARDER_FAULTS = 'only harder faults';

/** A handout's step with its solution. */
export interface Lesson extends WorkedStep {
  readonly part: string;
  /** Only a `required` step must have a test that the previous step's solution fails. */
  readonly kind: 'required' | 'harder faults' | 'optional';
  /** Targeted tests come first, because they're quick and their reports are the clearest. */
  readonly tests: readonly TestInfo[];
  /** The mistakes that the step warns of, as edits to its solution. */
  readonly mistakes: readonly Bug[];
}

/** Reads the steps that have a solution, and lists what's wrong with the files. It runs no tests. */
export function readLessons(lab: LabInfo): { lessons: Lesson[]; problems: string[] } {
  const parts = lab.firstSteps === undefined ? lab.parts : [lab.firstSteps, ...lab.parts];
  const tests = parts.flatMap((part) => part.tests);
  const handout = readFileSync(join(lab.folder, 'README.md'), 'utf8');
  const steps = stepsOf(handout, parts);
  const folder = join(lab.folder, 'steps', 'mistakes');
  const mistakes = Object.entries(existsSync(folder) ? readFiles(folder) : {});
  const lessons = workedSteps(readSolution(lab.folder)).flatMap((worked): Lesson[] => {
    const step = steps.find(({ id }) => id === worked.id);
    if (step === undefined) return [];
    const stepTests = step.tests.flatMap((id) => tests.filter((test) => test.id === id));
    stepTests.sort((a, b) => Number(a.general ?? false) - Number(b.general ?? false));
    const mistakeFiles = mistakes.filter(([path]) => path.startsWith(`${step.id}/`));
    return [
      {
        ...worked,
        part: step.part,
        kind: kindOf(step.text),
        tests: stepTests,
        mistakes: mistakeFiles.map(([path, text]) => parseBug(text, path)),
      },
    ];
  });
  const [handoutIds, solutionIds] = [steps.map(({ id }) => id).join(' '), storedSteps(lab.folder).join(' ')];
  const problems = [
    ...(handoutIds === solutionIds
      ? []
      : [`The handout has the steps ${handoutIds}, but the solution has ${solutionIds || 'none'}.`]),
    ...mistakes
      .filter(([path]) => !steps.some(({ id }) => path.startsWith(`${id}/`)))
      .map(([path]) => `The mistake ${path} isn't in the folder of a step.`),
    ...lab.parts.flatMap(({ id }) => problemsOfPart(id, lessons, handout)),
    ...lessons.flatMap((lesson) => problemsOf(lesson).map((problem) => `Step ${lesson.id} ${problem}`)),
  ];
  return { lessons, problems };
}

function kindOf(stepText: string): Lesson['kind'] {
  if (stepText.includes(HARDER_FAULTS)) return 'harder faults';
  return stepText.includes(OPTIONAL) ? 'optional' : 'required';
}

/** Returns a step's solution with a mistake in it. */
export function withMistake({ after }: Lesson, mistake: Bug): Files {
  return Object.fromEntries(applyBug(mistake, new Map(Object.entries(after))));
}

/** A part without a required step passes without new code, and the handout's table of parts must say so. */
function problemsOfPart(part: string, lessons: readonly Lesson[], handout: string): string[] {
  const needsMark = !lessons.some((lesson) => lesson.part === part && lesson.kind === 'required');
  const row = handout.split('\n').find((line) => line.startsWith(`| ${part} |`)) ?? '';
  if (row.includes(ONLY_HARDER_FAULTS) === needsMark) return [];
  return [`The table of parts must ${needsMark ? '' : 'not '}say "${ONLY_HARDER_FAULTS}" of part ${part}.`];
}

function problemsOf(lesson: Lesson): string[] {
  const { kind, before, after, tests, mistakes } = lesson;
  const problems: string[] = [];
  const isSame = diffOf(before, after) === '';
  if (kind === 'harder faults' && !isSame) problems.push(`is marked ${HARDER_FAULTS}, but changes the code.`);
  if (kind === 'required' && isSame) problems.push(`changes no code, but isn't marked ${HARDER_FAULTS}.`);
  if (kind !== 'optional' && tests.length === 0) problems.push(`has no test, but isn't marked ${OPTIONAL}.`);
  for (const mistake of mistakes) {
    try {
      withMistake(lesson, mistake);
    } catch (error) {
      problems.push(`has an outdated mistake. ${(error as Error).message}`);
    }
  }
  return problems;
}
