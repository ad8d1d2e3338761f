import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyBug, type Bug } from '../submission/patch.ts';
import { readBug } from '../submission/read-bug.ts';
import { buildReference, readReference, type ReferenceSources } from '../bundle/build.ts';
import { ChildKeeper } from '../process/child-keeper.ts';
import { runJob } from '../run/run-job.ts';
import type { Bundle } from '../bundle/build-request.ts';
import type { LabInfo, TestInfo } from '../lab-info.ts';
import type { Job, Row } from '../protocol/job.ts';
import { discoverLabs } from '../run/labs.ts';
import { builtOrThrow, labById, layerBundles } from '../bundle/reference-bundles.ts';
import { whyNotPassed, STUCK_MS, type Vitest } from './suite-tests.ts';
import { inThisTurn } from './turns.ts';
import { describeFailure, MAX_SUMMARY_WORDS } from '@lockstep/simulator/failure';
import type { Violation } from '@lockstep/simulator/suite';

/** The part of vitest that {@link catalogueTests} needs. */
export interface CatalogueVitest extends Vitest {
  readonly afterAll: (body: () => Promise<void>) => unknown;
  /** Requires every violation to come from a `words.ts` table, so that it can be translated. */
  readonly areTranslated?: true;
  /** Checks the report on each bug of this turn, or on two of a sample in CI. */
  readonly areExplained?: true;
  /**
   * Runs up to twelve bugs, each with a different `caughtBy` test. For the other bugs, we only check
   * that the patch applies. Bugs that a general test catches also get only that check, because each may need ten long
   * runs.
   */
  readonly isSample?: boolean;
}

/** These seeds are tried in order until the bug is caught. The first one usually catches it. */
const SEEDS = ['1', '2', '3'];
/** A general test picks its faults at random, so it gets ten seeds, as in grading. */
const GENERAL_SEEDS = Array.from({ length: 10 }, (_, i) => String(i + 1));
const SAMPLE_SIZE = 12;
const UNREADABLE = /(?<![\w.])[0-9a-f]{16}|a bug in Lockstep/;

/**
 * Defines vitest tests for a lab's catalogue of bugs in labs/LAB/bugs. The tests check that the files are consistent
 * and that each bug still applies. They also check that a bug's `caughtBy` test reports one of the properties that
 * the bug declares. The much slower `lockstep bugs` runs every test on every bug.
 *
 * @example await catalogueTests('raft', { describe, test, afterAll });
 */
export async function catalogueTests(labId: string, vitest: CatalogueVitest): Promise<void> {
  const labs = await discoverLabs(labId);
  const lab = labById(labs, labId);
  testsOfBugs(labs, lab, join(lab.folder, 'bugs'), vitest);
}

/** Like {@link catalogueTests}, for the bugs in `folder`. */
export function testsOfBugs(
  labs: readonly LabInfo[],
  lab: LabInfo,
  folder: string,
  vitest: CatalogueVitest,
): void {
  const names = readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .toSorted();
  const bugs = names.map((name) => readBug(join(folder, name), name));
  const trials = new Trials(labs, lab);
  vitest.describe('the catalogue of bugs', () => {
    vitest.afterAll(async () => trials.close());
    filesInOrder(vitest, folder, names, bugs);
    vitest.test('fits the reference', async () => {
      if (bugs.length === 0) throw new Error(`${folder} has no bugs`);
      for (const bug of bugs) trials.changedBy(bug);
    });
    const unsampled = isTabulated(lab, folder) ? inThisTurn(bugs) : bugs;
    const chosen = vitest.isSample === true ? sampleOf(lab, bugs) : unsampled;
    const few = process.env['LOCKSTEP_CI'] === '1' ? chosen.slice(0, 2) : [];
    const reported = vitest.isSample === true ? few : inThisTurn(bugs);
    for (const bug of chosen) {
      const title = `${bug.id} is caught by ${bug.caughtBy ?? 'some test'}`;
      const body = async (): Promise<void> => {
        const { message, phrase } = await trials.expectCaught(
          bug,
          vitest.areExplained === true && reported.includes(bug),
        );
        if (vitest.areTranslated === true && phrase === undefined)
          throw new Error(`no table has the sentence "${message}"`);
      };
      vitest.test(title, body, STUCK_MS);
    }
  });
}

