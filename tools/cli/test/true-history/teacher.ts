/* Takes the teacher's steps through a term, with the real commands. */
import { gradeIntoFolder, ResultsFolder, type SubmissionResult } from '@lockstep/grader';
import { engine } from '@lockstep/runs';
import { vi } from 'vitest';
import { exportCommand, type ExportOptions } from '../../src/commands/results/export.ts';
import { prepareGrading } from '../../src/grading/prepare.ts';
import { withUsageErrors } from '../../src/grading/usage-errors.ts';
import { UsageError } from '../../src/terminal/exit.ts';
import { quietIo } from '../run-cli.ts';
import { Audit, belongsTo, Fault, type Events, type Settled } from './audit.ts';
import { Folder } from './folder.ts';
import {
  DAY,
  isAway,
  isEnrolled,
  isReopened,
  type Assignment,
  type Session,
  type Term,
  type Work,
} from './history.ts';
import { canvasId, Site } from './site.ts';
import { countingUpload, deadlineOf, type Case } from './truth.ts';

type Rows = readonly SubmissionResult[];

/** Plays one term. */
export class Teacher {
  readonly #term: Term;
  readonly #site: Site;
  readonly #folder: Folder;
  readonly #audit: Audit;
  readonly #events: Events;
  #now = 0;

  constructor(term: Term, path: string, events: Events) {
    this.#term = term;
    this.#site = new Site(term);
    this.#folder = new Folder(path, this.#site);
    this.#audit = new Audit(this.#site, this.#folder, events);
    this.#events = events;
  }

