import type { Text } from '@lockstep/sentences';
import type { Engine } from '@lockstep/runs';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readSubmission, searchJob } from '@lockstep/test-harness/runner';
import type { BuildOutcome, Job, LabInfo, Row, RunDefect, TestInfo } from '@lockstep/test-harness/runner';
import { strFromU8, unzipSync } from 'fflate';
import { onTestFinished } from 'vitest';
import {
  findSubmissions,
  withCountingAttempts,
  gradeIntoFolder,
  makeGrading,
  NO_CONFIG,
  previewClass,
  ResultsFolder,
} from '../src/index.ts';
import type {
  FolderGrade,
  FolderOptions,
  Grading,
  GradingConfig,
  GradingInput,
  Preview,
  SubmissionResult,
} from '../src/index.ts';
import { inEnglish, type English } from './in-english.ts';

/**
 * The scripted outcome of a run. `hang` kills the child process, `charged` is never executed, and `test-throws` is an
 * error in the test itself.
 */
export type Outcome =
  | 'pass'
  | 'fail'
  | 'doubtful'
  | 'late'
  | 'costly'
  | 'out-of-time'
  | 'not-implemented'
  | 'hang'
  | 'memory'
  | 'charged'
  | 'test-throws'
  | { readonly reached: readonly string[] };

export function makeTest(id: string, points: number, situations: TestInfo['situations'] = {}): TestInfo {
  return { id, title: `Title of ${id}`, about: `About ${id}.`, points, servers: 3, course: [], situations };
}

export function makeLab(tests: readonly TestInfo[], id = 'toy'): LabInfo {
  return {
    id,
    title: `The ${id} lab`,
    folder: `/labs/${id}`,
    entry: `${id}.ts`,
    contract: `${id}/1`,
    reference: `/libs/${id}/src/${id}.ts`,
    libraries: {},
    layers: [],
    parts: [{ id: 'A', title: 'First', tests }],
    scenarios: [],
  };
}

const counters = { calls: 0, messages: 0, bytes: 0, events: 10, timers: 0, diskWrites: 0, diskBytes: 0 };

export function makeRow(test: string, seed: string, outcome: Exclude<Outcome, 'test-throws'>): Row {
  const base = { test, seed, simulatedMs: 5, counters, faults: {}, bounds: [], plan: null, wallMs: 1 };
  const hashed = {
    ...base,
    traceHash: createHash('sha256').update(`${test} ${seed}`).digest('hex').slice(0, 16),
    reached: [],
  };
  const lost = { ...base, traceHash: '', reached: [] };
  const fail = { status: 'fail', property: 'a property', message: 'it broke', atMs: 4 } as const;
  if (outcome === 'pass') return { ...hashed, verdict: { status: 'pass' } };
  if (outcome === 'fail') return { ...hashed, verdict: { ...fail, kind: 'safety', node: 'n1' } };
  if (outcome === 'doubtful')
    return { ...hashed, verdict: { ...fail, kind: 'safety', doubt: { message: 'It may be our fault.' } } };
  if (outcome === 'late') return { ...hashed, verdict: { ...fail, kind: 'liveness' } };
  if (outcome === 'costly') return { ...hashed, verdict: { ...fail, kind: 'budget', property: 'bytes' } };
  if (outcome === 'out-of-time')
    return { ...lost, verdict: { ...fail, kind: 'hang', property: 'bounded time' }, notRun: true };
  if (outcome === 'not-implemented') {
    return { ...hashed, verdict: { ...fail, kind: 'crash', property: 'implemented', notImplemented: true } };
  }
  if (outcome === 'hang') return { ...lost, verdict: { ...fail, kind: 'hang', property: 'yields control' } };
  if (outcome === 'charged')
    return { ...lost, verdict: { ...fail, kind: 'hang', property: 'yields control' }, notRun: true };
  if (outcome === 'memory')
    return { ...lost, verdict: { ...fail, kind: 'crash', property: 'bounded memory' } };
  return { ...hashed, reached: outcome.reached, verdict: { status: 'pass' } };
}

