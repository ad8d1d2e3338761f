/* The teacher's actions around the students' repository, each with what must hold after it. */
import { COURSE_TERMS } from '@lockstep/test-harness/runner';
import { existsSync, rmSync } from 'node:fs';
import { listSync } from 'tar';
import { expect } from 'vitest';
import { makeCourse } from '../../src/commands/course/course.ts';
import { unmarked } from '../../src/commands/course/values.ts';
import { COURSE_STARTER } from '../../src/labs/starter.ts';
import { EXIT } from '../../src/terminal/exit.ts';
import type { Desk } from './desk.ts';
import type { Stop } from './interruption.ts';
import { dateOf, type Model } from './model.ts';
import { LABS, type Lab } from './world.ts';

/** The start of each line of a handout that states points or a date. */
export const LINES = ['| due |', '| A |', '| B |', '## Part A', '## Part B'] as const;
/** The files that a teacher may edit or delete. */
export const FILES = [
  'README.md',
  '.github/workflows/site.yml',
  ...LABS.flatMap((lab) => [handoutOf(lab), starterOf(lab)]),
];

const EDIT = /\(edit [a-z]+\)/g;

function handoutOf(lab: Lab): string {
  return `labs/${lab}/README.md`;
}

function starterOf(lab: Lab): string {
  return `work/${lab}/${lab}.ts`;
}

export class Publishing {
  readonly #desk: Desk;
  readonly #released: Model['released'];
  readonly #deleted = new Set<string>();
  /** The labs whose handouts have had a conflict, where the teacher's lines may have stayed. */
  readonly #conflicted = new Set<Lab>();
  #edits = 0;

  constructor(desk: Desk) {
    this.#desk = desk;
    this.#released = desk.model.released;
  }

