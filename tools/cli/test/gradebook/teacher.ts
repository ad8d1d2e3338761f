/*
 * A teacher who reads only the advice of a hold or a stop, and follows it. The commands and their files are real, and
 * only the runs are scripted.
 */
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
  type Assignment,
  type Student,
  type Term,
} from './deserved.ts';
import { Desk, type Hold } from './desk.ts';
import { brightspaceId, PLATFORMS, type Column, type Platform, type PlatformName } from './platforms.ts';
import { SLIPS, type Slip } from './slips.ts';

const otherThan = (assignment: Assignment): Assignment => (assignment === 'lab1' ? 'lab2' : 'lab1');

export class Teacher {
  readonly term: Term;
  readonly desks: Readonly<Record<Assignment, Desk>>;
  /** How many settings, lists and files the teacher has edited to settle grades. */
  steps = 0;
  readonly #name: PlatformName;
  readonly #platform: Platform;
  readonly #maximum: number;
  readonly #folder = cli.makeFolder();
  /** Students whose id the teacher has added to their submission's name. */
  readonly #identified = new Set<Student>();
  #commands = 0;
  /** Whether the teacher has created a course. Without one, nothing records what students were told. */
  hasCourse = false;

  constructor(term: Term, platform: PlatformName, maximum: number) {
    this.term = term;
    this.#name = platform;
    this.#platform = PLATFORMS[platform];
    this.#maximum = maximum;
    this.desks = {
      lab1: new Desk(term, 'lab1', this.#platform),
      lab2: new Desk(term, 'lab2', this.#platform),
    };
    for (const assignment of ASSIGNMENTS) this.#download(assignment);
  }

  /** Tells the students the current terms. */
  async publish(): Promise<void> {
    for (const desk of Object.values(this.desks)) desk.correctSlip();
    const { status, err } = await this.#run(
      `course labs --config grading.yaml${this.hasCourse ? ' --update' : ''}`,
    );
    expect(status, err).toBe(0);
    this.hasCourse = true;
  }

  /** Downloads the submissions and grades them. Returns the held grades, or nothing if the grader stopped. */
  async grade(assignment: Assignment): Promise<Map<Student, Hold[]> | undefined> {
    const desk = this.desks[assignment];
    this.#download(assignment);
    const line = `grade in/${assignment} --config grading.yaml --jobs 1 --assignment ${assignment}`;
    let { status, err } = await this.#run(line);
    if (status === 2 && this.noticesSlip(assignment, err)) return this.grade(assignment);
    if (status === 2 && Object.keys(desk.submissions).every((path) => !path.endsWith('.ts')))
      return undefined;
    if (status === 2 && desk.hasChanged && err.includes('--confirm-changes'))
      ({ status, err } = await this.#run(`${line} --confirm-changes`));
    expect(status, err).not.toBe(2);
    desk.hasChanged = false;
    const held = this.#heldIn(assignment);
    for (const [student, holds] of desk.slip === undefined ? held : []) {
      // The right list looks like a resubmission if the last grading had the wrong one.
      const isAftermath = desk.hasSlipped && holds.every(({ reason }) => reason === 'outdated-download');
      expect(isAftermath || this.#isDoubtful(student, assignment), JSON.stringify([student, holds])).toBe(
        true,
      );
    }
    return held;
  }

  /** Makes a mistake, if some file could show it. */
  async slip(slip: Slip, assignment: Assignment, student: Student): Promise<void> {
    const { follows, platforms = [this.#name] } = SLIPS[slip];
    const [desk, other] = [this.desks[assignment], otherThan(assignment)];
    if (!platforms.includes(this.#name)) return;
    // One or two students may well hand in the same code again.
    const senders = this.term.teams.filter((team) => this.term.workOf(team, other) !== undefined);
    if (follows === 'other' && senders.length < 3) return;
    if (follows !== undefined) {
      const compared = follows === 'this' ? assignment : other;
      this.desks[compared].correctSlip();
      if ((await this.grade(compared)) === undefined) return;
    }
    desk.correctSlip();
    desk.slip = slip;
    desk.hasSlipped = true;
    if (slip === "last week's submissions") desk.submissions = this.desks[other].submissions;
    if (slip === 'a new list with the old submissions') this.resubmit(student, assignment);
    if (slip.startsWith('a time')) {
      desk.mistyped = student;
      desk.lookUpTime(student);
    }
  }

  /** Corrects the slip if the advice names its remedy. */
  noticesSlip(assignment: Assignment, advice: string): boolean {
    const desk = this.desks[assignment];
    const isNamed = desk.slip !== undefined && SLIPS[desk.slip].advice.test(advice.replace(/\s+/g, ' '));
    if (isNamed) desk.correctSlip();
    return isNamed;
  }

  resubmit(student: Student, assignment: Assignment): void {
    this.term.resubmit(this.term.teamOf(student), assignment);
    this.desks[assignment].hasChanged = true;
  }

  /** Takes the step that each held grade names. */
  settle(assignment: Assignment, held: ReadonlyMap<Student, readonly Hold[]>): void {
    const { term } = this;
    const desk = this.desks[assignment];
    const reasons = new Set([...held.values()].flat().map(({ reason }) => reason));
    reasons.delete('not-due');
    this.steps += reasons.size;
    if (
      this.noticesSlip(
        assignment,
        [...held.values()].flatMap((holds) => holds.map(({ advice }) => advice)).join(),
      )
    )
      return;
    for (const [student, holds] of held)
      for (const hold of holds) {
        const { reason } = hold;
        const advice = String(hold.advice);
        const override = desk.overrides.get(student);
        // The teacher knows whether the download is complete, and whether an extension is running.
        if (reason === 'missing' && hold.claims?.length === 0) {
          const hasWork = term.workOf(term.teamOf(student), assignment, desk.downloadedOn) !== undefined;
          if (!hasWork && term.earned(student, assignment, desk.downloadedOn) === 0)
            desk.accept(student, hold);
        } else if (advice.includes('column "handed in"')) desk.lookUpTime(student);
        else if (advice.includes('column "extension"')) desk.typedExtensions.add(student);
        else if (advice.includes('If both are current, accept')) desk.accept(student, hold);
        else if (reason === 'override-scope')
          for (const one of desk.overrides.values()) one.scope = 'student';
        else if (/unclear-owner|class-list/.test(reason)) this.#identified.add(student);
        else if (reason === 'outdated-override') {
          const earned = term.earned(student, assignment, desk.downloadedOn) ?? 0;
          if (earned >= (override?.points ?? 0)) desk.overrides.delete(student);
          else desk.accept(student, hold);
          desk.hasChanged = true;
        } else expect(reason, advice).toBe('not-due');
      }
  }

  /** Promises a student more than they have earned. */
  uphold(student: Student, assignment: Assignment, more: number, scope: string): void {
    const { term } = this;
    const desk = this.desks[assignment];
    const points = Math.min(MAXIMUM, (term.deserved(student, assignment, term.today) ?? 0) + more);
    term.decisions[assignment].upheld.set(student, points);
    desk.overrides.set(student, { points, scope });
    desk.accepted.delete(student);
    desk.hasChanged = true;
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
    const isQuiz = desk.slip === 'a quiz in place of the column';
    const column = { ...this.#column(assignment), ...(isQuiz && { isQuiz, maximum: 5, cells: new Map() }) };
    cli.writeFiles(this.#folder, { [book]: this.#platform.gradebook(column) });
    utimesSync(join(this.#folder, book), this.#commands, this.#commands);
    const flags = overwritten.map((one) => ` --overwrite ${this.#platform.idOf(one)}`).join('');
    const line = `results export ${this.#platform.format} --from results/${assignment} --roster ${book}`;
    const { status, err } = await this.#run(`${line} --to downloads/import.csv${flags}`);
    if (status !== 0) return err;
    for (const [student, points] of this.#exported()) {
      const context = `${student.login} in ${assignment}\n${err}`;
      expect(isQuiz, context).toBe(false);
      expect(points, context).toBeCloseTo(this.rightCell(student, assignment) ?? NaN);
      if (isImported) desk.cells.set(student, points);
    }
    return err;
  }

  /** What a person has typed stands. Any other cell has what the student deserves for the downloaded work. */
  rightCell(student: Student, assignment: Assignment): number | undefined {
    const desk = this.desks[assignment];
    if (desk.editedByHand.has(student)) return desk.cells.get(student);
    if (this.#hasOnlyWorkSoFar(student, assignment)) return undefined;
    // A gradebook with times shows the export what was handed in since the download.
    const day = this.#platform.showsTimes ? this.term.today : desk.downloadedOn;
    const points = this.term.deserved(student, assignment, day);
    return points === undefined ? undefined : (points * this.#maximum) / MAXIMUM;
  }

  clear(): void {
    rmSync(this.#folder, { recursive: true });
  }

  /** True if the grader's files show that the student could still earn more after the download. */
  #hasOnlyWorkSoFar(student: Student, assignment: Assignment): boolean {
    const { downloadedOn, overrides, typedExtensions } = this.desks[assignment];
    const { members } = this.term.teamOf(student);
    // Gradescope's files show an extension only once the student uses it.
    const isHidden =
      this.#name === 'gradescope' && downloadedOn >= 0 && !members.some((one) => typedExtensions.has(one));
    const hasOverride = members.some((one) => overrides.has(one));
    return !isHidden && !hasOverride && this.term.canEarnMore(student, assignment, downloadedOn);
  }

  /** True if the grader's files leave a student's points open, or the teacher's lists do. */
  #isDoubtful(student: Student, assignment: Assignment): boolean {
    const { term } = this;
    const team = term.teamOf(student);
    const work = term.workOf(team, assignment);
    const isLate = (work?.day ?? 0) > 0;
    const hasTypedTime = team.members.some((one) => this.desks[assignment].typedDays.has(one));
    const hasUnclearTime = hasTypedTime || (isLate && /canvas|gradescope|classroom50/.test(this.#name));
    const hasOverride = team.members.some((one) => this.desks[assignment].overrides.has(one));
    const senders = term.students.filter((one) => term.workOf(term.teamOf(one), assignment) !== undefined);
    // Brightspace's files have only names. If half of them fit no single student, the list may be another class's.
    const isListOdd = senders.filter((one) => term.hasNamesake(one)).length * 2 >= senders.length;
    const isAmbiguous = this.#name === 'brightspace' && (term.hasNamesake(student) || isListOdd);
    return (
      work === undefined ||
      hasUnclearTime ||
      hasOverride ||
      isAmbiguous ||
      term.canEarnMore(student, assignment, term.today)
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
      for (const student of owners) held.getOrInsert(student, []).push(...holds);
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

  #download(assignment: Assignment): void {
    const [platform, column] = [this.#platform, this.#column(assignment)];
    const [desk, folder] = [this.desks[assignment], join(this.#folder, 'in', assignment)];
    if (desk.slip?.endsWith('submissions') !== true) desk.submissions = platform.submissions(column);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    cli.writeFiles(folder, desk.submissions);
    for (const student of this.#identified)
      for (const name of readdirSync(folder).filter((one) => one.startsWith(brightspaceId(student))))
        renameSync(
          join(folder, name),
          join(folder, name.replace(student.last, `${student.last} (${student.login})`)),
        );
    const listed = desk.slip === "another assignment's list" ? this.#column(otherThan(assignment)) : column;
    cli.writeFiles(this.#folder, {
      [`${assignment}-list.csv`]: (platform.list ?? platform.gradebook)(listed),
      ...(platform.groups && { 'groups.csv': platform.groups(column) }),
    });
    desk.downloadedOn = this.term.today;
    desk.listExtensions();
  }

  /** Saves the teacher's files, and runs a command an hour after today's late day has ended. */
  #run(line: string) {
    const assignments = Object.fromEntries(ASSIGNMENTS.map((one) => [one, this.desks[one].settings]));
    const settings = {
      version: 'lockstep-grading/1',
      seeds: 1,
      late: { zone: 'UTC', lastDay: LAST_DAY, deductedBy: 'lockstep' },
      assignments,
    };
    const { lab1, lab2 } = this.desks;
    cli.writeFiles(this.#folder, { 'grading.yaml': JSON.stringify(settings), ...lab1.lists, ...lab2.lists });
    this.#commands += 1;
    vi.setSystemTime(DUE_MS + this.term.today * DAY_MS + 3_600_000 + this.#commands * 60_000);
    return cli.lockstep(line.split(' '), { cwd: this.#folder });
  }
}