  /** Throws the term's first {@link Fault}. */
  async teach(): Promise<void> {
    const { assignments } = this.#term;
    const all = assignments.flatMap((one) => one.sessions.map((session) => [one, session] as const));
    for (const [assignment, session] of all.toSorted(([, a], [, b]) => a.at - b.at)) {
      this.#now = session.at;
      vi.setSystemTime(session.at);
      this.#noteSession(assignment, session);
      const stop = await orStop(this.#holdSession(assignment, session));
      if (stop instanceof UsageError)
        throw new Fault(
          'needless stop',
          `${assignment.name} at ${new Date(session.at).toISOString()}: ${stop.message}`,
        );
    }
  }

  #noteSession({ works }: Assignment, { at, downloads, lacks }: Session): void {
    const isOverriddenLeaver = ({ student, override }: Work): boolean =>
      override !== undefined && isAway(student, at);
    this.#events.add('drawn', {
      'a regrade with new work only': downloads === 'work',
      'a regrade with new lists only': downloads === 'list',
      'a download that lacks a student': lacks !== undefined,
      'a profile in another zone': this.#site.profileZone !== this.#term.zone,
      'an override of a student who has left': works.some(isOverriddenLeaver),
      'a reopened attempt': works.some((work) => isReopened(work, at)),
    });
  }

  async #holdSession(assignment: Assignment, session: Session): Promise<void> {
    let rows = await this.#downloadAndGrade(assignment, session);
    let settled = this.#audit.checkGrades(assignment, rows, this.#now);
    if (session.confirmsMissing && this.#confirmMissing(assignment, rows)) {
      rows = await this.#grade(assignment);
      settled = this.#audit.checkGrades(assignment, rows, this.#now);
    }
    if (session.putsBack) await this.#tryEarlierCode(assignment, rows);
    for (const { holds: [first] = [] } of rows)
      this.#events.all.push(first === undefined ? 'settled' : `held: ${first.reason}`);
    const stop = await orStop(this.#giveBack(assignment, settled));
    if (!(stop instanceof UsageError)) return;
    if (this.#site.profileZone === this.#term.zone) throw stop;
    this.#events.all.push('stop: a profile in another zone');
    this.#site.mend();
    await this.#holdSession(assignment, { ...session, downloads: 'both', lacks: undefined });
  }

  /** Follows the advice for an upload that earns nothing, and then restores the download. */
  async #tryEarlierCode(assignment: Assignment, rows: Rows): Promise<void> {
    for (const work of assignment.works) {
      const [upload, newer] = [this.#audit.hadPoints.get(work), this.#audit.graded.get(work)];
      const { holds = [] } = rows.find((row) => belongsTo(row, work)) ?? {};
      if (!upload || !newer || holds.every(({ reason }) => reason !== 'broken-upload')) continue;

      const restore = this.#folder.putBack(assignment, upload, newer);
      const regraded = await this.#grade(assignment, { confirmChanges: true });
      this.#audit.checkPutBack({ term: this.#term, assignment, work, upload }, regraded, this.#now);
      restore();
      await this.#grade(assignment, { confirmChanges: true });
    }
  }

  /** The teacher answers a stop only if the history shows a reason for it. */
  async #downloadAndGrade(assignment: Assignment, session: Session): Promise<Rows> {
    this.#download(assignment, session);
    let outcome = await orStop(this.#grade(assignment));
    const isOrdinary = session.downloads === 'both' && session.lacks === undefined && !this.#site.hasMistake;
    if (outcome instanceof UsageError && !isOrdinary) {
      this.#events.all.push('stop: a mistake');
      this.#site.mend();
      this.#download(assignment, { ...session, downloads: 'both', lacks: undefined });
      outcome = await orStop(this.#grade(assignment));
    }
    if (outcome instanceof UsageError && this.#fitsOtherAssignment(assignment)) {
      this.#events.all.push('stop: uploads that fit another assignment');
      this.#folder.vouchedFor.add(assignment);
      outcome = await orStop(this.#grade(assignment));
    }
    // Correcting the profile's zone moves the listed extensions, which may then seem shorter.
    const hasMovedTimes = this.#term.wrongZone !== undefined && !this.#site.hasMistake;
    if (outcome instanceof UsageError && (hasMovedTimes || this.#hasMostlyNewCode(assignment))) {
      this.#events.all.push('stop: changes to confirm');
      return this.#grade(assignment, { confirmChanges: true });
    }
    if (outcome instanceof UsageError) throw outcome;
    return outcome;
  }

  #download(assignment: Assignment, session: Session): void {
    if (session.downloads !== 'list') this.#folder.downloadWork(assignment, session);
    if (session.downloads !== 'work') this.#folder.downloadLists(assignment, session.at);
  }

  /** A platform's download lacks the students who have left, but their clones stay. */
  #casesInFolder(assignment: Assignment): Case[] {
    const term = this.#term;
    if (term.platform === 'Git') return assignment.works.map((work) => ({ term, assignment, work }));
    const at = this.#folder.workAt(assignment);
    return this.#site.casesAt(assignment, at).filter(({ work }) => !isReopened(work, at));
  }

  /** The guide asks for a confirmation if most uploads are another assignment's, or are nearer to its due date. */
  #fitsOtherAssignment(assignment: Assignment): boolean {
    const at = this.#folder.seenAt(assignment);
    const uploads = this.#casesInFolder(assignment).flatMap(
      (one) => countingUpload(one, at, this.#now) ?? [],
    );
    const own = assignment.works.flatMap((work) => work.uploads);
    const halfway = assignment.due.epochMilliseconds + 3.5 * DAY;
    const misfits = uploads.filter((upload) => !own.includes(upload) || upload.at > halfway);
    return misfits.length > uploads.length / 2;
  }

  /** The guide asks for a confirmation if most of the code is different. */
  #hasMostlyNewCode(assignment: Assignment): boolean {
    const [at, { graded }] = [this.#folder.workAt(assignment), this.#audit];
    const known = this.#casesInFolder(assignment).filter(({ work }) => graded.get(work) !== undefined);
    const changed = known.filter((one) => countingUpload(one, at, this.#now) !== graded.get(one.work));
    return changed.length > known.length / 2;
  }

  /** Takes the steps of `lockstep grade`, except for its table and the slow search for similar code. */
  #grade(assignment: Assignment, flags: { confirmChanges?: true } = {}): Promise<Rows> {
    const folder = this.#folder;
    folder.type(this.#now);
    const paths = [folder.in(folder.workOf(assignment))];
    const out = new ResultsFolder(folder.in('results', assignment.name));
    const options = {
      config: folder.in('grading.yaml'),
      assignment: assignment.name,
      out: out.path,
      ...flags,
    };
    return withUsageErrors(async () => {
      const labs = await engine.discoverLabs();
      const { list, grading } = await prepareGrading(paths, labs, out, options);
      const { results } = await gradeIntoFolder(engine, labs, list.submissions, grading, out, {
        jobs: 1,
        paths,
      });
      return results.submissions;
    });
  }

  /** Copies the names of those who really have no work, and says if there were any. A newcomer gets more time. */
  #confirmMissing(assignment: Assignment, rows: Rows): boolean {
    const { confirmed } = this.#folder;
    const before = confirmed.size;
    for (const one of this.#site.casesAt(assignment, this.#now)) {
      const row = rows.find((other) => belongsTo(other, one.work));
      const isOverdue = deadlineOf(one, this.#now).epochMilliseconds < this.#now;
      const wasThere = isEnrolled(one.work.student, assignment.due.epochMilliseconds);
      const hasNoWork = countingUpload(one, this.#now, this.#now) === undefined;
      if (row?.holds?.[0]?.reason === 'missing' && isOverdue && wasThere && hasNoWork)
        confirmed.set(one.work, row.students?.[0]?.id ?? row.name);
    }
    return confirmed.size > before;
  }

  /** Exports the grades, and imports them if the platform has a gradebook. */
  async #giveBack(assignment: Assignment, settled: readonly Settled[]): Promise<void> {
    const [site, now, { platform }] = [this.#site, this.#now, this.#term];
    if (platform === 'Git' || platform === 'Gradescope')
      return this.#audit.checkTable(await this.#export(assignment, 'csv'), settled, now);

    // Canvas's own penalty looks like a person's correction, so the teacher names those students.
    const isLowered = (one: Case): boolean => site.gradeOf(one, now) !== site.entryOf(one, now)?.points;
    const lowered = platform === 'Moodle' ? [] : site.casesAt(assignment, now).filter(isLowered);
    const text = await this.#export(assignment, platform === 'Moodle' ? 'moodle' : 'canvas', {
      roster: this.#folder.in(this.#folder.downloadGradebook(assignment, now)),
      overwrite: lowered.map(({ work }) => canvasId(work.student)),
    });
    this.#audit.checkImport(assignment, settled, site.import(text, assignment, now), now);
  }

  async #export({ name }: Assignment, format: string, more: Partial<ExportOptions> = {}): Promise<string> {
    const files = { from: this.#folder.in('results', name), to: this.#folder.in('exports/import.csv') };
    await exportCommand(quietIo().io, format, { ...more, ...files });
    return this.#folder.read('exports/import.csv');
  }
}

/** Returns a command's result, or the error with which it stopped. */
async function orStop<T>(command: Promise<T>): Promise<T | UsageError> {
  try {
    return await command;
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}
