import type { Action, RequestedRun, ShownRun } from '@lockstep/site/formats';
import { hasReference, type LabInfo, type TestInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { bugFile } from '../../labs/catalogue.ts';
import { chooseTests, type TestChoice } from '../../labs/choose.ts';
import { DEMOS, type Demo } from '../../language/demos.ts';
import { UsageError } from '../../terminal/exit.ts';

type Translate = (text: string) => string;

const TEXT = { type: 'string' } as const;
const OPTIONS = { impl: TEXT, part: TEXT, patch: TEXT, seed: TEXT, test: TEXT, with: TEXT };
/** The seeds that `lockstep test` uses by default. */
const SEEDS = ['1', '2', '3', '4', '5'];

/** A course's handout may name tests that the teacher has left out. */
function testsKept(lab: LabInfo, choice: TestChoice): TestInfo[] {
  try {
    return chooseTests(lab, choice);
  } catch (error) {
    if (lab.course !== undefined && error instanceof UsageError) return [];
    throw error;
  }
}

/**
 * Turns the commands in the documents into runs that the site can start. It also collects the bugs that those runs
 * need.
 */
export class ShownRuns {
  readonly #labs: readonly LabInfo[];
  readonly #bugs = new Map<string, readonly [LabInfo, string]>();

  constructor(labs: readonly LabInfo[]) {
    this.#labs = labs;
  }

  /** The bugs of all runs so far. */
  bugs(): Iterable<readonly [lab: LabInfo, bug: string]> {
    return this.#bugs.values();
  }

  /** Adds a bug that a playground needs, if this edition has it. */
  needBug(id: string, bug: string): void {
    const lab = this.#labs.find((one) => one.id === id);
    if (lab !== undefined) this.#of(lab, bug, []);
  }

  /** The demos that this edition can run. */
  demos(translate: Translate): ShownRun[] {
    return DEMOS.flatMap((demo) => this.#ofDemo(demo, translate) ?? []);
  }

  /**
   * Returns the action that replaces a command on the site, if there is one.
   *
   * @param command the words after `npx lockstep`.
   * @param page the id of the lab whose handout has the command.
   */
  actionOf(command: string, page: string, translate: Translate): Action | undefined {
    const { values, positionals } = parseArgs({ args: command.split(' '), options: OPTIONS, strict: false });
    const [name, subject = ''] = positionals;
    const { impl, part, patch, seed, test } = values as Partial<Record<keyof typeof OPTIONS, string>>;
    const lab = this.#labs.find(({ id }) => id === subject.split('/')[0]);
    if (name === 'test' && impl !== undefined)
      return subject === page && part?.length === 1 && values.with === undefined ? { part } : undefined;
    let show: ShownRun | undefined;
    const demo = DEMOS.find((one) => one.name === subject);
    if (name === 'demo' && demo !== undefined) show = this.#ofDemo(demo, translate);
    if (name === 'view' && lab !== undefined)
      show = this.#of(lab, undefined, [{ test: subject, seed: seed ?? '1' }]);
    if (name === 'test' && lab !== undefined && patch !== undefined) {
      const tests = testsKept(lab, {
        ...(part === undefined ? {} : { part }),
        ...(test === undefined ? {} : { pattern: test }),
      });
      const runs = tests.flatMap(({ id }) =>
        (seed === undefined ? SEEDS : [seed]).map((one) => ({ test: id, seed: one })),
      );
      if (runs.length > 0) show = this.#of(lab, basename(patch, '.json'), runs);
    }
    return show === undefined ? undefined : { show };
  }

  #ofDemo({ name, test, seed, bug, title, story, moral }: Demo, translate: Translate): ShownRun | undefined {
    const lab = this.#labs.find(({ id }) => test.startsWith(`${id}/`));
    const run = lab === undefined ? undefined : this.#of(lab, bug, [{ test, seed }]);
    return run === undefined
      ? undefined
      : { ...run, name, title: translate(title), story: [translate(story), translate(moral)] };
  }

  #of(lab: LabInfo, bug: string | undefined, runs: readonly RequestedRun[]): ShownRun | undefined {
    const needed = this.#labs.filter((one) => one === lab || lab.layers.includes(one.id));
    if (needed.length <= lab.layers.length || !needed.every(hasReference)) return undefined;
    if (bug === undefined) return { lab: lab.id, runs };
    if (!existsSync(bugFile(lab, bug))) return undefined;
    this.#bugs.set(`${lab.id}/${bug}`, [lab, bug]);
    return { lab: lab.id, bug, runs };
  }
}