  /** Creates the course with its first lab, or updates it. */
  async update(added: Lab | undefined, withSettings: boolean, stop: Stop | undefined): Promise<void> {
    const desk = this.#desk;
    const isNew = this.#released.size === 0;
    const lab = isNew ? 'one' : added;
    const edits = FILES.map((path) => this.#read(path)?.match(EDIT));
    const logged = this.#log;
    const options = {
      ...(!isNew && { update: true as const }),
      ...(lab && { labs: lab }),
      ...(withSettings && { config: desk.in('grading.yaml') }),
    };
    const { status, text } = await desk.run((io) => makeCourse(io, desk.in('course'), options), stop);
    if (status !== undefined) expect(status, text).toBe(EXIT.ok);
    expect(FILES.map((path) => this.#read(path)?.match(EDIT) ?? [])).toEqual(edits.map((some) => some ?? []));
    for (const one of LABS)
      if (this.#read(`${handoutOf(one)}.conflict`) !== undefined) this.#conflicted.add(one);
    if (status === undefined) {
      // A killed update counts once it's in the log. If the log is gone, repeating the command is harmless.
      if (this.#log === undefined) return this.update(added, withSettings, undefined);
      if (this.#log === logged) return;
    }
    if (lab !== undefined && !this.#released.has(lab)) {
      this.#released.set(lab, undefined);
      for (const path of [handoutOf(lab), starterOf(lab)]) this.#deleted.delete(path);
    }
    if (withSettings)
      for (const one of this.#released.keys()) this.#released.set(one, desk.model.toldOf(one));
    for (const path of this.#deleted)
      if (
        this.#read(path) !== undefined &&
        logged !== undefined &&
        (status === undefined || text.includes(path))
      )
        this.#deleted.delete(path);
    expect(
      [...this.#deleted].filter((path) => this.#read(path) !== undefined),
      text,
    ).toEqual([]);
    if (status !== undefined) this.#expectStudentsView(text);
  }

  /** Rewords a line of a handout, or adds one below it. */
  editHandout(lab: Lab, start: string, isAdded: boolean): void {
    const lines = this.#read(handoutOf(lab))?.split('\n') ?? [];
    const at = lines.findIndex((line) => line.startsWith(start));
    if (at === -1) return;
    if (isAdded) lines.splice(at + 1, 0, this.#mark());
    else lines[at] = `${start} ${this.#mark()}${lines[at]?.slice(start.length)}`;
    this.#desk.write(`course/${handoutOf(lab)}`, lines.join('\n'));
  }

  append(path: string): void {
    const text = this.#read(path);
    if (text !== undefined) this.#desk.write(`course/${path}`, `${text}// ${this.#mark()}\n`);
  }

  delete(path: string): void {
    if (this.#read(path) === undefined) return;
    rmSync(this.#desk.in('course', path));
    this.#deleted.add(path);
  }

  async removeLab(lab: Lab): Promise<void> {
    if (this.#released.size < 2 || this.#log !== undefined || !this.#released.delete(lab)) return;
    for (const top of ['labs', 'work']) rmSync(this.#desk.in('course', top, lab), { recursive: true });
    await this.update(undefined, false, undefined);
  }

  /** Keeps the teacher's side of each conflict, or takes ours. */
  resolve(takesOurs: boolean): void {
    for (const path of this.#log === undefined ? FILES : []) {
      const both = this.#read(`${path}.conflict`);
      if (both === undefined) continue;
      if (takesOurs && !this.#deleted.has(path))
        this.#desk.write(`course/${path}`, both.replace(/^<{7}[^]*?^={7}\n|^>{7}.*\n/gm, ''));
      rmSync(this.#desk.in('course', `${path}.conflict`));
    }
  }

  #expectStudentsView(text: string): void {
    const edition = this.#edition();
    const released = LABS.filter((lab) => this.#released.has(lab));
    expect(
      LABS.filter((lab) => edition.has(handoutOf(lab))),
      text,
    ).toEqual(released);
    for (const top of ['labs', 'work'])
      expect(LABS.filter((lab) => existsSync(this.#desk.in('course', top, lab)))).toEqual(released);
    for (const [lab, settings] of this.#released) {
      const [handout, starter] = [handoutOf(lab), starterOf(lab)].map((path) => {
        expect(this.#read(path) === undefined, path).toBe(this.#deleted.has(path));
        return this.#read(path);
      });
      expect(edition.get(`labs/${lab}/${COURSE_STARTER}`)?.match(EDIT) ?? []).toEqual(
        starter?.match(EDIT) ?? [],
      );
      const { points = 5, due, remedy } = settings ?? {};
      const terms = edition.get(`labs/${lab}/${COURSE_TERMS}`);
      const values = [
        due && dateOf(lab, due),
        `| ${points} |`,
        `| ${points} |`,
        `(${points} points)`,
        `(${points} points)`,
      ];
      expect(terms && JSON.parse(terms)).toEqual(
        due &&
          expect.objectContaining({
            due: `${dateOf(lab, due)} 12:00 (UTC)`,
            points: { [`${lab}/A/test`]: points, ...(remedy !== 'drop' && { [`${lab}/B/test`]: points }) },
          }),
      );
      for (const [i, start] of handout === undefined ? [] : LINES.entries()) {
        const line = handout?.split('\n').find((one) => one.startsWith(start)) ?? '';
        const isDropped = remedy === 'drop' && start.includes('B');
        if (!isDropped && !this.#conflicted.has(lab))
          expect(unmarked(line), handout).toContain(values[i] ?? '');
      }
      expect(text.includes(`${handoutOf(lab)}.conflict shows`)).toBe(
        this.#read(`${handoutOf(lab)}.conflict`) !== undefined,
      );
    }
  }

  /** The files that a student installs. */
  #edition(): Map<string, string> {
    const files = new Map<string, string>();
    const [tarball = ''] = /lockstep\/[^"]*\.tgz/.exec(this.#read('package.json') ?? '') ?? [];
    listSync({
      file: this.#desk.in('course', tarball),
      onEntry: (entry) =>
        void (entry.size > 0 && files.set(entry.path.replace('package/', ''), entry.text())),
    });
    return files;
  }

  get #log(): string | undefined {
    return this.#read('lockstep/unfinished-update.json');
  }

  #read(path: string): string | undefined {
    return this.#desk.read('course', path);
  }

  #mark(): string {
    return `(edit ${'x'.repeat(++this.#edits)})`;
  }
}
