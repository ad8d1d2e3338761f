/* A teacher at the command line, with a class of two whose builds and runs are scripted. */
import { createHash } from 'node:crypto';
import fs, { globSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import type { Outcome } from '../run-cli.ts';
import { cli, term } from '../teacher/quick-courses.ts';
import { CLASS, GRADE, type Script, type Step } from './steps.ts';

// `quick-courses.ts` has reset the modules, and we need the copies that its command line uses.
const { GradingError, NothingToGrade, readResults } = await import('@lockstep/grader');
const { engine, testsOf } = await import('@lockstep/runs');
const { makeRow } = await import('../../../grader/test/helpers.ts');
const { UsageError } = await import('../../src/terminal/exit.ts');
const BASELINE = '../../src/grading/baseline.ts';
const baseline = await import('../../src/grading/baseline.ts');

/** The errors that stop a command. */
export const STOPS = [GradingError, NothingToGrade, UsageError];

const reached = term.labs.flatMap(testsOf).flatMap(({ situations }) => Object.keys(situations));

/** Works in a folder of its own, which lasts for one test. */
export class Teacher {
  readonly folder = cli.makeFolder(CLASS);
  /** The command that the teacher wants to get through. */
  command = GRADE;
  flags = '';
  env: Record<string, string> = {};
  labs = term.labs;
  script: Script = () => undefined;
  /** The teacher presses Ctrl-C when the output has this text. */
  interruptsAt: string | undefined;
  /** The messages of all stops and holds so far. */
  readonly messages: string[] = [];

  constructor() {
    vi.spyOn(engine, 'discoverLabs').mockImplementation(async () => this.labs);
    vi.spyOn(engine, 'buildSources').mockImplementation(async ({ name, files }) => {
      const hash = createHash('sha256').update(JSON.stringify([...files]));
      return { ok: true, bundle: { name, hash: hash.digest('hex'), js: '', map: '' } };
    });
    vi.spyOn(engine, 'runJob').mockImplementation(async ({ implementation, runs }, onRow) => {
      const rows = runs.map((run) =>
        makeRow(run.test, run.seed, this.script(run, implementation.name) ?? { reached }),
      );
      rows.forEach(onRow);
      return { rows, defects: [] };
    });
    vi.spyOn(engine, 'runIdentity').mockResolvedValue('scripted');
    // Waiting for the disk would take a fifth of the time.
    vi.spyOn(fs, 'fsyncSync').mockReturnValue();
    syncBuiltinESMExports();
    onTestFinished(() => {
      vi.restoreAllMocks();
      syncBuiltinESMExports();
      vi.unstubAllGlobals();
      vi.useRealTimers();
      rmSync(this.folder, { recursive: true });
    });
  }

  in(path: string): string {
    return join(this.folder, path);
  }

  read(path: string): string {
    return readFileSync(this.in(path), 'utf8');
  }

  write(files: Readonly<Record<string, string>>): void {
    cli.writeFiles(this.folder, files);
  }

  /** Reads the folders under `similarity`, which the other tests skip to save time. */
  async compareCode(): Promise<void> {
    const { baselineOf } = await vi.importActual<typeof baseline>(BASELINE);
    vi.spyOn(baseline, 'baselineOf').mockImplementation(async (...given) => {
      await baselineOf(...given);
      return { known: [], given: [] };
    });
  }

  async does(step: Step): Promise<void> {
    if (typeof step === 'function') await step(this);
    else if (Array.isArray(step)) for (const one of step) await this.does(one);
    else this.write(step);
  }

  run(line = `${this.command} ${this.flags}`): Promise<Outcome> {
    const words = line.match(/"[^"]*"|\S+/g) ?? [];
    const args = words.map((word) => word.replaceAll('"', ''));
    const onOutput = (text: string, interrupt: () => void): void => {
      if (this.interruptsAt !== undefined && text.includes(this.interruptsAt)) interrupt();
    };
    return cli.lockstep(args, { cwd: this.folder, env: this.env, onOutput });
  }

  async succeeds(line?: string): Promise<Outcome> {
    const outcome = await this.run(line);
    expect(outcome.status, outcome.err).toBe(0);
    return outcome;
  }

  async isStopped(says: string): Promise<void> {
    const { status, err } = await this.run();
    expect(err, err).toContain(says);
    expect(status, err).toBe(2);
    this.messages.push(err);
  }

  async isTold(says: string): Promise<void> {
    const { out, err } = await this.run();
    expect(out + err, out + err).toContain(says);
    this.messages.push(out + err);
  }

  /** Returns a text as it is. For a pattern, copies its group or its match from the last message. */
  copy(text: string | RegExp): string {
    if (typeof text === 'string') return text;
    const message = this.messages.at(-1) ?? '';
    expect(message).toMatch(text);
    return text.exec(message)?.at(-1) ?? '';
  }

  /** Each student's points, or the reasons why their grade is held. */
  grades(folder = 'results/lab3a'): Record<string, number | string> {
    const rows = readResults(this.in(`${folder}/results.json`))?.submissions ?? [];
    return Object.fromEntries(
      rows
        .flatMap((row) => row.members ?? [row])
        .flatMap(({ name, students = [{ id: name }], holds, points }) =>
          students.map(({ id }) => [id, holds?.map(({ reason }) => reason).join() ?? points]),
        ),
    );
  }

  /** The grades of all assignments, without the results that a regrade has set aside. */
  allGrades(): (number | string)[] {
    const files = globSync('{.lockstep/,}**/results.json', { cwd: this.folder, exclude: ['**/earlier/**'] });
    return files.flatMap((file) => Object.values(this.grades(join(file, '..'))));
  }
}
