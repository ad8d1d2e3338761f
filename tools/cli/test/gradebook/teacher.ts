/* A teacher who reads no notes. The commands and their files are real, and only the runs are scripted. */
import type { SubmissionResult } from '@lockstep/grader';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { cli } from '../teacher/quick-courses.ts';
import {
  ASSIGNMENTS,
  DAY_MS,
  DUE_MS,
  LAST_DAY,
  MAXIMUM,
  TESTS,
  timeOn,
  type Assignment,
  type Student,
  type Term,
} from './deserved.ts';
import {
  brightspaceId,
  csv,
  isoOf,
  PLATFORMS,
  type Column,
  type Platform,
  type PlatformName,
} from './platforms.ts';

type Hold = NonNullable<SubmissionResult['holds']>[number];

/** The teacher's files and the gradebook's column for one assignment. */
class Desk {
  readonly cells = new Map<Student, number>();
  readonly editedByHand = new Set<Student>();
  /** Times and extensions that the teacher has looked up because a grade was held. */
  readonly lookedUp = new Set<Student>();
  readonly overrides = new Map<Student, { points: number; scope: string }>();
  readonly accepted = new Set<Student>();
  /** The day of the last download of submissions. */
  downloadedOn = 0;
}

export class Teacher {
  readonly term: Term;
  readonly desks = { lab1: new Desk(), lab2: new Desk() };
  /** How many settings, lists and files the teacher has edited to settle grades. */
  steps = 0;
  /** The teacher works with a colleague's old settings, whose due date is wrong. */
  hasStaleSettings = false;
  readonly #name: PlatformName;
  readonly #platform: Platform;
  readonly #maximum: number;
  readonly #folder = cli.makeFolder();
  /** Students whose id the teacher has added to their submission's name. */
  readonly #identified = new Set<Student>();
  #commands = 0;
  #hasCourse = false;

  constructor(term: Term, platform: PlatformName, maximum: number) {
    this.term = term;
    this.#name = platform;
    this.#platform = PLATFORMS[platform];
    this.#maximum = maximum;
  }

  /** Tells the students the current terms. */
  async publish(): Promise<void> {
    this.hasStaleSettings = false;
    if (!this.#hasCourse) for (const assignment of ASSIGNMENTS) this.#download(assignment);
    const { status, err } = await this.#run(
      `course labs --config grading.yaml${this.#hasCourse ? ' --update' : ''}`,
    );
    expect(status, err).toBe(0);
    this.#hasCourse = true;
  }

  /** Downloads the submissions and grades them. Returns the held grades, or nothing if the grader stopped. */
  async grade(assignment: Assignment): Promise<Map<Student, Hold[]> | undefined> {
    this.#download(assignment);
    const { status, err } = await this.#run(
      `grade in/${assignment} --config grading.yaml --jobs 1 --assignment ${assignment}`,
    );
    const isEmpty = this.term.teams.every((team) => this.term.workOf(team, assignment) === undefined);
    if (status === 2 && (this.hasStaleSettings || isEmpty)) return undefined;
    expect(status, err).not.toBe(2);
    const held = this.#heldIn(assignment);
    for (const [student, holds] of held)
      expect(this.#isDoubtful(student, assignment), JSON.stringify([student, holds])).toBe(true);
    return held;
  }

  /** Takes the step that each held grade names. */
  settle(assignment: Assignment, held: ReadonlyMap<Student, readonly Hold[]>): void {
    const { term } = this;
    const desk = this.desks[assignment];
    const reasons = new Set([...held.values()].flat().map(({ reason }) => reason));
    reasons.delete('not-due');
    this.steps += reasons.size;
    for (const [student, holds] of held)
      for (const { reason, advice } of holds) {
        const override = desk.overrides.get(student);
        if (/column "(handed in|extension)"/.test(advice)) desk.lookedUp.add(student);
        else if (reason === 'override-scope')
          for (const one of desk.overrides.values()) one.scope = 'student';
        else if (/unclear-owner|class-list/.test(reason)) this.#identified.add(student);
        else if (reason === 'outdated-override') {
          const earned = term.earned(student, assignment, desk.downloadedOn) ?? 0;
          if (earned >= (override?.points ?? 0)) desk.overrides.delete(student);
          else desk.accepted.add(student);
        } else expect(reason, advice).toBe('not-due');
      }
  }