/** Builds a grading as if `folder` had a `grading.yaml` with this content. */
export function makeToyGrading(
  labs: readonly LabInfo[],
  config: Partial<GradingConfig> = {},
  folder = '/',
  more: Partial<GradingInput> = {},
): Promise<Grading> {
  return makeGrading({
    labs,
    read: { ...NO_CONFIG, config: { ...NO_CONFIG.config, ...config }, folder },
    seeds: config.seeds ?? 3,
    env: { COURSE_SECRET: 'a secret of the course' },
    // Most tests count a failed test's runs. until-decided.test.ts compares the points with the default's.
    untilDecided: false,
    withSuites: (lab) => Promise.resolve(lab),
    ...more,
  });
}

/** Decides each run by the implementation's name, the test and the seed. */
export type Script = (run: {
  readonly name: string;
  readonly test: string;
  readonly seed: string;
}) => Outcome;

/** An engine that takes its outcomes from a script and records its jobs. */
export class ScriptedEngine implements Engine {
  readonly jobs: Job[] = [];
  /** Stands for the version of the suite. */
  identity = 'first release';
  readonly #labs: readonly LabInfo[];
  readonly #script: Script;

  constructor(labs: readonly LabInfo[], script: Script) {
    this.#labs = labs;
    this.#script = script;
  }

  readonly discoverLabs = (): Promise<readonly LabInfo[]> => Promise.resolve(this.#labs);

  readonly readSubmission = readSubmission;

  buildSources: Engine['buildSources'] = ({ name }) =>
    Promise.resolve(
      name === 'broken'
        ? { ok: false, code: 'syntax', message: 'toy.ts:1:3: Expected ";".' }
        : { ok: true, bundle: { name, hash: `hash of ${name}`, js: '', map: '' } },
    );

  readonly buildReference = (): Promise<BuildOutcome> =>
    Promise.resolve({ ok: true, bundle: { name: 'reference', hash: 'hash of reference', js: '', map: '' } });

  runIdentity: Engine['runIdentity'] = () => Promise.resolve(this.identity);

  runJob: Engine['runJob'] = async (job, onRow, options) => {
    if (job.search !== undefined)
      return searchJob(job, job.search, (runs, take) => this.runJob(runs, take, options), onRow, options);
    this.jobs.push(job);
    const rows: Row[] = [];
    const defects: RunDefect[] = [];
    for (const { test, seed } of job.runs) {
      if (options.signal?.aborted === true) break;
      const outcome = this.#script({ name: job.implementation.name, test, seed });
      if (outcome === 'test-throws') {
        defects.push({ test, seed, message: 'a slip', place: 'mine.ts:3' });
        continue;
      }
      const row = makeRow(test, seed, outcome);
      rows.push(row);
      onRow(row);
      await Promise.resolve();
    }
    return defects.length === 0 ? { rows } : { rows, defects, isOfRun: true, internalError: 'a slip' };
  };

  /** The requested runs, excluding those repeated for a recording. */
  get runs(): readonly { readonly test: string; readonly seed: string }[] {
    return this.jobs.filter(({ record }) => record !== true).flatMap(({ runs }) => runs);
  }
}

/** The fields that a lab in hand-written results needs, where its terms don't matter. */
export const ANY_TERMS = {
  edition: 15,
  terms: {
    release: 15,
    catalogue: { version: '2.0.0', deductions: true, unfairSeeds: 'replaced' },
    points: {},
  },
} as const;

/** The default lab: two tests, worth 10 and 5 points. */
export const TOY = makeLab([makeTest('toy/A/one', 10), makeTest('toy/A/two', 5)]);

/** How a {@link ToyClass} is graded. */
export interface How extends Partial<FolderOptions> {
  /** The paths to grade. Default: the class folder. */
  readonly paths?: readonly string[];
  readonly out?: string;
  readonly config?: Partial<GradingConfig> | undefined;
  readonly more?: Partial<GradingInput>;
  /** The lab to grade, followed by its lower layers. */
  readonly labs?: readonly [LabInfo, ...LabInfo[]];
  /** Grades all of `labs`, not just the first. */
  readonly gradesAll?: true;
  readonly script?: Script;
  readonly engine?: ScriptedEngine;
}

/** The results, and the engine with its recorded jobs. */
export interface ToyGrade extends English<FolderGrade> {
  readonly engine: ScriptedEngine;
}

/** A class in a temporary folder that is deleted after the test. */
export class ToyClass {
  readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-class-'));
  /** The messages about results that were moved aside. */
  readonly said: string[] = [];