/**
 * Makes vitest tests of a lab's correct variants: the patches in labs/LAB/test/variants, in the format of bug files.
 * A variant has to pass every test, except for the cost bounds that it lists under `breaks`. With `isSample`, the
 * patches only have to apply, except that CI runs the first. With LOCKSTEP_TURN, the others run that turn's tests.
 */
export async function variantTests(labId: string, vitest: CatalogueVitest): Promise<void> {
  const labs = await discoverLabs(labId);
  const lab = labById(labs, labId);
  const folder = join(lab.folder, 'test', 'variants');
  const all = lab.parts.flatMap(({ tests }) => tests);
  const trials = new Trials(labs, lab);
  vitest.describe('a correct variant of the reference', () => {
    vitest.afterAll(async () => trials.close());
    for (const [i, name] of readdirSync(folder).toSorted().entries()) {
      const variant = readBug(join(folder, name), name);
      const tests = i === 0 ? all : inThisTurn(all, i);
      if (vitest.isSample === true && (i > 0 || process.env['LOCKSTEP_CI'] !== '1'))
        vitest.test(`${name} applies`, async () => void trials.changedBy(variant));
      else vitest.test(`${name} passes the suite`, () => trials.expectPassed(variant, tests), STUCK_MS);
    }
  });
}

/** The check of a lab's table of reports runs all of its bugs, so a turn needs to run only its own share again. */
function isTabulated(lab: LabInfo, folder: string): boolean {
  return folder === join(lab.folder, 'bugs') && existsSync(join(lab.folder, 'test', 'reports.tsv'));
}

function generalTestsOf({ parts }: LabInfo): string[] {
  return parts.flatMap(({ tests }) => tests).flatMap(({ id, general }) => (general === true ? [id] : []));
}

function sampleOf(lab: LabInfo, bugs: readonly Bug[]): readonly Bug[] {
  const tests = new Set<string | undefined>(generalTestsOf(lab));
  const distinct = bugs.filter(({ caughtBy }) => !tests.has(caughtBy) && tests.add(caughtBy));
  const step = Math.ceil(distinct.length / SAMPLE_SIZE);
  return distinct.filter((_, i) => i % step === 0);
}

function filesInOrder(
  { test }: Vitest,
  folder: string,
  names: readonly string[],
  bugs: readonly Bug[],
): void {
  test('names each bug after its file', async () => {
    const wrong = bugs.find(({ id }, i) => `${id}.json` !== names[i]);
    if (wrong !== undefined) throw new Error(`the bug "${wrong.id}" doesn't match its file name`);
  });
  test('has no two bugs that are the same change', async () => {
    const known = new Map<string, string>();
    for (const { id, layer, changes } of bugs) {
      const change = JSON.stringify({ layer, changes });
      const other = known.get(change);
      if (other !== undefined) throw new Error(`"${other}" and "${id}" are the same change`);
      known.set(change, id);
    }
  });
  test('has a row for every bug in its README, and for no other', async () => {
    const readme = readFileSync(join(folder, 'README.md'), 'utf8');
    const rows = new Set(readme.matchAll(/^\| `([a-z0-9-]+)` +\|/gm).map(([, id]) => id));
    const missing = bugs.filter(({ id }) => !rows.delete(id)).map(({ id }) => id);
    if (missing.length > 0) throw new Error(`without a row: ${missing.join(', ')}`);
    if (rows.size > 0) throw new Error(`rows without a bug: ${[...rows].join(', ')}`);
  });
}

/** Runs bugs one after another in a reused child. */
class Trials {
  readonly #labs: readonly LabInfo[];
  readonly #lab: LabInfo;
  readonly #keeper = new ChildKeeper();
  /** The reference sources by lab, each read once. */
  readonly #sources = new Map<string, ReferenceSources>();
  /** The references of the lower layers, built once. */
  #layers: Promise<Record<string, Bundle>> | undefined;

  constructor(labs: readonly LabInfo[], lab: LabInfo) {
    this.#labs = labs;
    this.#lab = lab;
  }

