import { listDigests } from '../reconcile/list-digests.ts';
import { readExportNames } from '../platforms/export-names.ts';
import { acceptedReasons } from './accept.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { anyPolicy } from '../reconcile/handed-in.ts';
import { settle } from './settle.ts';
import type { HandedIn } from './settlement.ts';
import { downloadedByMs } from '../read/download/download-time.ts';
import { evidenceInColumn } from '../reconcile/evidence.ts';
import { describeGrading } from '../score/describe-grading.ts';
import { meansWork } from '../reconcile/column-lab.ts';
import { Repository } from '../platforms/git/repository.ts';
import { othersOf, type Absent, type Identity, type MatchedClass } from '../reconcile/match.ts';
import type { Submission } from '../formats/submission.ts';
import type { Grading } from '../read/grading.ts';
import { nothing } from '../score/unscored.ts';
import type { GradeOptions } from '../score/grade-options.ts';

/** What holds for the whole grading. */
type Occasion = Pick<HandedIn, 'nowMs' | 'isClass'>;

/** Turns the scores of a class's students into their rows. */
export class ClassSettler {
  readonly #everybody: MatchedClass;
  readonly #grading: Grading;
  readonly #earlier: readonly SubmissionResult[];
  readonly #acceptedFor: ReturnType<typeof acceptedReasons>;
  readonly #ofClass: Occasion & Pick<HandedIn, 'hasLateMarks' | 'downloadedMs'>;

  /** @throws `BadGrading` if a name under `accept` fits several students. */
  constructor(everybody: MatchedClass, grading: Grading, { earlier = [] }: GradeOptions, occasion: Occasion) {
    this.#everybody = everybody;
    this.#grading = grading;
    this.#earlier = earlier;
    const submissions = [...everybody.identities.keys()];
    this.#ofClass = {
      ...occasion,
      hasLateMarks: submissions.some(({ isMarkedLate }) => isMarkedLate),
      downloadedMs: downloadedByMs(submissions),
    };
    const present = [...everybody.identities].map(([{ name }, identity]) => ({ name, identity }));
    this.#acceptedFor = acceptedReasons(grading.accept ?? [], [...present, ...everybody.absent]);
  }

  /** @param noticed what the grading noticed about the submission. */
  present(
    graded: SubmissionResult,
    submission: Submission,
    identity: Identity,
    noticed: Required<Pick<Submission, 'notes' | 'routineNotes'>>,
  ): SubmissionResult {
    const handedIn = { ...submission, ...originOf(submission, this.#earlierRow(submission.name, identity)) };
    return this.#settle(graded, identity, {
      ...handedIn,
      notes: [...(submission.notes ?? []), ...noticed.notes],
      routineNotes: [...(submission.routineNotes ?? []), ...noticed.routineNotes],
      committedMs: anyPolicy(this.#grading) && lastCommitMs(submission),
      others: othersOf(identity, this.#everybody.identities),
    });
  }

  absent(student: Absent): SubmissionResult {
    const isOurs = (title: string): boolean => meansWork(title, describeGrading(this.#grading));
    const evidence = student.evidence ?? evidenceInColumn(student.identity.entries, isOurs);
    const absent = { ...student, ...(evidence && { evidence }) };
    const result = nothing(absent, this.#grading, this.#everybody.doubt, this.#ofClass.nowMs);
    // A student who handed in a file that we can't read isn't absent.
    const isAbsent = result.labs.every(({ status }) => status !== 'refused');
    return this.#settle(result, student.identity, isAbsent ? { isAbsent } : {});
  }

  #settle(
    result: SubmissionResult,
    identity: Identity,
    handin: Omit<HandedIn, keyof Occasion>,
  ): SubmissionResult {
    const context = {
      accepted: this.#acceptedFor(result.name),
      ...this.#ofClass,
      earlier: this.#earlierRow(result.name, identity),
    };
    const row = settle(result, identity, { ...handin, ...context }, this.#grading);
    return withDigests(withOwnLines(row, identity), this.#grading);
  }

  /** Work that matched nobody had a row of its own, but overrides and acceptances were in its student's row. */
  #earlierRow(name: string, { students }: Identity): SubmissionResult | undefined {
    const isTheirs = (row: SubmissionResult): boolean =>
      students.some(({ id }) => row.students?.some((one) => one.id === id));
    const named = this.#earlier.find((row) => row.name === name);
    if (named !== undefined && isTheirs(named)) return named;
    return this.#earlier.find(isTheirs) ?? named;
  }
}

/** If the settings chose a commit, later ones are for other assignments. */
function lastCommitMs({ commit, handin }: Submission): number | undefined {
  return commit === undefined ? new Repository(handin.path).head?.atMs : undefined;
}

/** A correction is as late as the upload that it corrects, whose name shows the platform and its mark. */
function originOf(
  { platform, isNamedAlone, exportName }: Submission,
  earlier: SubmissionResult | undefined,
): Pick<Submission, 'platform' | 'isMarkedLate' | 'exportName'> {
  const name = exportName ?? (isNamedAlone === true ? earlier?.exportName : undefined);
  if (platform !== undefined || name === undefined) return {};
  const item = name.replace(/\/$/, '');
  const known = readExportNames([item]).get(item);
  return {
    exportName: name,
    ...(known && { platform: known.platform }),
    ...(known?.isLate === true && { isMarkedLate: true }),
  };
}

/** Adds what exports need from the students' own lines. A member's row keeps only that member's other ids. */
function withOwnLines(row: SubmissionResult, { entries }: Identity): SubmissionResult {
  const replacedTimes = entries.flatMap((entry) => entry.replacedTimes ?? []);
  const times = replacedTimes.length > 0 && { replacedTimes };
  const members = row.members?.map(({ aliases: all = [], ...member }) => {
    const own = entries.filter(({ id }) => id === member.students?.[0]?.id);
    const aliases = all.filter((alias) => own.some(({ keys }) => keys.has(alias)));
    return { ...member, ...(aliases.length > 0 && { aliases }), ...times };
  });
  return { ...row, ...times, ...(members && { members }) };
}

function withDigests(row: SubmissionResult, grading: Grading): SubmissionResult {
  return grading.settings === undefined ? row : { ...row, lists: listDigests(row, grading) };
}