  /** @param names the students who have handed in. */
  constructor(...names: string[]) {
    onTestFinished(() => rmSync(this.folder, { recursive: true, force: true }));
    mkdirSync(this.in('class'));
    for (const name of names) this.handIn(`class/${name}`);
  }

  in(path: string): string {
    return join(this.folder, path);
  }

  write(path: string, text: string | Buffer = ''): string {
    mkdirSync(dirname(this.in(path)), { recursive: true });
    writeFileSync(this.in(path), text);
    return this.in(path);
  }

  handIn(path: string): void {
    this.write(`${path}/toy.ts`);
  }

  read(path: string): string {
    return readFileSync(this.in(path), 'utf8');
  }

  /** The contents of all files under a folder, by path. JSON files are parsed. */
  contents(path: string): Record<string, unknown> {
    const items = readdirSync(this.in(path), { recursive: true, withFileTypes: true });
    const files = items.filter((item) => item.isFile()).map((item) => join(item.parentPath, item.name));
    return Object.fromEntries(
      files.sort().map((file) => {
        const text = readFileSync(file, 'utf8');
        return [file.slice(this.in(path).length), file.endsWith('.json') ? JSON.parse(text) : text];
      }),
    );
  }

  /** Updates the results in a folder, as `lockstep grade` does. */
  async grade(how: How = {}): Promise<ToyGrade> {
    const { arguments: given, options } = await this.#prepare(how);
    const onSetAside = (message: Text): void => void this.said.push(String(message));
    return { ...inEnglish(await gradeIntoFolder(...given, { onSetAside, ...options })), engine: given[0] };
  }

  /** Previews a grading, as `--dry-run` does. */
  async preview(how: How = {}): Promise<English<Preview>> {
    const { arguments: given, options } = await this.#prepare(how);
    return inEnglish(await previewClass(...given, options));
  }

  async #prepare({
    paths = ['class'],
    out = 'out',
    config,
    more,
    labs = [TOY],
    gradesAll,
    script = () => 'pass',
    engine = new ScriptedEngine(labs, script),
    ...options
  }: How) {
    const named = paths.map((path) => this.in(path));
    const graded = gradesAll === true ? labs : [labs[0]];
    const { submissions } = await findSubmissions(engine, named, labs, graded);
    const grading = await makeToyGrading(graded, config, this.folder, { out: this.in(out), ...more });
    const folder = new ResultsFolder(this.in(out));
    return {
      arguments: [engine, labs, withCountingAttempts(submissions, grading), grading, folder] as const,
      options: { jobs: 1, ...options },
    };
  }
}

/** The row of a submission. */
export function rowOf({ results }: Pick<FolderGrade, 'results'>, name: string): English<SubmissionResult> {
  const found = results.submissions.find((submission) => submission.name === name);
  if (found === undefined) throw new Error(`${name} has no result`);
  return inEnglish(found);
}

export function textsInZip(zip: Uint8Array): [name: string, text: string][] {
  return Object.entries(unzipSync(zip)).map(([name, file]) => [name, strFromU8(file)]);
}
