/* What really happened in a term, and what each student deserves for it. This file knows nothing of the grader. */

export const ASSIGNMENTS = ['lab1', 'lab2'] as const;
export type Assignment = (typeof ASSIGNMENTS)[number];

/** Each test is worth 10 points. */
export const TESTS = {
  lab1: ['raft/A/initial-election', 'raft/A/re-election'],
  lab2: ['raft/B/basic-agree', 'raft/B/backup'],
} as const;
export const MAXIMUM = 20;
export const LAST_DAY = 3;
export const DAY_MS = 86_400_000;
const HOUR_MS = 3_600_000;

/** Both assignments are due at once, so that one clock serves them. */
export const DUE_MS = Date.parse('2026-10-10T12:00:00Z');

/** A time during that late day. Day 0 is punctual. */
export const timeOn = (day: number) => DUE_MS + day * DAY_MS - 5 * HOUR_MS;

export interface Work {
  readonly passes: readonly [boolean, boolean];
  readonly day: number;
}

/** A student who works alone, or a pair. */
export interface Team {
  readonly number: number;
  readonly members: readonly Student[];
  /** Oldest first. The last one counts. */
  readonly uploads: Readonly<Record<Assignment, Work[]>>;
  readonly extraDays: Readonly<Record<Assignment, number>>;
}

export interface Student {
  readonly id: string;
  readonly login: string;
  readonly first: string;
  readonly last: string;
}

/** The teacher's decisions about one assignment. */
export class Decisions {
  /** Percent for each late day. */
  penalty = 10;
  /** The second test's points go to everyone who has handed in. */
  isAwarded = false;
  /** The total that each upheld complaint was promised. */
  readonly upheld = new Map<Student, number>();
}

export class Term {
  readonly teams: readonly Team[];
  readonly decisions = { lab1: new Decisions(), lab2: new Decisions() };
  /** The late day that has just ended. */
  today: number;

  constructor(teams: readonly Team[], today: number) {
    this.teams = teams;
    this.today = today;
  }

  get students(): Student[] {
    return this.teams.flatMap(({ members }) => members);
  }

  teamOf(student: Student): Team {
    return this.teams.find(({ members }) => members.includes(student)) as Team;
  }

  hasNamesake(student: Student): boolean {
    return this.students.some(({ id, last }) => last === student.last && id !== student.id);
  }

  /** The work that a team had handed in by the end of a day. */
  workOf(team: Team, assignment: Assignment, day = this.today): Work | undefined {
    return team.uploads[assignment].findLast((work) => work.day <= day);
  }

  /** Lets a day pass, on which a team replaces its work if that can still earn points. */
  resubmit(team: Team, assignment: Assignment): void {
    const work = this.workOf(team, assignment);
    this.today += 1;
    if (work !== undefined && this.today - team.extraDays[assignment] <= LAST_DAY)
      team.uploads[assignment].push({ passes: [true, !work.passes[1]], day: this.today });
  }

  /** The points without an override. There are none while the student can still hand in on time. */
  earned(student: Student, assignment: Assignment, day: number): number | undefined {
    const team = this.teamOf(student);
    const [work, extraDays] = [this.workOf(team, assignment, day), team.extraDays[assignment]];
    if (work === undefined) return day < extraDays ? undefined : 0;
    const { penalty, isAwarded } = this.decisions[assignment];
    const lateDays = Math.max(0, work.day - extraDays);
    const points = (work.passes[0] ? 10 : 0) + (work.passes[1] || isAwarded ? 10 : 0);
    return lateDays > LAST_DAY ? 0 : (points * (100 - penalty * lateDays)) / 100;
  }

  /** True if the student lacks points at the end of a day, and can still earn them on time. */
  canEarnMore(student: Student, assignment: Assignment, day: number): boolean {
    const hasTime = day < this.teamOf(student).extraDays[assignment];
    return hasTime && this.earned(student, assignment, day) !== MAXIMUM;
  }

  /** An upheld complaint never leaves a student worse off than their classmates. */
  deserved(student: Student, assignment: Assignment, day: number): number | undefined {
    const earned = this.earned(student, assignment, day);
    const promised = this.decisions[assignment].upheld.get(student);
    return promised === undefined ? earned : Math.max(promised, earned ?? 0);
  }
}
