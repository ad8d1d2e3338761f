/* What the teacher has written down about one assignment, and the lists and settings that follow from it. */
import type { SubmissionResult } from '@lockstep/grader';
import {
  DAY_MS,
  DUE_MS,
  MAXIMUM,
  TESTS,
  timeOn,
  type Assignment,
  type Student,
  type Term,
} from './deserved.ts';
import { csv, isoOf, type Files, type Platform } from './platforms.ts';
import type { Slip } from './slips.ts';

export type Hold = NonNullable<SubmissionResult['holds']>[number];

const YEAR_MS = 365 * DAY_MS;

const DUE_ERRORS_MS: Partial<Record<Slip, number>> = {
  "a colleague's old settings": -3 * DAY_MS,
  'a due date in the last year': -YEAR_MS,
  'a due date in the next year': YEAR_MS,
};
const TIME_ERRORS_MS: Partial<Record<Slip, number>> = {
  'a time in the last year': -YEAR_MS,
  'a time in the next year': YEAR_MS,
};

export class Desk {
  /** The gradebook's column. */
  readonly cells = new Map<Student, number>();
  readonly editedByHand = new Set<Student>();
  /** The late days that the teacher has looked up. A resubmission doesn't change them. */
  readonly typedDays = new Map<Student, number>();
  /** Students whose extension, if they have one, the teacher has listed. */
  readonly typedExtensions = new Set<Student>();
  readonly overrides = new Map<Student, { points: number; scope: string }>();
  /** The held grades whose points the teacher has accepted. */
  readonly accepted = new Map<Student, Hold[]>();
  submissions: Files = {};
  /** The day of the last download. */
  downloadedOn = 0;
  slip: Slip | undefined;
  hasSlipped = false;
  /** The student whose time a slip is about. */
  mistyped: Student | undefined;
  /** True if the teacher has changed something on purpose since the last grading that may cost points. */
  hasChanged = false;
  readonly #term: Term;
  readonly #assignment: Assignment;
  readonly #platform: Platform;

  constructor(term: Term, assignment: Assignment, platform: Platform) {
    this.#term = term;
    this.#assignment = assignment;
    this.#platform = platform;
  }

  /** Lists the extensions that the platform's files don't show. */
  listExtensions(): void {
    for (const student of this.#term.students) {
      const work = this.#term.workOf(this.#term.teamOf(student), this.#assignment);
      if (!this.#platform.showsExtension(work)) this.typedExtensions.add(student);
    }
  }

  /** Types the time of a student's current work into the list. */
  lookUpTime(student: Student): void {
    const work = this.#term.workOf(this.#term.teamOf(student), this.#assignment, this.downloadedOn);
    if (work !== undefined) this.typedDays.set(student, work.day);
  }

  accept(student: Student, hold: Hold): void {
    const others = this.accepted.get(student)?.filter(({ reason }) => reason !== hold.reason) ?? [];
    this.accepted.set(student, [...others, hold]);
  }

  correctSlip(): void {
    this.hasChanged ||= this.slip !== undefined;
    this.slip = undefined;
  }

  get settings(): object {
    const assignment = this.#assignment;
    const { penalty, isAwarded } = this.#term.decisions[assignment];
    const accept: Record<string, string[]> = {};
    for (const [student, holds] of this.accepted)
      for (const { reason, mark } of holds)
        (accept[reason] ??= []).push(this.#platform.idOf(student) + (mark === undefined ? '' : `/${mark}`));
    return {
      lab: 'raft',
      tests: TESTS[assignment],
      points: Object.fromEntries(TESTS[assignment].map((test) => [test, MAXIMUM / 2])),
      due: isoOf(DUE_MS + this.#errorIn(DUE_ERRORS_MS)),
      late: { penaltyPerDay: penalty },
      roster: {
        file: [`${assignment}-list.csv`, `${assignment}-times.csv`],
        ...(this.#platform.groups && { groups: 'groups.csv' }),
      },
      overrides: `${assignment}-overrides.csv`,
      ...(isAwarded && { award: [TESTS[assignment][1]] }),
      ...(this.accepted.size > 0 && { accept }),
    };
  }

  get lists(): Files {
    const overrides = this.slip === "a colleague's empty list of overrides" ? [] : [...this.overrides];
    const lines = overrides.map(([one, { points, scope }]) => [
      this.#platform.idOf(one),
      'total',
      points,
      'upheld',
      scope,
    ]);
    return {
      [`${this.#assignment}-overrides.csv`]: csv([
        ['student', 'test', 'points', 'reason', 'scope'],
        ...lines,
      ]),
      [`${this.#assignment}-times.csv`]: this.#times(),
    };
  }

  #times(): string {
    const rows = this.#term.students.flatMap((student) => {
      const team = this.#term.teamOf(student);
      const [day, extraDays] = [this.typedDays.get(student), team.extraDays[this.#assignment]];
      const errorMs = student === this.mistyped ? this.#errorIn(TIME_ERRORS_MS) : 0;
      const time = day === undefined ? '' : isoOf(timeOn(day) + errorMs);
      const extension = extraDays > 0 && this.typedExtensions.has(student) ? extraDays : '';
      return time === '' && extension === '' ? [] : [[this.#platform.idOf(student), time, extension]];
    });
    return csv([['id', 'handed in', 'extension'], ...rows]);
  }

  #errorIn(errorsMs: Partial<Record<Slip, number>>): number {
    return (this.slip && errorsMs[this.slip]) ?? 0;
  }
}