  /**
   * Returns the violation that the bug's test reports.
   *
   * @throws if the test misses the bug, or reports a property that the bug doesn't declare.
   */
  async expectCaught(bug: Bug, checksReport: boolean): Promise<Violation> {
    if (bug.caughtBy === undefined) throw new Error('the bug file has no "caughtBy"');
    const { implementation, layers } = await this.#bundlesWith(bug);
    const seeds = generalTestsOf(this.#lab).includes(bug.caughtBy) ? GENERAL_SEEDS : SEEDS;
    for (const seed of seeds) {
      const job = { lab: this.#lab, implementation, layers, runs: [{ test: bug.caughtBy, seed }] };
      const { rows, internalError } = await runJob(job, () => undefined, { keeper: this.#keeper });
      if (internalError !== undefined) throw new Error(internalError);
      const [found] = rows.flatMap((row) => violationOf(bug, row));
      if (found === undefined) continue;
      if (checksReport) await this.#expectReadable(job, seed, rows[0]);
      return found;
    }
    throw new Error(`${bug.caughtBy} passes with the seeds ${seeds.join(', ')}`);
  }

  /** Records a failed run. Its report must open with one short sentence, also without the evidence. */
  async #expectReadable(job: Job, seed: string, plain: Row | undefined): Promise<void> {
    const recording = { ...job, record: true, inspect: true };
    const [row] = (await runJob(recording, () => undefined, { keeper: this.#keeper })).rows;
    if (row?.verdict.status !== 'fail' || plain?.verdict.status !== 'fail')
      throw new Error(`seed ${seed} doesn't fail when it's recorded`);
    const reports = [row.verdict, plain.verdict].map((verdict) => describeFailure({ verdict, seed }));
    if (reports[0]?.name !== reports[1]?.name)
      throw new Error('the recording gives the failure another name');
    for (const { summary, rows } of reports) {
      if (summary.split(' ').length > MAX_SUMMARY_WORDS || summary.endsWith('…'))
        throw new Error(`the report's first sentence is too long: ${summary}`);
      const odd = [summary, ...rows.map(({ text }) => text)].find((text) => UNREADABLE.test(text));
      if (odd !== undefined) throw new Error(`the report has a long token or an internal error: ${odd}`);
    }
  }

  /** Throws unless a correct variant passes these tests with the first seed. */
  async expectPassed(variant: Bug, tests: readonly TestInfo[]): Promise<void> {
    const bundles = await this.#bundlesWith(variant);
    for (const test of tests) {
      const job = { lab: this.#lab, ...bundles, runs: [{ test: test.id, seed: '1' }] };
      const outcome = await runJob(job, () => undefined, { keeper: this.#keeper });
      if (outcome.rows.some((row) => violationOf(variant, row).length > 0)) continue;
      const complaint = whyNotPassed(this.#lab, test, outcome, test.avoidable);
      if (complaint !== undefined) throw new Error(`${test.id}: ${complaint}`);
    }
  }

  async close(): Promise<void> {
    await this.#keeper.close();
  }

  async #bundlesWith(bug: Bug): Promise<{ implementation: Bundle; layers: Record<string, Bundle> }> {
    const layers = await (this.#layers ??= layerBundles(this.#labs, this.#lab));
    const { sources, files } = this.changedBy(bug);
    const buggy = builtOrThrow(await sources.bundleWith(`reference + ${bug.id}`, files));
    if (bug.layer === undefined) return { implementation: buggy, layers };
    const implementation = builtOrThrow(await buildReference(this.#lab));
    return { implementation, layers: { ...layers, [bug.layer]: buggy } };
  }

  /**
   * Returns the sources that a bug changes, and their files with the bug applied.
   *
   * @throws if the bug doesn't apply.
   */
  changedBy(bug: Bug): { readonly sources: ReferenceSources; readonly files: ReferenceSources['files'] } {
    const lab = bug.layer === undefined ? this.#lab : labById(this.#labs, bug.layer);
    const sources = this.#sources.getOrInsertComputed(lab.id, () => readReference(lab));
    return { sources, files: applyBug(bug, sources.files) };
  }
}

function violationOf(bug: Bug, { verdict }: Row): Violation[] {
  if (verdict.status === 'pass') return [];
  if (bug.breaks.includes(verdict.property)) return [verdict];
  throw new Error(`it breaks a property that it doesn't declare, ${verdict.property}: ${verdict.message}`);
}
