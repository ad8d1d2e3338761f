import { listDigests } from '../reconcile/list-digests.ts';
import { readExportNames } from '../platforms/export-names.ts';
import { acceptedReasons } from './accept.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { listedBefore, recordUpload, type ListedUploadTimes } from '../reconcile/listed-upload.ts';
import { keysOfRow } from '../formats/row-names.ts';
import { isSamePerson } from '../read/lists/term-days.ts';
import { parseExtension } from '../time/date-times.ts';
import { hasReportedTime, shiftOf } from './download-doubts.ts';
import { withUploadRecord } from '../migrations/listed-upload.ts';
import { anyPolicy, handedInMs } from '../reconcile/handed-in.ts';
import { settle } from './settle.ts';
import type { SubmissionMetadata } from './settlement.ts';
import { downloadedByMs } from '../read/download/download-time.ts';
import { evidenceInColumn } from '../reconcile/evidence.ts';
import { describeGrading } from '../score/describe-grading.ts';
import { meansWork } from '../reconcile/column-lab.ts';
import { Repository } from '../platforms/git/repository.ts';
import { othersOf, type AbsentStudent, type Identity, type MatchedClass } from '../reconcile/match.ts';
import type { Submission } from '../formats/submission.ts';
import type { Grading } from '../read/grading.ts';
import { missingResult } from '../score/unscored.ts';
import type { GradeOptions } from '../score/grade-options.ts';

/** What holds for the whole grading. */
type Occasion = Pick<SubmissionMetadata, 'nowMs' | 'isClass'>;

/** Turns the scores of a class's students into their rows. */
export class ClassSettler {
  readonly #everybody: MatchedClass;
  readonly #grading: Grading;
  readonly #earlier: readonly SubmissionResult[];
  readonly #acceptedFor: ReturnType<typeof acceptedReasons>;
  readonly #ofClass: Occasion & Pick<SubmissionMetadata, 'hasLateMarks' | 'downloadedMs' | 'shiftMs'>;

