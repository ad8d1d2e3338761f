import { doubtOnAbsences } from './class/evidence.ts';
import { listDigests } from './class/list-digests.ts';
import { readExportNames } from './formats/export-names.ts';
import { acceptedReasons } from './points/accept.ts';
import type { SubmissionResult } from './formats/results.ts';
import { anyPolicy, handedInMs } from './class/handed-in.ts';
import { settle, type HandedIn } from './points/settle.ts';
import { hasLateMarks, lateMarkOf } from './points/late-marks.ts';
import { doubtOnDueDate, doubtOnOldDueDate } from './points/time-doubts.ts';
import type { Hold } from './formats/holds.ts';
import { downloadedByMs } from './class/download-time.ts';
import { evidenceInColumn } from './class/evidence.ts';
import { describeGrading } from './describe-grading.ts';
import { meansWork } from './export/column-lab.ts';
import { Repository } from './git/repository.ts';
import { othersOf, type Absent, type Identity, type MatchedClass } from './class/match.ts';
import type { Submission } from './class/submissions.ts';
import type { Grading } from './config/grading.ts';
import { nothing } from './unscored.ts';
import type { GradeOptions } from './grade-options.ts';

/** Turns the scores of a class's students into their rows. */
export class ClassSettler {
  readonly #everybody: MatchedClass;
  readonly #grading: Grading;
  readonly #earlier: readonly SubmissionResult[];
  readonly #acceptedFor: ReturnType<typeof acceptedReasons>;
  readonly #doubtOnDueDate: Hold | undefined;
  readonly #doubtOnAbsences: Hold | undefined;
  readonly #hasLateMarks: boolean;
  readonly #hasTimes: boolean;
  readonly #downloadedMs: number | undefined;
  readonly #classGradedMs: number | undefined;

  /**
   * @param classGradedMs when the grading began, unless its results have only one row.
   * @throws `BadGrading` if `accept` names a student who isn't in the class.
   */
  constructor(
    everybody: MatchedClass,
    grading: Grading,
    { earlier = [], hasUnknownOthers }: GradeOptions,
    classGradedMs: number | undefined,
  ) {
    this.#classGradedMs = classGradedMs;
    this.#everybody = everybody;
    this.#grading = grading;
    this.#earlier = earlier;
    const times = [...everybody.identities].flatMap(
      ([one, identity]) => handedInMs(identity, one, grading) ?? [],
    );
    this.#doubtOnDueDate = doubtOnDueDate(times, anyPolicy(grading));
    const unexplained = everybody.absent.flatMap(({ evidence, identity }) =>
      evidence ? [] : identity.entries,
    );
    this.#doubtOnAbsences = doubtOnAbsences(unexplained, grading.roster.length);
    this.#hasLateMarks = hasLateMarks(everybody.identities);
    this.#hasTimes = times.length > 0;
    this.#downloadedMs = downloadedByMs([...everybody.identities.keys()]);
    const present = [...everybody.identities].map(([{ name }, identity]) => ({ name, identity }));
    this.#acceptedFor = acceptedReasons(
      grading.accept ?? [],
      [...present, ...everybody.absent],
      hasUnknownOthers,
    );
  }

  /** @param notes what the grading noticed about the submission. */
  present(
    graded: SubmissionResult,
    submission: Submission,
    identity: Identity,
    notes: readonly string[],
  ): SubmissionResult {
    const handedIn = { ...submission, ...originOf(submission, this.#earlierRow(submission.name, identity)) };
    return this.#settle(graded, identity, {
      ...handedIn,
      lateMark: lateMarkOf([handedIn, identity], this.#hasLateMarks),
      notes: [...(submission.notes ?? []), ...notes],
      committedMs: anyPolicy(this.#grading) && new Repository(submission.handin.path).head?.atMs,
      others: othersOf(identity, this.#everybody.identities),
    });
  }

  absent(student: Absent): SubmissionResult {
    const isOurs = (title: string): boolean => meansWork(title, describeGrading(this.#grading));
    const evidence =
      student.evidence ?? evidenceInColumn(student.identity.entries, isOurs) ?? this.#doubtOnDate(student);
    const absent = { ...student, ...(evidence && { evidence }) };
    const result = nothing(absent, this.#grading, this.#everybody.doubt, this.#doubtOnAbsences);
    return this.#settle(result, student.identity, {});
  }

  #doubtOnDate({ name, identity }: Absent): Hold | undefined {
    if (this.#hasTimes) return this.#doubtOnDueDate;
    // A class may be regraded long after its deadline.
    const wasSettled = this.#earlierRow(name, identity)?.status === 'graded';
    return wasSettled ? undefined : doubtOnOldDueDate(anyPolicy(this.#grading), Date.now());
  }

  #settle(result: SubmissionResult, identity: Identity, handin: HandedIn): SubmissionResult {
    const context = {
      accepted: this.#acceptedFor(result.name),
      downloadedMs: this.#downloadedMs,
      classGradedMs: this.#classGradedMs,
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
