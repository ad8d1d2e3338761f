/* An edition decides which tests count. So a class has one edition, and no student's code may choose another. */
import { msg, type Text } from '@lockstep/sentences';
import type { Engine } from '@lockstep/runs';
import type { Sources } from '@lockstep/test-harness/load';
import type { Dialect, LabInfo, Language } from '@lockstep/test-harness/runner';
import type { Submission } from '../formats/submission.ts';
import type { SubmissionResult } from '../formats/results.ts';

/** The setting that grades each student by the edition of their own code. */
export const ANY_EDITION = 'any';

/** The edition to grade a student by, and whether the teacher has set it. */
export interface ClassEdition {
  readonly name: string;
  readonly isSet: boolean;
}

/** The class whose edition is wanted. */
export interface EditionSources {
  readonly engine: Pick<Engine, 'readSubmission'>;
  readonly submissions: readonly Submission[];
  /** The rows of an earlier grading that this one keeps. */
  readonly retained: readonly SubmissionResult[];
  readonly setting: string | undefined;
}

/** Returns a function that finds the class's edition of a lab. It reads the submissions only when it's first called. */
export function classEditions(
  sources: EditionSources,
): (lab: LabInfo, language: Language) => Promise<ClassEdition | undefined> {
  const found = new Map<string, Promise<string | undefined>>();
  return async (lab, language) => {
    const { setting } = sources;
    if (setting !== undefined) return setting === ANY_EDITION ? undefined : { name: setting, isSet: true };
    const name = await found.getOrInsertComputed(lab.id, () =>
      editionsIn(sources, lab, language).then(commonest),
    );
    return name === undefined ? undefined : { name, isSet: false };
  };
}

async function editionsIn(
  { engine, submissions, retained }: EditionSources,
  lab: LabInfo,
  language: Language,
): Promise<(readonly string[])[]> {
  const all: (readonly string[])[] = retained
    .flatMap(({ labs }) => labs)
    .flatMap((one) =>
      one.lab === lab.id && one.status === 'graded' && one.dialect ? [[one.dialect.edition]] : [],
    );
  if (all.length > 0) return all;
  for (const { handin, sources, problem } of submissions) {
    if (sources !== undefined) all.push(language.yearsOf(lab, sources));
    if (sources !== undefined || problem !== undefined) continue;
    // The student's own row reports an error.
    const read = await engine.readSubmission(handin).catch(() => undefined);
    if (read?.ok === true) all.push(language.yearsOf(lab, read.sources));
  }
  return all;
}

/**
 * Returns the edition that fits the most students, given each student's possible editions. A tie goes to the one
 * that is likeliest for more of them, and then to the later one, because unfinished code looks older than it is.
 */
export function commonest(students: readonly (readonly string[])[]): string | undefined {
  const count = (name: string): number => students.filter((editions) => editions.includes(name)).length;
  const firsts = (name: string): number => students.filter(([first]) => first === name).length;
  const likeliest = new Set(students.flatMap((editions) => editions.slice(0, 1)));
  return [...likeliest].sort((a, b) => count(b) - count(a) || firsts(b) - firsts(a) || (a < b ? 1 : -1))[0];
}

/** Recognizes a submission, with the class's edition if the teacher has set it or the code fits it. */
export function recognizeIn(
  common: ClassEdition | undefined,
  language: Language,
  lab: LabInfo,
  sources: Sources,
): Dialect | Text {
  const fits = common?.isSet === true || language.yearsOf(lab, sources).includes(common?.name ?? '');
  return language.recognize(lab, sources, fits ? common?.name : undefined);
}

/** Returns the reason for a review if a submission doesn't have the class's edition. */
export function otherEdition({ edition }: Dialect, common: ClassEdition | undefined): Text | undefined {
  if (common === undefined || edition === common.name) return undefined;
  return msg`The code is for MIT's labs of ${edition}, but the class's year is ${common.name}. See "goEdition" in
        docs/go.md.`;
}
