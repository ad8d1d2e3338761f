/* Compares each grading and import with the truth. */
import type { SubmissionResult } from '@lockstep/grader';
import { parse } from 'csv-parse/sync';
import type { Folder } from './folder.ts';
import { isAway, isReopened, uploadAt, type Assignment, type Upload, type Work } from './history.ts';
import { loginOf, type Site } from './site.ts';
import { countingUpload, deadlineOf, truthOf, type Case } from './truth.ts';

/** The grader has broken a promise. */
export class Fault extends Error {
  readonly kind: 'wrong grade' | 'undecided grade' | 'wrong import' | 'not imported' | 'needless stop';

  constructor(kind: Fault['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

/** A student with a settled grade, and the upload that it must be for. */
export interface Settled extends Case {
  readonly upload: Upload | undefined;
}

/** Records what the terms have covered, as in `settled: a penalty`. */
export class Events {
  readonly all: string[] = [];

  /** Adds the features that are true. */
  add(kind: string, features: Readonly<Record<string, boolean>>): void {
    for (const [feature, isThere] of Object.entries(features))
      if (isThere) this.all.push(`${kind}: ${feature}`);
  }
}

/** Follows one term. Each check throws a {@link Fault}. */
export class Audit {
  /** The upload that each student was last graded with. */
  readonly graded = new Map<Work, Upload | undefined>();
  /** The upload of each student whose last settled grade had points. */
  readonly hadPoints = new Map<Work, Upload | undefined>();
  /** The upload that each override was first graded with. */
  readonly #overridden = new Map<Work, Upload | undefined>();
  readonly #site: Site;
  readonly #folder: Folder;
  readonly #events: Events;

  constructor(site: Site, folder: Folder, events: Events) {
    this.#site = site;
    this.#folder = folder;
    this.#events = events;
  }

  /** A grade may be held. A settled one must be the truth about the last upload that any file shows. */
  checkGrades(assignment: Assignment, rows: readonly SubmissionResult[], now: number): Settled[] {
    const settledRows = rows.filter(({ status }) => status === 'graded');
    const settled = assignment.works.flatMap((work): Settled[] => {
      const one = { term: this.#site.term, assignment, work };
      const own = { ...one, upload: this.#noteUpload(one, now) };
      const row = settledRows.find((other) => belongsTo(other, work));
      if (row === undefined) return [];
      this.#checkGrade(own, row, now);
      return [own];
    });
    if (settled.length !== settledRows.length)
      throw new Fault('wrong grade', `${assignment.name} has a settled grade that isn't one student's.`);
    return settled;
  }

  /** Records the upload that the grader was given, and returns the upload that counts. */
  #noteUpload(one: Case, now: number): Upload | undefined {
    const { term, assignment, work } = one;
    const workAt = this.#folder.workAt(assignment);
    const isDownloaded =
      (!isAway(work.student, workAt) && !isReopened(work, workAt)) || term.platform === 'Git';
    if (isDownloaded) this.graded.set(work, countingUpload(one, workAt, now));
    if (work.override !== undefined && work.override.at <= now)
      this.#overridden.getOrInsert(work, this.graded.get(work));
    // No file shows what a student uploaded between the last download and leaving.
    const seenAt = this.#folder.seenAt(assignment);
    if (isAway(work.student, now) || isAway(work.student, seenAt)) return this.graded.get(work);
    // A download has nothing of a reopened attempt, so only the list or an earlier download shows its upload.
    if (isReopened(work, workAt))
      return countingUpload(one, this.#folder.listAt(assignment), now) ?? this.graded.get(work);
    return countingUpload(one, seenAt, now);
  }

  /** Code that the teacher has put back may be held. If it's settled, it must have its own time. */
  checkPutBack(one: Settled, rows: readonly SubmissionResult[], now: number): void {
    const row = rows.find((other) => belongsTo(other, one.work));
    const { inResults } = truthOf(one, one.upload, now);
    this.#events.all.push('drawn: an upload that is put back');
    if (row?.status === 'graded' && row.points !== inResults)
      throw new Fault(
        'wrong grade',
        `${about(one, now)} has ${row.points} for code that was put back, not ${inResults}.`,
      );
  }

  #checkGrade(one: Settled, { points, late }: SubmissionResult, now: number): void {
    const { term, assignment, work, upload } = one;
    const { inResults } = truthOf(one, upload, now);
    const open = this.#openDecision(one, now);
    if (open !== undefined)
      throw new Fault('undecided grade', `${about(one, now)} has ${points}, but ${open}.`);
    if (points !== inResults)
      throw new Fault('wrong grade', `${about(one, now)} has ${points}, not ${inResults}.`);
    if (points > 0) this.hadPoints.set(work, upload);
    else this.hadPoints.delete(work);

    const { due } = assignment;
    this.#events.add('settled', {
      [term.platform]: true,
      'a penalty': late !== undefined && late.factor < 1,
      'a second attempt': upload !== undefined && upload === work.uploads[1],
      'a confirmed 0': upload === undefined && points === 0,
      'an override': this.#overridden.has(work),
      'an extension': work.extension !== undefined,
      'a standing extension': work.student.standingDays > 0,
      'a later section': work.student.isInLaterSection,
      'a student who has returned': work.student.returnsAt <= now,
      'a newcomer': work.student.joinsAt > 0,
      'a change of the clocks': late !== undefined && due.offset !== due.add({ days: late.days }).offset,
    });
  }

  /** Says which decision the guide leaves to the teacher here. */
  #openDecision(one: Settled, now: number): string | undefined {
    const { work, upload } = one;
    if (this.#overridden.has(work)) {
      const isForOtherWork = this.#overridden.get(work) !== this.graded.get(work);
      // If the new work earns what the override gives, both decisions lead to the same grade.
      const { override, ...withoutOverride } = work;
      const earned = truthOf({ ...one, work: withoutOverride }, upload, now).inResults;
      return isForOtherWork && earned !== override?.points ? 'the override was for other work' : undefined;
    }
    if (upload === undefined && !this.#folder.confirmed.has(work)) return 'nobody confirmed the missing work';
    if (upload?.quality === 'broken' && this.hadPoints.has(work)) return 'a broken upload replaced points';
    return undefined;
  }

  /** The points that arrive in the gradebook must be the truth, and each settled grade must arrive. */
  checkImport(
    assignment: Assignment,
    settled: readonly Settled[],
    imported: readonly Case[],
    now: number,
  ): void {
    const site = this.#site;
    for (const one of site.casesAt(assignment, now)) {
      const own = settled.find(({ work }) => work === one.work);
      const isImported = imported.some(({ work }) => work === one.work);
      const isCurrent = own !== undefined && own.upload === uploadAt(one.work, now);
      // Only Moodle's gradebook shows that there is newer work.
      if (isImported && (own === undefined || (!isCurrent && site.term.platform === 'Moodle')))
        throw new Fault(
          'wrong import',
          `${about(one, now)} was exported without a grade for the last upload.`,
        );
      if (!isCurrent || (!isImported && this.#mayBeLeftOut(own, now))) continue;

      const [shown, { inGradebook }] = [site.gradeOf(one, now), truthOf(one, own.upload, now)];
      if (shown !== inGradebook) {
        const message = `${about(one, now)} has ${shown} in the gradebook, not ${inGradebook}.`;
        throw new Fault(isImported ? 'wrong import' : 'not imported', message);
      }
      this.#events.add('imported', { [`deducted by ${site.term.deductedBy}`]: isImported });
    }
  }

  /** True if the guide has the export leave out a settled grade, or the teacher has made a mistake. */
  #mayBeLeftOut(one: Settled, now: number): boolean {
    const { term, assignment, upload } = one;
    const uploadedAt = upload?.at ?? 0;
    const mayLoseTwice = term.deductedBy === 'unsaid' && uploadedAt > deadlineOf(one, now).epochMilliseconds;
    const filesAt = Math.min(this.#folder.listAt(assignment), this.#folder.workAt(assignment));
    const isNewerThanFiles = term.platform === 'Moodle' && uploadedAt > filesAt;
    const download = assignment.sessions.find(({ at }) => at === this.#folder.workAt(assignment));
    const isLacking = download?.lacks === one.work.student;
    const isWithdrawn = isReopened(one.work, now);
    const hasMistake = this.#site.hasMistake || this.#folder.inWrongZone.has(assignment);
    return mayLoseTwice || isNewerThanFiles || isLacking || isWithdrawn || hasMistake;
  }

  /** The export `csv` has the points of the settled grades, and no others. */
  checkTable(text: string, settled: readonly Settled[], now: number): void {
    const rows = parse<Record<string, string>>(text, { columns: true, bom: true });
    const exported = rows.flatMap(({ points = '' }) => (points === '' ? [] : Number(points)));
    const truths = settled.map((one) => truthOf(one, one.upload, now).inGradebook);
    const inOrder = (points: readonly number[]): string => points.toSorted((a, b) => a - b).join();
    if (inOrder(exported) !== inOrder(truths))
      throw new Fault(
        'wrong import',
        `The settled grades are ${inOrder(truths)}, but the export is\n${text}`,
      );
  }
}

/** True if a row of the results is this student's. */
export function belongsTo({ name, students = [] }: SubmissionResult, { student }: Work): boolean {
  const names = [name, ...students.flatMap((one) => [one.id, one.name ?? ''])];
  return names.some((one) => one.toLowerCase().includes(loginOf(student)));
}

function about({ assignment, work }: Case, now: number): string {
  return `${assignment.name} at ${new Date(now).toISOString()}: ${work.student.name}`;
}