  /** @throws `GradingError` if a name under `accept` fits several students. */
  constructor(everybody: MatchedClass, grading: Grading, { earlier = [] }: GradeOptions, occasion: Occasion) {
    this.#everybody = everybody;
    this.#grading = grading;
    this.#earlier = earlier;
    const submissions = [...everybody.identities.keys()];
    this.#ofClass = {
      ...occasion,
      hasLateMarks: submissions.some(({ isMarkedLate }) => isMarkedLate),
      downloadedMs: downloadedByMs(submissions),
      shiftMs: shiftOf([...everybody.identities].flatMap((one) => this.#moveOf(...one))),
    };
    const present = [...everybody.identities].map(([{ name }, identity]) => ({ name, identity }));
    this.#acceptedFor = acceptedReasons(grading.accept ?? [], [...present, ...everybody.absent]);
  }

  /** @param noticed what the grading noticed about the submission. */
  present(
    graded: SubmissionResult,
    submission: Submission,
    matched: Identity,
    noticed: Required<Pick<Submission, 'notes' | 'routineNotes'>>,
  ): SubmissionResult {
    const earlier = this.#earlierRow(submission.name, matched);
    const hasLeft = earlier !== undefined && this.#hasLeft(earlier);
    const identity = hasLeft ? asLastGraded(matched, earlier) : matched;
    const origin = originOf(submission, earlier);

    // The platform's list forgets the upload of a student who has left, or whose attempt was reopened.
    const isForgotten = hasLeft || identity.entries.some(({ presence }) => presence?.state === 'reopened');
    const today = this.#listed(submission, identity);
    const isKept = today === undefined && isForgotten && earlier !== undefined && !hasDoubtfulTime(earlier);
    const kept = isKept ? listedBefore(submission, earlier) : undefined;
    const recorded = earlier && withUploadRecord(earlier, graded.labs);
    return this.#settle(graded, identity, {
      ...submission,
      ...origin,
      ...(kept && { handedInAt: kept.at }),
      ...(kept?.extendedTo && { extendedTo: kept.extendedTo }),
      ...(today && { listedUpload: recordUpload(today, submission, recorded) }),
      notes: [...(submission.notes ?? []), ...noticed.notes],
      routineNotes: [...(submission.routineNotes ?? []), ...noticed.routineNotes],
      committedMs: anyPolicy(this.#grading) && lastCommitMs(submission),
      others: othersOf(matched, this.#everybody.identities),
    });
  }

  absent(student: AbsentStudent): SubmissionResult {
    const isOurs = (title: string): boolean => meansWork(title, describeGrading(this.#grading));
    const evidence = student.evidence ?? evidenceInColumn(student.identity.entries, isOurs);
    const absent = { ...student, ...(evidence && { evidence }) };
    const result = missingResult(absent, this.#grading, this.#everybody.doubt, this.#ofClass.nowMs);
    // A student who handed in a file that we can't read isn't absent.
    const isAbsent = result.labs.every(({ status }) => status !== 'refused');
    return this.#settle(result, student.identity, isAbsent ? { isAbsent } : {});
  }

  #settle(
    result: SubmissionResult,
    identity: Identity,
    handin: Omit<SubmissionMetadata, keyof Occasion>,
  ): SubmissionResult {
    const earlier = this.#earlierRow(result.name, identity);
    const context = {
      accepted: this.#acceptedFor(result.name),
      ...this.#ofClass,
      earlier,
      // The record outlasts its time and its files, because either may come back.
      listedUpload: handin.listedUpload ?? earlier?.listedUpload,
    };
    const row = settle(result, identity, { ...handin, ...context }, this.#grading);
    return withDigests(withOwnLines(row, identity), this.#grading);
  }

  #listed(submission: Submission, identity: Identity): ListedUploadTimes | undefined {
    const timeMs = handedInMs(identity, submission, this.#grading);
    if (timeMs === undefined) return undefined;
    const policy = anyPolicy(this.#grading);
    const granted = identity.entries.flatMap(({ lateness }) => lateness?.due ?? []);
    const grantedMs = Math.max(0, ...granted.flatMap((due) => (policy && parseExtension(due, policy)) ?? []));
    return {
      at: new Date(timeMs).toISOString(),
      ...(grantedMs > 0 && { extendedTo: new Date(grantedMs).toISOString() }),
    };
  }

  /** How far the platform's time has moved since the last grading, in ms, if both have one. */
  #moveOf(submission: Submission, identity: Identity): number[] {
    const before = this.#earlierRow(submission.name, identity)?.handedInAt;
    const timeMs = handedInMs(identity, submission, this.#grading);
    if (before === undefined || timeMs === undefined || !identity.entries.some(hasReportedTime)) return [];
    return [timeMs - Date.parse(before)];
  }

  /** True if the class list has none of a row's students. Without a class list, nothing shows that. */
  #hasLeft(row: SubmissionResult): boolean {
    const members = this.#grading.roster.filter(({ onlyIn }) => onlyIn !== 'supplement');
    const own = new Set(keysOfRow(row));
    return members.length > 0 && members.every(({ keys }) => keys.isDisjointFrom(own));
  }

  /**
   * Work that matched no student had a row of its own, but overrides and acceptances were in its student's row.
   * A student's id depends on which lists have them today, so the email may be all that two rows share.
   */
  #earlierRow(name: string, { students }: Identity): SubmissionResult | undefined {
    const rowsWith = (isSame: typeof isSamePerson): SubmissionResult[] =>
      this.#earlier.filter((row) => row.students?.some((one) => students.some((own) => isSame(one, own))));
    const byId = rowsWith((one, other) => one.id === other.id);
    const theirs = byId.length > 0 ? byId : rowsWith(isSamePerson);
    const named = this.#earlier.find((row) => row.name === name);
    return named !== undefined && theirs.includes(named) ? named : (theirs[0] ?? named);
  }
}

/** The claim that disputed a time goes with the student's line, so such a time can't be kept. */
function hasDoubtfulTime({ holds = [] }: SubmissionResult): boolean {
  return holds.some(({ reason }) => ['disputed-lateness', 'marked-late', 'no-time'].includes(reason));
}

/** Only the class list connects a student's several ids. Once it lacks them, the row has to keep them. */
function asLastGraded(identity: Identity, earlier: SubmissionResult): Identity {
  const { students = identity.students } = earlier;
  if (identity.entries.length > 0) return identity;
  return { ...identity, students, keys: identity.keys.union(new Set(keysOfRow(earlier))) };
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
