/* The teacher's actions around grades, each with what must hold after it. */
import type { Results } from '@lockstep/grader';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { grade } from '../../src/commands/grade/grade.ts';
import { answer } from '../../src/commands/results/answer.ts';
import { exportCommand } from '../../src/commands/results/export.ts';
import { oral } from '../../src/commands/results/oral.ts';
import { EXIT } from '../../src/terminal/exit.ts';
import type { Desk, Seen } from './desk.ts';
import type { Stop } from './interruption.ts';
import { givenBy, maximumOf, type Facts, type Grade } from './model.ts';
import { LABS, STUDENTS, type Lab, type Student } from './world.ts';

export class Grading {
  readonly #desk: Desk;
  /** The facts that each unlisted folder was last graded with. */
  readonly #tried = new Map<Lab, Map<Student, Facts>>();
  /** The labs whose last grading was killed, so that another must finish it. */
  readonly #unfinished = new Set<Lab>();
  #wasStopped = false;

  constructor(desk: Desk) {
    this.#desk = desk;
  }

  /** Grades an assignment into its own folder. */
  async grade(lab: Lab, only: Student | undefined, stop: Stop | undefined): Promise<void> {
    const { model } = this.#desk;
    const out = `results/${lab}`;
    const [before, then] = [this.#desk.read(out, 'results.json'), model.graded.get(lab)];
    const student = then === undefined ? undefined : only;
    const seen = await this.#run(lab, { out, ...(student && { student: [student] }) }, stop);
    const after = this.#desk.read(out, 'results.json');
    if (seen.status === undefined) this.#unfinished.add(lab);
    if (seen.status === EXIT.ok) this.#unfinished.delete(lab);
    const rulesOf = ({ due, points, penalty, ceiling, remedy }: Facts): string =>
      [due, points, penalty, ceiling, remedy].join();
    const isMixed = student && rulesOf(then?.get(student) as Facts) !== rulesOf(model.factsOf(lab, student));
    if (!this.#canGrade(lab) || this.#hasDoubt(lab) || isMixed === true || this.#shiftsOverride(lab, then)) {
      expect([seen.status ?? EXIT.usage, after], seen.text).toEqual([EXIT.usage, before]);
      return;
    }
    expect(seen.status, seen.text).not.toBe(EXIT.usage);
    if (stop === undefined)
      expect([EXIT.ok, ...(student ? [EXIT.fault] : [])], seen.text).toContain(seen.status);
    if (after === undefined) {
      if (before !== undefined) expect(this.#desk.read(out, 'earlier/1/results.json')).toBeDefined();
      model.graded.delete(lab);
      return;
    }

    if (after === before && stop !== undefined && !this.#hasFinished(seen, out)) return;
    const rows = this.#resultsIn(out)?.submissions ?? [];
    const facts = new Map(then);
    for (const name of student === undefined ? STUDENTS : [student]) {
      const hasRun = rows.find((row) => row.name === name)?.labs[0]?.status === 'graded';
      expect(hasRun || stop !== undefined).toBe(true);
      const own = { ...model.factsOf(lab, name), ...(!hasRun && { share: 0, hasRun }) };
      facts.set(name, own);
      expect(this.#gradeIn(out, name), `${name} in ${lab}`).toEqual(model.gradeOf(lab, name, own));
    }
    model.graded.set(lab, facts);
    for (const { name, status, holds } of rows.filter((row) => student === undefined || row.name === student))
      if (!this.#mayBeHeld(lab, name as Student)) expect(status, JSON.stringify(holds)).toBe('graded');
    if (seen.status !== undefined) this.#expectOutdatedNamed(seen);
  }

  /** Grades an assignment into a folder that the settings don't list. */
  async tryOut(lab: Lab): Promise<void> {
    const { model } = this.#desk;
    const { status, text } = await this.#run(lab, { out: `try-${lab}` });
    const isRecognized = model.hasAssignments || model.graded.has(lab);
    if (
      !isRecognized ||
      !this.#canGrade(lab) ||
      this.#hasDoubt(lab, this.#tried.has(lab)) ||
      this.#shiftsOverride(lab, this.#tried.get(lab))
    )
      return expect(status, text).toBe(EXIT.usage);
    this.#tried.set(lab, new Map(STUDENTS.map((name) => [name, model.factsOf(lab, name)])));
    for (const name of STUDENTS)
      expect(this.#gradeIn(`try-${lab}`, name), text).toEqual(
        model.gradeOf(lab, name, model.factsOf(lab, name)),
      );
  }

  async dryRun(lab: Lab): Promise<void> {
    const before = LABS.map((one) => this.#desk.read('results', one, 'results.json'));
    const { status, text } = await this.#run(lab, { out: '.lockstep/grade', dryRun: true });
    if (this.#canGrade(lab) && !this.#hasDoubt(lab, false))
      expect([status, STUDENTS.filter((name) => text.includes(name))], text).toEqual([EXIT.ok, STUDENTS]);
    expect(LABS.map((one) => this.#desk.read('results', one, 'results.json'))).toEqual(before);
  }

  /** An export has the right points, or there is none. */
  async export(lab: Lab, stop: Stop | undefined): Promise<void> {
    const desk = this.#desk;
    const [file, results] = [`${lab}.csv`, this.#resultsIn(`results/${lab}`)];
    const before = desk.read(file);
    this.#writeLists(lab);
    const options = { from: desk.in('results', lab), to: desk.in(file) };
    const { status, text } = await desk.run((io) => exportCommand(io, 'csv', options), stop);
    if (status === undefined) expect([before, undefined]).toContain(desk.read(file));
    else if (status !== EXIT.ok) expect(desk.read(file)).toBeUndefined();
    if (results === undefined || status === undefined || !this.#canGrade(lab)) return;
    const right = STUDENTS.map((name) =>
      this.#rightGrade(lab, name, this.#allowanceIn(`results/${lab}`, name)),
    );
    const isRight = STUDENTS.every((name, i) =>
      isDeepStrictEqual(this.#gradeIn(`results/${lab}`, name), right[i]),
    );
    const isSettled = LABS.slice(0, LABS.indexOf(lab) + 1).every((one) => this.#isFresh(one));
    if (isRight && isSettled && !this.#unfinished.has(lab) && !this.#hasDoubt(lab))
      expect(status, text).toBe(EXIT.ok);
    if (!isRight) expect(status, text).toBe(EXIT.usage);
    if (status !== EXIT.ok) return;
    for (const [i, name] of STUDENTS.entries())
      if (results.submissions[i]?.status === 'graded')
        expect(right[i]?.points, name).toBe(
          desk.model.gradeOf(lab, name, desk.model.factsOf(lab, name)).points,
        );
    const lines = desk.read(file)?.trim().split('\n').slice(1) ?? [];
    expect(lines.map((line) => line.split(',')).map((cells) => [cells[4], cells.at(-1)])).toEqual(
      right.map(({ points, left }, i) => [
        results.submissions[i]?.status === 'graded' ? `${points}` : '',
        `${left}`,
      ]),
    );
  }

  /** The teacher's copy has the answer to every sheet that a student may have. */
  async oral(lab: Lab, student: Student | undefined, runs: number, stop: Stop | undefined): Promise<void> {
    const desk = this.#desk;
    if (!desk.model.graded.has(lab)) return;
    const sheetOf = (name: Student): string | undefined =>
      desk.read('results', lab, `oral/sheets/${name}.html`);
    const options = { from: desk.in('results', lab), runs, jobs: 1, ...(student && { student: [student] }) };
    const { status } = await desk.run((io) => oral(io, options), stop);
    const sections = desk.read('results', lab, 'oral/report.html')?.split('<h2>') ?? [];
    for (const name of STUDENTS) {
      const [question] = /without line \d+\./.exec(sheetOf(name) ?? '') ?? [];
      if (question !== undefined)
        expect(sections.find((one) => one.includes(`failures/${name}/`)) ?? '').toContain(question);
    }
    if (
      status === EXIT.ok &&
      (student ?? 'ann') === 'ann' &&
      desk.model.graded.get(lab)?.get('ann')?.share === 1
    )
      expect(sheetOf('ann')).toContain(`without line ${runs}.`);
  }

  /** Exactly the students with a failing run get an answer, and it changes no grade. */
  async answer(lab: Lab, student: Student): Promise<void> {
    const desk = this.#desk;
    const { share = 1, remedy, hasRun = true } = desk.model.graded.get(lab)?.get(student) ?? {};
    const before = desk.read('results', lab, 'results.json');
    const { status, text } = await desk.run((io) =>
      answer(io, [], { from: desk.in('results', lab), student: student.toUpperCase() }),
    );
    expect(desk.read('results', lab, 'results.json')).toBe(before);
    if (!hasRun || share === 1 || (share === 0.5 && remedy === 'drop')) expect(status, text).toBe(EXIT.usage);
    // A killed grading may have removed the failure's file.
    else if (this.#wasStopped && status === EXIT.usage) expect(text).toContain('add the submissions');
    else expect(text).toContain(`replay ${lab}/${share === 0 ? 'A' : 'B'}/test --seed `);
  }

  /** True if an override without a maximum was applied when the lab was worth something else. */
  #shiftsOverride(lab: Lab, graded: ReadonlyMap<Student, Facts> = new Map()): boolean {
    return [...graded].some(([name, then]) => {
      const now = this.#desk.model.factsOf(lab, name);
      const { of, points, outOf } = now.override ?? {};
      const isSame = of !== undefined && of === then.override?.of && points === givenBy(then);
      return isSame && points !== 0 && outOf === undefined && maximumOf(then) !== maximumOf(now);
    });
  }

  #run(lab: Lab, options: { out: string; student?: string[]; dryRun?: true }, stop?: Stop): Promise<Seen> {
    const desk = this.#desk;
    this.#wasStopped ||= stop !== undefined;
    this.#writeLists(lab);
    const graded = options.out.startsWith('try') ? this.#tried : desk.model.graded;
    const hasChanged =
      graded.has(lab) && (!this.#isFresh(lab, graded) || this.#hasOtherAllowance(options.out));
    const all = {
      ...options,
      // This teacher means every change.
      ...(hasChanged && { confirmChanges: true as const }),
      ...(desk.model.hasAssignments ? { assignment: lab } : { lab: [lab] }),
      jobs: 1,
      config: desk.in('grading.yaml'),
      out: desk.in(options.out),
    };
    return desk.run((io) => grade(io, [desk.in('class')], all), stop);
  }

  #writeLists(current: Lab): void {
    const desk = this.#desk;
    for (const lab of desk.model.hasAssignments ? LABS : [current]) {
      const { roster, overrides } = desk.model.listsOf(lab);
      desk.write(roster.file, desk.model.rosterOf(lab));
      desk.write(overrides, desk.model.overridesOf(lab));
    }
  }

  /** The teacher here doesn't keep the course up to date, so it may have other terms than the settings. */
  #hasDoubt(lab: Lab, wasGraded = this.#desk.model.graded.has(lab)): boolean {
    const { model } = this.#desk;
    const hasRecord = this.#desk.read('grading.lock.json') !== undefined;
    // A lab that the course lacks keeps the tests of its folder's last grading.
    const isTold = model.released.has(lab)
      ? isDeepStrictEqual(model.released.get(lab), model.toldOf(lab))
      : wasGraded;
    const isCourseOutdated = hasRecord && !isTold;
    return isCourseOutdated || model.hasDoubtfulTotal(lab) || model.followsOutdatedLateness(lab);
  }

  /** Only an override or an interruption holds a grade here. It also holds late work in the labs after it. */
  #mayBeHeld(lab: Lab, name: Student): boolean {
    return LABS.slice(0, LABS.indexOf(lab) + 1).some((one) => {
      const { override, hasRun } = this.#desk.model.graded.get(one)?.get(name) ?? {};
      return override !== undefined || hasRun === false;
    });
  }

  /** True if nothing has changed since the lab was graded. */
  #isFresh(lab: Lab, graded = this.#desk.model.graded): boolean {
    const { model } = this.#desk;
    return STUDENTS.every((name) => isDeepStrictEqual(graded.get(lab)?.get(name), model.factsOf(lab, name)));
  }

  /** True if a student's late days for the term differ from those that a folder was graded with. */
  #hasOtherAllowance(out: string): boolean {
    const { days, extra } = this.#desk.model;
    return STUDENTS.some((name) => this.#allowanceIn(out, name) !== days + (extra.get(name) ?? 0));
  }

  #allowanceIn(out: string, name: Student): number {
    const { days = 0, extra = [] } = this.#resultsIn(out)?.termLateDays ?? {};
    return days + (extra.find(({ id }) => id === name)?.days ?? 0);
  }

  #hasFinished({ status, text }: Seen, out: string): boolean {
    return (
      status !== undefined &&
      !text.includes('earlier results are unchanged') &&
      this.#resultsIn(out) !== undefined
    );
  }

  #canGrade(lab: Lab): boolean {
    return LABS.slice(0, LABS.indexOf(lab)).every((earlier) => this.#desk.model.graded.has(earlier));
  }

  #expectOutdatedNamed({ text }: Seen): void {
    for (const lab of LABS.filter((one) => this.#desk.model.graded.has(one) && this.#canGrade(one))) {
      const isRight = (name: Student): boolean =>
        JSON.stringify(this.#gradeIn(`results/${lab}`, name)) === JSON.stringify(this.#rightGrade(lab, name));
      expect(text.includes(`results/${lab} are out of date`), `${lab}\n${text}`).toBe(
        !STUDENTS.every(isRight),
      );
    }
  }

  #rightGrade(lab: Lab, name: Student, allowance?: number): Grade {
    const { model } = this.#desk;
    return model.gradeOf(lab, name, model.graded.get(lab)?.get(name) as Facts, allowance);
  }

  #resultsIn(out: string): Results | undefined {
    const text = this.#desk.read(out, 'results.json');
    return text === undefined ? undefined : (JSON.parse(text) as Results);
  }

  #gradeIn(out: string, name: Student): Grade {
    const row = this.#resultsIn(out)?.submissions.find((one) => one.name === name);
    return {
      points: row?.points ?? NaN,
      used: row?.late?.termDays ?? 0,
      left: row?.termLateDays?.left[name] ?? NaN,
    };
  }
}
