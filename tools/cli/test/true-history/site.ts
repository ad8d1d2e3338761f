/* The platform as the teacher has set it up: its deadlines, its gradebook, and what an import does there. */
import { parse } from 'csv-parse/sync';
import { isEnrolled, isReopened, MINUTE, uploadAt } from './history.ts';
import type { Assignment, Student, Term, Upload, Work } from './history.ts';
import { afterPenalty, deadlineOf, isGrantedOnPlatform, type Case } from './truth.ts';

/** Imported points, before any penalty of the platform. */
interface Entry {
  readonly points: number;
  readonly at: number;
}

/** A term's platform. */
export class Site {
  readonly term: Term;
  /** The zone in which Moodle writes the teacher's downloads. */
  profileZone: string;
  /** False while the teacher types the extensions that the platform would need. */
  hasExtensions: boolean;
  readonly #entries = new Map<Work, Entry>();

  constructor(term: Term) {
    this.term = term;
    this.profileZone = term.wrongZone ?? term.zone;
    this.hasExtensions = !term.typesInVain;
  }

  /** True if the teacher's set-up departs from the guide. */
  get hasMistake(): boolean {
    return this.profileZone !== this.term.zone || !this.hasExtensions;
  }

  /** Sets the platform up as the guide says. */
  mend(): void {
    this.profileZone = this.term.zone;
    this.hasExtensions = true;
  }

  /** Lists the students of the class at that time. */
  casesAt(assignment: Assignment, at: number): Case[] {
    const works = assignment.works.filter(({ student }) => isEnrolled(student, at));
    return works.map((work) => ({ term: this.term, assignment, work }));
  }

  /** True if the platform has a later deadline for this student than for the class. */
  isExtended(one: Case): boolean {
    const isLater = !deadlineOf(one, Infinity).equals(one.assignment.due);
    return isLater && this.hasExtensions && isGrantedOnPlatform(this.term, one.work);
  }

  /** The deadline by which the platform marks work as late. Only Canvas's has seconds. */
  deadlineOf(one: Case): Temporal.ZonedDateTime {
    const deadline = this.isExtended(one) ? deadlineOf(one, Infinity) : one.assignment.due;
    return this.term.platform.startsWith('Canvas') ? deadline : deadline.with({ second: 0 });
  }

  /** By how many ms the platform counts an upload as late. */
  lateBy(one: Case, upload: Upload | undefined): number {
    return Math.max(0, (upload?.at ?? 0) - this.deadlineOf(one).epochMilliseconds);
  }

  /** Returns a student's imported points. On Moodle, a new attempt has none yet. */
  entryOf({ work }: Case, now: number): Entry | undefined {
    const entry = this.#entries.get(work);
    const attemptAt = (isReopened(work, now) ? work.reopenedAt : uploadAt(work, now)?.at) ?? 0;
    return this.term.platform === 'Moodle' && attemptAt > (entry?.at ?? 0) ? undefined : entry;
  }

  /** Returns the points that a student sees. */
  gradeOf(one: Case, now: number): number | undefined {
    const points = this.entryOf(one, now)?.points;
    if (points === undefined || this.term.deductedBy === 'lockstep') return points;
    // If the platform deducts, Moodle's missing seconds are the course's own rule, and no fault of the grader.
    const deadline = this.isExtended(one) ? this.deadlineOf(one) : one.assignment.due;
    return afterPenalty(points, uploadAt(one.work, now), deadline, this.term);
  }

  /** Imports an export, and returns the students whose points it took. */
  import(text: string, assignment: Assignment, now: number): Case[] {
    const rows = parse<Record<string, string>>(text, { columns: true, bom: true });
    const taken: Case[] = [];
    for (const one of this.casesAt(assignment, now)) {
      const { student } = one.work;
      const row = rows.find(
        (cells) =>
          cells['ID'] === canvasId(student) || cells['Identifier'] === `Participant ${moodleId(one)}`,
      );
      if (row === undefined || this.#isOutdated(row, one, now)) continue;
      const points = Number(row['Grade'] ?? row[canvasColumn(assignment)]);
      this.#entries.set(one.work, { points, at: now });
      taken.push(one);
    }
    return taken;
  }

  /** Moodle skips a row that is older than its grade. It reads a time without a zone in the site's, here Tokyo. */
  #isOutdated(row: Record<string, string>, one: Case, now: number): boolean {
    const [text, entry] = [row['Last modified (grade)'], this.entryOf(one, now)];
    if (text === undefined || entry === undefined) return false;
    const hasZone = /(?:UTC|Z|[+-]\d\d:\d\d)$/.test(text);
    const rowAt = Date.parse(hasZone ? text : `${text} GMT+0900`) || 0;
    return entry.at > rowAt + MINUTE;
  }
}

export const loginOf = ({ name }: Student): string => name.toLowerCase();
export const emailOf = (student: Student): string => `${loginOf(student)}@example.edu`;
export const canvasId = ({ number }: Student): string => String(500 + number);
export const canvasColumn = ({ number }: Assignment): string => `Lab ${number} (${70 + number})`;

/** Moodle numbers the students anew for each assignment. */
export const moodleId = ({ assignment, work }: Case): number => 100 * assignment.number + work.student.number;
