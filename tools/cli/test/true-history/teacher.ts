/* Takes the teacher's steps with the real commands, and compares each result and import with the truth. */
import { gradeIntoFolder, ResultsFolder, type Results, type SubmissionResult } from '@lockstep/grader';
import { engine } from '@lockstep/runs';
import { parse } from 'csv-parse/sync';
import { vi } from 'vitest';
import { exportCommand } from '../../src/commands/results/export.ts';
import { prepareGrading, type GradeOptions } from '../../src/grading/prepare.ts';
import { withUsageErrors } from '../../src/grading/usage-errors.ts';
import { UsageError } from '../../src/terminal/exit.ts';
import type { Io } from '../../src/terminal/io.ts';
import { quietIo } from '../run-cli.ts';
import { Folder } from './folder.ts';
import { DAY, isEnrolled, uploadAt } from './history.ts';
import type { Assignment, Session, Term, Upload, Work } from './history.ts';
import { canvasId, loginOf, Site } from './site.ts';
import { countingUpload, deadlineOf, truthOf, type Case } from './truth.ts';

/** The grader has broken a promise. */
export class Fault extends Error {
  readonly kind: 'wrong grade' | 'undecided grade' | 'wrong import' | 'not imported' | 'needless stop';

  constructor(kind: Fault['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

/** What a teacher sees of a command. */
interface Seen {
  readonly hasStopped: boolean;
  readonly text: string;
}

/** A student with a settled grade, and the upload that it's for. */
interface Settled extends Case {
  readonly upload: Upload | undefined;
}

/** Plays one term. */
export class Teacher {
  readonly #term: Term;
  readonly #site: Site;
  readonly #folder: Folder;
  readonly #count: (event: string) => void;
  /** The work whose last settled grade had points. */
  readonly #hadPoints = new Set<Work>();
  /** The upload that each override was first graded with. */
  readonly #overridden = new Map<Work, Upload | undefined>();
  /** The upload that each student was last graded with. */
  readonly #graded = new Map<Work, Upload | undefined>();
  #now = 0;

  /** @param count is called with each event that shows what the terms cover. */
  constructor(term: Term, path: string, count: (event: string) => void) {
    this.#term = term;
    this.#site = new Site(term);
    this.#folder = new Folder(path, this.#site);
    this.#count = count;
  }

  /** Throws the term's first {@link Fault}. */
  async teach(): Promise<void> {
    const all = this.#term.assignments.flatMap((one) =>
      one.sessions.map((session) => [one, session] as const),
    );
    for (const [assignment, session] of all.toSorted(([, a], [, b]) => a.at - b.at)) {
      this.#now = session.at;
      vi.setSystemTime(session.at);
      let rows = await this.#downloadAndGrade(assignment, session);
      let settled = this.#checkGrades(assignment, rows);
      if (session.confirmsMissing && this.#confirmMissing(assignment, rows)) {
        this.#refuseStop(assignment, await this.#grade(assignment));
        rows = this.#rowsOf(assignment);
        settled = this.#checkGrades(assignment, rows);
      }
      for (const { holds } of rows) this.#count(holds?.[0] ? `held: ${holds[0].reason}` : 'settled');
      await this.#giveBack(assignment, settled);
    }
  }

  async #downloadAndGrade(assignment: Assignment, session: Session): Promise<readonly SubmissionResult[]> {
    const hasLeft = ({ student, override }: Work): boolean =>
      override !== undefined && student.leavesAt < session.at;
    this.#countFeatures('drawn', {
      'a regrade with new work only': session.downloads === 'work',
      'a regrade with new lists only': session.downloads === 'list',
      'a download that lacks a student': session.lacks !== undefined,
      'a profile in another zone': this.#site.profileZone !== this.#term.zone,
      'an override of a student who has left': assignment.works.some(hasLeft),
    });
    this.#download(assignment, session);
    let seen = await this.#grade(assignment);
    const isOrdinary = session.downloads === 'both' && session.lacks === undefined && !this.#site.hasMistake;
    if (seen.hasStopped && !isOrdinary) {
      this.#count('stop after a mistake');
      this.#site.mend();
      this.#download(assignment, { ...session, downloads: 'both', lacks: undefined });
      seen = await this.#grade(assignment);
    }
    if (seen.hasStopped && this.#fitsOtherAssignment(assignment)) {
      this.#count('stop for uploads that fit another assignment');
      this.#folder.vouchedFor.add(assignment);
      seen = await this.#grade(assignment);
    }
    if (seen.hasStopped && this.#hasMostlyNewCode(assignment)) {
      this.#count('stop for mostly new code');
      seen = await this.#grade(assignment, { confirmChanges: true });
    }
    this.#refuseStop(assignment, seen);
    return this.#rowsOf(assignment);
  }

  #download(assignment: Assignment, session: Session): void {
    if (session.downloads !== 'list') this.#folder.downloadWork(assignment, session);
    if (session.downloads !== 'work') this.#folder.downloadLists(assignment, session.at);
  }

  /** A platform's download lacks the students who have left, but their clones stay. */
  #casesInFolder(assignment: Assignment): Case[] {
    const term = this.#term;
    if (term.platform === 'Git') return assignment.works.map((work) => ({ term, assignment, work }));
    return this.#site.casesAt(assignment, this.#folder.workAt(assignment));
  }

  /** The guide asks for a confirmation if most uploads are another assignment's, or are nearer to its due date. */
  #fitsOtherAssignment(assignment: Assignment): boolean {
    const at = this.#folder.seenAt(assignment);
    const uploads = this.#casesInFolder(assignment).flatMap(
      (one) => countingUpload(one, at, this.#now) ?? [],
    );
    const own = assignment.works.flatMap((work) => work.uploads);
    const halfway = assignment.due.epochMilliseconds + 3.5 * DAY;
    return (
      uploads.filter((upload) => !own.includes(upload) || upload.at > halfway).length > uploads.length / 2
    );
  }

  /** The guide asks for a confirmation if most of the code is different. */
  #hasMostlyNewCode(assignment: Assignment): boolean {
    const at = this.#folder.workAt(assignment);
    const known = this.#casesInFolder(assignment).filter(({ work }) => this.#graded.get(work) !== undefined);
    const changed = known.filter((one) => countingUpload(one, at, this.#now) !== this.#graded.get(one.work));
    return changed.length > known.length / 2;
  }

  #grade(assignment: Assignment, more: { confirmChanges?: true } = {}): Promise<Seen> {
    const folder = this.#folder;
    folder.type(this.#now);
    const options = { config: folder.in('grading.yaml'), assignment: assignment.name, ...more };
    const out = folder.in('results', assignment.name);
    return run(() => withUsageErrors(() => grade(folder.in(folder.workOf(assignment)), { ...options, out })));
  }

  #rowsOf({ name }: Assignment): readonly SubmissionResult[] {
    return (JSON.parse(this.#folder.read(`results/${name}/results.json`)) as Results).submissions;
  }

  /** Copies the names of those who really have no work, and says if there were any. A newcomer gets more time. */
  #confirmMissing(assignment: Assignment, rows: readonly SubmissionResult[]): boolean {
    const folder = this.#folder;
    const before = folder.confirmed.size;
    for (const one of this.#site.casesAt(assignment, this.#now)) {
      const row = rows.find((other) => belongsTo(other, one.work));
      const isOverdue = deadlineOf(one, this.#now).epochMilliseconds < this.#now;
      const wasThere = isEnrolled(one.work.student, assignment.due.epochMilliseconds);
      const hasNoWork = countingUpload(one, this.#now, this.#now) === undefined;
      if (row?.holds?.[0]?.reason === 'missing' && isOverdue && wasThere && hasNoWork)
        folder.confirmed.set(one.work, row.students?.[0]?.id ?? row.name);
    }
    return folder.confirmed.size > before;
  }

  /** A grade may be held. A settled one must be the truth about the last upload that any file shows. */
  #checkGrades(assignment: Assignment, rows: readonly SubmissionResult[]): Settled[] {
    const settled: Settled[] = [];
    for (const work of assignment.works) {
      const one = { term: this.#term, assignment, work };
      const downloaded = countingUpload(one, this.#folder.workAt(assignment), this.#now);
      // The files never show what a student uploaded between the last download and leaving.
      const hasLeft = work.student.leavesAt <= this.#now;
      if (work.student.leavesAt > this.#folder.workAt(assignment) || this.#term.platform === 'Git')
        this.#graded.set(work, downloaded);
      const upload = hasLeft
        ? this.#graded.get(work)
        : countingUpload(one, this.#folder.seenAt(assignment), this.#now);
      if ((work.override?.at ?? Infinity) <= this.#now)
        this.#overridden.getOrInsert(work, this.#graded.get(work));
      for (const row of rows.filter((other) => other.status === 'graded' && belongsTo(other, work))) {
        this.#checkGrade({ ...one, upload }, row);
        settled.push({ ...one, upload });
      }
    }
    if (settled.length !== rows.filter(({ status }) => status === 'graded').length)
      throw new Fault('wrong grade', `${assignment.name} has a settled grade that isn't one student's.`);
    return settled;
  }

  #checkGrade(one: Settled, { points, late }: SubmissionResult): void {
    const { work, upload } = one;
    const { inResults } = truthOf(one, upload, this.#now);
    const open = this.#openDecision(one);
    if (open !== undefined)
      throw new Fault('undecided grade', `${this.#about(one)} has ${points}, but ${open}.`);
    if (points !== inResults)
      throw new Fault('wrong grade', `${this.#about(one)} has ${points}, not ${inResults}.`);
    if (points > 0) this.#hadPoints.add(work);
    else this.#hadPoints.delete(work);
    const { due } = one.assignment;
    this.#countFeatures('settled', {
      'a penalty': late !== undefined && late.factor < 1,
      'a second attempt': work.uploads.length > 1 && upload === work.uploads[1],
      'a confirmed 0': upload === undefined && points === 0,
      'an override': this.#overridden.has(work),
      'an extension': work.extension !== undefined,
      'a standing extension': work.student.standingDays > 0,
      'a later section': work.student.isInLaterSection,
      'a newcomer': work.student.joinsAt > 0,
      'a change of the clocks': late !== undefined && due.offset !== due.add({ days: late.days }).offset,
      [this.#term.platform]: true,
    });
  }

  #countFeatures(kind: string, features: Readonly<Record<string, boolean>>): void {
    for (const [feature, isThere] of Object.entries(features))
      if (isThere) this.#count(`${kind}: ${feature}`);
  }

  /** Says which decision the guide leaves to the teacher here. */
  #openDecision({ work, upload }: Settled): string | undefined {
    if (this.#overridden.has(work)) {
      const isForOtherWork = this.#overridden.get(work) !== this.#graded.get(work);
      return isForOtherWork ? 'the override was for other work' : undefined;
    }
    if (upload === undefined && !this.#folder.confirmed.has(work)) return 'nobody confirmed the missing work';
    if (upload?.quality === 'broken' && this.#hadPoints.has(work)) return 'a broken upload replaced points';
    return undefined;
  }

  /** Exports and imports. What arrives must be the truth, and each settled grade must arrive. */
  async #giveBack(assignment: Assignment, settled: readonly Settled[]): Promise<void> {
    const [folder, site, now] = [this.#folder, this.#site, this.#now];
    const { platform, deductedBy } = this.#term;
    const files = { from: folder.in('results', assignment.name), to: folder.in('exports', 'import.csv') };
    if (platform === 'Git' || platform === 'Gradescope') {
      this.#refuseStop(assignment, await run((io) => exportCommand(io, 'csv', files)));
      return this.#checkTable(settled);
    }
    // Canvas's own penalty looks like a person's correction, so the teacher names those students.
    const lowered = site
      .casesAt(assignment, now)
      .filter((one) => platform !== 'Moodle' && site.gradeOf(one, now) !== site.entryOf(one, now)?.points);
    const overwrite = lowered.map(({ work }) => canvasId(work.student));
    const roster = folder.in(folder.downloadGradebook(assignment, now));
    const format = platform === 'Moodle' ? 'moodle' : 'canvas';
    const seen = await run((io) => exportCommand(io, format, { ...files, roster, overwrite }));
    this.#refuseStop(assignment, seen);
    const imported = site.import(folder.read('exports/import.csv'), assignment, now);
    for (const one of site.casesAt(assignment, now)) {
      const own = settled.find(({ work }) => work === one.work);
      const isImported = imported.some(({ work }) => work === one.work);
      const isCurrent = own !== undefined && own.upload === uploadAt(one.work, now);
      // Only Moodle's gradebook shows that there is newer work.
      if (isImported && (own === undefined || (!isCurrent && platform === 'Moodle')))
        throw new Fault(
          'wrong import',
          `${this.#about(one)} was exported without a grade for the last upload.`,
        );
      if (!isCurrent) continue;
      const [shown, { inGradebook }] = [site.gradeOf(one, now), truthOf(one, own.upload, now)];
      if (isImported) this.#count(`imported: deducted by ${deductedBy}`);
      const isLate = (own.upload?.at ?? 0) > deadlineOf(one, now).epochMilliseconds;
      const filesAt = Math.min(folder.listAt(assignment), folder.workAt(assignment));
      const isUnlisted = platform === 'Moodle' && (own.upload?.at ?? 0) > filesAt;
      const mayBeLeftOut = (deductedBy === 'unsaid' && isLate) || isUnlisted || site.hasMistake;
      // An override settles the doubt about an extension that the platform lacks, so the platform's deadline counts.
      if (!site.hasExtensions && this.#overridden.has(one.work)) continue;
      if (shown === inGradebook || (!isImported && mayBeLeftOut)) continue;
      const message = `${this.#about(one)} has ${shown} in the gradebook, not ${inGradebook}.\n${seen.text}`;
      throw new Fault(isImported ? 'wrong import' : 'not imported', message);
    }
  }

  /** The export `csv` has the points of the settled grades, and no others. */
  #checkTable(settled: readonly Settled[]): void {
    const text = this.#folder.read('exports/import.csv');
    const rows = parse<Record<string, string>>(text, { columns: true, bom: true });
    const exported = rows.flatMap(({ points = '' }) => (points === '' ? [] : Number(points)));
    const truths = settled.map((one) => truthOf(one, one.upload, this.#now).inGradebook);
    if (exported.toSorted().join() !== truths.toSorted().join())
      throw new Fault('wrong import', `The settled grades are ${truths.join()}, but the export is\n${text}`);
  }

  #refuseStop({ name }: Assignment, { hasStopped, text }: Seen): void {
    if (hasStopped)
      throw new Fault('needless stop', `${name} at ${new Date(this.#now).toISOString()}: ${text}`);
  }

  #about({ assignment, work }: Case): string {
    return `${assignment.name} at ${new Date(this.#now).toISOString()}: ${work.student.name}`;
  }
}

function belongsTo({ name, students = [] }: SubmissionResult, { student }: Work): boolean {
  const names = [name, ...students.flatMap((one) => [one.id, one.name ?? ''])];
  return names.some((one) => one.toLowerCase().includes(loginOf(student)));
}

/** Takes the steps of `lockstep grade`, except for its table and the slow search for similar code. */
async function grade(path: string, options: GradeOptions): Promise<void> {
  const [paths, labs, folder] = [[path], await engine.discoverLabs(), new ResultsFolder(options.out)];
  const { list, grading } = await prepareGrading(paths, labs, folder, options);
  await gradeIntoFolder(engine, labs, list.submissions, grading, folder, { jobs: 1, paths });
}

async function run(command: (io: Io) => Promise<unknown>): Promise<Seen> {
  const { io, said } = quietIo();
  try {
    await command({ ...io, err: (text) => io.out(text) });
    return { hasStopped: false, text: said.join('\n') };
  } catch (error) {
    if (error instanceof UsageError) return { hasStopped: true, text: error.message };
    throw error;
  }
}