  /** True if the student has handed in, and the grader can tell which work is theirs. */
  knowsWorkOf(student: Student, assignment: Assignment): boolean {
    const { term } = this;
    const isUnmatched =
      this.#name === 'brightspace' && term.hasNamesake(student) && !this.#identified.has(student);
    return !isUnmatched && term.workOf(term.teamOf(student), assignment) !== undefined;
  }

  /** Promises a student more than they have earned. */
  uphold(student: Student, assignment: Assignment, more: number, scope: string): void {
    const { term } = this;
    const desk = this.desks[assignment];
    const points = Math.min(MAXIMUM, (term.deserved(student, assignment, term.today) ?? 0) + more);
    term.decisions[assignment].upheld.set(student, points);
    desk.overrides.set(student, { points, scope });
    desk.accepted.delete(student);
  }

  editByHand(student: Student, assignment: Assignment, points: number): void {
    this.desks[assignment].cells.set(student, points);
    this.desks[assignment].editedByHand.add(student);
  }

  /** Exports into a new download of the gradebook, and checks each cell that the file would write. */
  async export(
    assignment: Assignment,
    isImported: boolean,
    overwritten: readonly Student[] = [],
  ): Promise<string> {
    const desk = this.desks[assignment];
    const book = `downloads/Grades-${assignment}.csv`;
    cli.writeFiles(this.#folder, { [book]: this.#platform.gradebook(this.#column(assignment)) });
    utimesSync(join(this.#folder, book), this.#commands, this.#commands);
    const flags = overwritten.map((one) => ` --overwrite ${this.#idOf(one)}`).join('');
    const line = `results export ${this.#platform.format} --from results/${assignment} --roster ${book}`;
    const { status, err } = await this.#run(`${line} --to downloads/import.csv${flags}`);
    if (status !== 0) return err;
    for (const [student, points] of this.#exported()) {
      const context = `${student.login} in ${assignment}\n${err}`;
      expect(points, context).toBeCloseTo(this.rightCell(student, assignment) ?? NaN);
      if (isImported) desk.cells.set(student, points);
    }
    return err;
  }

  /** What a person has typed stands. Any other cell has what the student deserves for the downloaded work. */
  rightCell(student: Student, assignment: Assignment): number | undefined {
    const desk = this.desks[assignment];
    if (desk.editedByHand.has(student)) return desk.cells.get(student);
    const points = this.term.deserved(student, assignment, desk.downloadedOn);
    return points === undefined ? undefined : (points * this.#maximum) / MAXIMUM;
  }

  clear(): void {
    rmSync(this.#folder, { recursive: true });
  }

  /** True if the grader's files leave a student's points open, or the teacher's lists do. */
  #isDoubtful(student: Student, assignment: Assignment): boolean {
    const { term } = this;
    const team = term.teamOf(student);
    const work = term.workOf(team, assignment);
    const isLate = (work?.day ?? 0) > 0;
    const hasUnclearTime = isLate && /canvas|gradescope|classroom50/.test(this.#name);
    const hasOverride = team.members.some((one) => this.desks[assignment].overrides.has(one));
    const senders = term.students.filter((one) => term.workOf(term.teamOf(one), assignment) !== undefined);
    // Brightspace's files have only names. If half of them fit no single student, the list may be another class's.
    const isListOdd = senders.filter((one) => term.hasNamesake(one)).length * 2 >= senders.length;
    const isAmbiguous = this.#name === 'brightspace' && (term.hasNamesake(student) || isListOdd);
    return (
      hasUnclearTime ||
      hasOverride ||
      isAmbiguous ||
      term.earned(student, assignment, term.today) === undefined
    );
  }

  #heldIn(assignment: Assignment): Map<Student, Hold[]> {
    const text = readFileSync(join(this.#folder, 'results', assignment, 'results.json'), 'utf8');
    const rows = (JSON.parse(text).submissions as SubmissionResult[]).flatMap(
      (row): SubmissionResult[] => row.members ?? [row],
    );
    const held = new Map<Student, Hold[]>();
    for (const { status, students = [], name, holds = [] } of rows) {
      if (status !== 'not-graded') continue;
      const ids = [name, ...students.map(({ id }) => id)].join(' ');
      const owners = this.term.students.filter(({ id, login }) => ids.includes(id) || ids.includes(login));
      expect(owners, `${ids}: ${JSON.stringify(holds)}`).not.toEqual([]);
      for (const student of owners) held.set(student, [...(held.get(student) ?? []), ...holds]);
    }
    return held;
  }

  #exported(): [Student, number][] {
    const lines = readFileSync(join(this.#folder, 'downloads/import.csv'), 'utf8').trim().split(/\r?\n/);
    const [header = [], ...rows] = lines.map((line) =>
      line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/).map((cell) => cell.replaceAll('"', '')),
    );
    const column = header.findIndex((title) => /^(Lab \d|Grade$)/.test(title));
    return rows.flatMap((row): [Student, number][] => {
      const student = this.term.students.find(({ login }) => row.some((cell) => cell.includes(login)));
      // An empty cell would erase the points.
      return student === undefined ? [] : [[student, parseFloat(row[column] ?? '')]];
    });
  }

  #column(assignment: Assignment): Column {
    return { term: this.term, assignment, maximum: this.#maximum, cells: this.desks[assignment].cells };
  }

  #idOf(student: Student): string {
    if (this.#name === 'moodle') return `${student.login}@uni.edu`;
    return this.#name === 'gradescope' ? student.id : student.login;
  }

  #download(assignment: Assignment): void {
    const [platform, column] = [this.#platform, this.#column(assignment)];
    const folder = join(this.#folder, 'in', assignment);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    cli.writeFiles(folder, platform.submissions(column));
    for (const student of this.#identified)
      for (const name of readdirSync(folder).filter((one) => one.startsWith(brightspaceId(student))))
        renameSync(
          join(folder, name),
          join(folder, name.replace(student.last, `${student.last} (${student.login})`)),
        );
    cli.writeFiles(this.#folder, {
      [`${assignment}-list.csv`]: (platform.list ?? platform.gradebook)(column),
      ...(platform.groups && { 'groups.csv': platform.groups(column) }),
    });
    this.desks[assignment].downloadedOn = this.term.today;
  }

  #timesOf(assignment: Assignment): string {
    const { lookedUp, downloadedOn } = this.desks[assignment];
    const rows = this.term.students.flatMap((student) => {
      const team = this.term.teamOf(student);
      const [work, days] = [this.term.workOf(team, assignment, downloadedOn), team.extraDays[assignment]];
      const time = lookedUp.has(student) && work !== undefined ? isoOf(timeOn(work.day)) : '';
      const isListed = days > 0 && (lookedUp.has(student) || !this.#platform.showsExtension(work));
      return time !== '' || isListed ? [[this.#idOf(student), time, isListed ? days : '']] : [];
    });
    return csv([['id', 'handed in', 'extension'], ...rows]);
  }

  #settingsOf(assignment: Assignment): object {
    const { penalty, isAwarded } = this.term.decisions[assignment];
    const accepted = [...this.desks[assignment].accepted].map((one) => this.#idOf(one));
    return {
      lab: 'raft',
      tests: TESTS[assignment],
      points: Object.fromEntries(TESTS[assignment].map((test) => [test, MAXIMUM / 2])),
      due: isoOf(DUE_MS - (this.hasStaleSettings ? 3 * DAY_MS : 0)),
      late: { penaltyPerDay: penalty },
      roster: {
        file: [`${assignment}-list.csv`, `${assignment}-times.csv`],
        ...(this.#platform.groups && { groups: 'groups.csv' }),
      },
      overrides: `${assignment}-overrides.csv`,
      ...(isAwarded && { award: [TESTS[assignment][1]] }),
      ...(accepted.length > 0 && { accept: { 'outdated-override': accepted } }),
    };
  }

  /** Saves the teacher's files, and runs a command an hour after today's late day has ended. */
  #run(line: string) {
    const assignments = Object.fromEntries(ASSIGNMENTS.map((one) => [one, this.#settingsOf(one)]));
    const settings = {
      version: 'lockstep-grading/1',
      seeds: 1,
      late: { zone: 'UTC', lastDay: LAST_DAY },
      assignments,
    };
    const files: Record<string, string> = { 'grading.yaml': JSON.stringify(settings) };
    for (const assignment of ASSIGNMENTS) {
      const lines = [...this.desks[assignment].overrides].map(([one, { points, scope }]) => [
        this.#idOf(one),
        'total',
        points,
        'upheld',
        scope,
      ]);
      files[`${assignment}-overrides.csv`] = csv([
        ['student', 'test', 'points', 'reason', 'scope'],
        ...lines,
      ]);
      files[`${assignment}-times.csv`] = this.#timesOf(assignment);
    }
    cli.writeFiles(this.#folder, files);
    this.#commands += 1;
    vi.setSystemTime(DUE_MS + this.term.today * DAY_MS + 3_600_000 + this.#commands * 60_000);
    return cli.lockstep(line.split(' '), { cwd: this.#folder });
  }
}
