import { visibleLines } from '@lockstep/simulator/trace';
import { buildFolder, buildReference } from '../bundle/build.ts';
import { ChildKeeper } from '../process/child-keeper.ts';
import { runJob } from '../run/run-job.ts';
import type { Bundle } from '../bundle/build-request.ts';
import type { LabInfo, TestInfo } from '../lab-info.ts';
import type { JobOutcome, Row } from '../protocol/job.ts';
import { discoverLabs } from '../run/labs.ts';
import { builtOrThrow, labById, layerBundles } from '../bundle/reference-bundles.ts';
import { changedHash, everyTestOf, PINNED_SEED, readTraceHashes } from './trace-hashes.ts';
import { inThisTurn } from './turns.ts';

export { inThisTurn, TURNS } from './turns.ts';
export { checkBehaviors, type BehaviorsOptions } from './behaviors.ts';
export { everyTestOf, pinTraceHashes, readTraceHashes } from './trace-hashes.ts';

/** The part of vitest that the adapter needs. A test file passes in its `describe` and `test`. */
export interface Vitest {
  readonly describe: (name: string, body: () => void) => unknown;
  readonly test: (name: string, body: () => Promise<void>, timeoutMs?: number) => unknown;
}

/**
 * The part of vitest that {@link suiteTests} needs. With `afterAll`, one child runs all tests, which is much faster.
 */
export interface SuiteVitest extends Vitest {
  readonly afterAll?: (body: () => Promise<void>) => unknown;
}

/** See {@link suiteTests}. */
export interface SuiteTestsOptions {
  /** A submission's folder to test instead of the reference. */
  readonly impl?: string;
  /** Skips the slow general tests after the first. It has no effect in CI, or if you choose seeds or tests. */
  readonly isSample?: boolean;
  /** Demands a quiet period in each run of a general or searched test. */
  readonly hasQuietPeriods?: boolean;
}

/** How many seeds a full run gives each test. */
const FULL_SEEDS = 25;
/** Only a stuck test takes this long, even on a busy machine. It doesn't affect verdicts. */
export const STUCK_MS = 900_000;
/** Each seed adds this to the timeout. */
const SEED_TIMEOUT_MS = 60_000;

/**
 * Defines a vitest test for each test in a lab's suite, under its id. They run in a child process, as always.
 * There is one seed by default. LOCKSTEP_SEED picks a seed, LOCKSTEP_SEEDS sets the number of seeds, and
 * LOCKSTEP_FULL=1 uses 25. They start at LOCKSTEP_FIRST_SEED.
 * The weekly rotation splits the tests into ten turns. With LOCKSTEP_TURN, the tests of other turns get only seed 1.
 *
 * With the reference, each run of seed 1 must have the trace hash in the lab's `test/trace-hashes.tsv`. A full run
 * also compares the hashes of the tests that are never graded.
 *
 * @example await suiteTests('raft', { afterAll, describe, test });
 */
export async function suiteTests(
  labId: string,
  { afterAll, describe, test }: SuiteVitest,
  { impl, isSample = false, hasQuietPeriods = false }: SuiteTestsOptions = {},
): Promise<void> {
  const labs = await discoverLabs(labId);
  const lab = labById(labs, labId);
  const testsOfTurn = new Set(inThisTurn(everyTestOf(lab)).map(({ id }) => id));
  const seedsOf = (one: TestInfo): string[] => {
    if (process.env['LOCKSTEP_TURN'] && !testsOfTurn.has(one.id)) return [PINNED_SEED];
    const seeds = seedsFrom(process.env);
    return process.env['LOCKSTEP_FIRST_SEED'] ? [...new Set([...fixedSeedsOf(one), ...seeds])] : seeds;
  };
  const bundles = await bundlesOf(labs, lab, impl);
  const keeper = new ChildKeeper(afterAll === undefined ? 1 : undefined);
  afterAll?.(async () => keeper.close());
  const pinned = impl === undefined ? readTraceHashes(lab) : undefined;
  const define = (one: TestInfo, ownSeeds: readonly string[]): void => {
    const body = async (): Promise<void> => {
      const runs = ownSeeds.map((seed) => ({ test: one.id, seed }));
      const outcome = await runJob({ lab, ...bundles, runs }, () => undefined, { keeper });
      // The reference must reach even the optional situations. Otherwise we wouldn't know that the test works.
      const complaint =
        whyNotPassed(lab, one, outcome, impl === undefined ? [] : one.avoidable) ??
        (hasQuietPeriods ? missingQuietPeriod(lab, one, outcome.rows) : undefined) ??
        (pinned && changedHash(lab, pinned, outcome.rows));
      if (complaint === undefined) return;
      // Without the folder, the command would test the reference, and pass.
      const where = impl === undefined ? '' : ` --impl ${JSON.stringify(impl)}`;
      throw new SuiteFailure(complaint.replace(/\nreplay: .*$/, (line) => line + where));
    };
    test(one.id, body, STUCK_MS + ownSeeds.length * SEED_TIMEOUT_MS);
  };
  // vitest.config.ts sets this for `-t`, which may name any test that a report can print.
  const isChosenByName = process.env['LOCKSTEP_BY_NAME'] === '1';
  const runsAllTests =
    isChosenByName || ['SEED', 'SEEDS', 'CI', 'FULL'].some((name) => process.env[`LOCKSTEP_${name}`]);
  const general = lab.parts.flatMap(({ tests }) => tests).filter((one) => one.general === true);
  const omitted = new Set(isSample && !runsAllTests ? general.slice(1) : []);
  for (const part of lab.parts) {
    describe(`part ${part.id}: ${part.title}`, () => {
      for (const one of part.tests) if (!omitted.has(one)) define(one, seedsOf(one));
    });
  }
  if (pinned === undefined || !(isChosenByName || process.env['LOCKSTEP_FULL'] === '1')) return;
  const graded = new Set(lab.parts.flatMap(({ tests }) => tests.map(({ id }) => id)));
  describe('the tests outside the parts', () => {
    for (const one of everyTestOf(lab).filter(({ id }) => !graded.has(id))) define(one, [PINNED_SEED]);
  });
}

/** Returns the seeds that the environment asks for. */
export function seedsFrom(env: Readonly<Record<string, string | undefined>>): string[] {
  const { LOCKSTEP_SEED: seed, LOCKSTEP_SEEDS: count, LOCKSTEP_FULL: full } = env;
  if (seed !== undefined && seed !== '') return [seed];
  const wanted = Number(count || (full === '1' ? FULL_SEEDS : 1));
  const first = Number(env['LOCKSTEP_FIRST_SEED'] || 1);
  if (!Number.isSafeInteger(first)) throw new Error('LOCKSTEP_FIRST_SEED must be a whole number');
  if (!Number.isSafeInteger(wanted) || wanted < 1)
    throw new Error(`LOCKSTEP_SEEDS must be a whole number, 1 or more, not ${count}`);
  return Array.from({ length: wanted }, (_, index) => String(first + index));
}

/**
 * Returns the seeds that run before the changing ones. Only seed 1 has a trace hash to compare. A situation's rate is
 * stated for the first few seeds, and a few others could miss it by chance.
 */
function fixedSeedsOf({ situations }: TestInfo): string[] {
  const counts = Object.values(situations).map((rate) => (rate === 'always' ? 1 : rate.of));
  return [PINNED_SEED, ...Array.from({ length: Math.max(0, ...counts) }, (_, index) => String(index + 1))];
}

interface Bundles {
  readonly implementation: Bundle;
  readonly layers: Readonly<Record<string, Bundle>>;
}

async function bundlesOf(labs: readonly LabInfo[], lab: LabInfo, impl: string | undefined): Promise<Bundles> {
  const own = await (impl === undefined ? buildReference(lab) : buildFolder(impl, lab));
  return { implementation: builtOrThrow(own), layers: await layerBundles(labs, lab) };
}

/** A failed test of the suite. The message explains it, and the harness's stack trace would only add noise. */
class SuiteFailure extends Error {
  override readonly name = 'SuiteFailure';
  /** Without this, vitest would turn the message's file names into paths that don't exist. */
  readonly stacks = [];

  constructor(message: string) {
    super(message);
    this.stack = message;
  }
}

/** Explains why a test's runs don't count as a pass. Returns `undefined` if they do. */
export function whyNotPassed(
  lab: LabInfo,
  test: TestInfo,
  { rows, internalError }: JobOutcome,
  excused: readonly string[] = [],
): string | undefined {
  if (internalError !== undefined) return visibleLines(internalError);
  const failed = rows.filter(({ verdict }) => verdict.status === 'fail');
  const [first] = failed;
  if (first !== undefined) return describeFailure(lab, first, failed.length, rows.length);
  for (const [name, situation] of Object.entries(test.situations)) {
    if (excused.includes(name)) continue;
    const without = rows.find(({ reached }) => !reached.includes(name));
    if (situation === 'always') {
      if (without !== undefined) return `void: seed ${without.seed} never reached "${name}"`;
      continue;
    }
    const count = rows.slice(0, situation.of).filter(({ reached }) => reached.includes(name)).length;
    if (rows.length >= situation.of && count < situation.atLeast) {
      return `void: ${count} of ${situation.of} seeds reached "${name}", which ${situation.atLeast} must`;
    }
  }
  return undefined;
}

/** Names a run of a general or searched test in which requests or faults may have hidden a bug of progress. */
export function missingQuietPeriod(lab: LabInfo, test: TestInfo, rows: readonly Row[]): string | undefined {
  if (test.general !== true && lab.searched?.some(({ id }) => id === test.id) !== true) return undefined;
  const busy = rows.find(({ quietPeriods }) => quietPeriods === undefined);
  return busy && `seed ${busy.seed} had no quiet period, or another thread of the script disturbed it`;
}

function describeFailure(lab: LabInfo, row: Row, failed: number, total: number): string {
  const { verdict } = row;
  if (verdict.status === 'pass') return '';
  const where = verdict.node === undefined ? '' : ` on ${verdict.node}`;
  const lines = [
    `${verdict.property} (${verdict.kind}), at ${verdict.atMs} ms${where}, seed ${row.seed}: ${verdict.message}`,
    ...(verdict.stack === undefined ? [] : [verdict.stack]),
    ...(verdict.explanation === undefined
      ? []
      : [`first seen at ${verdict.explanation.atMs} ms: ${verdict.explanation.message}`]),
    ...(total === 1 ? [] : [`${failed} of ${total} seeds failed`]),
    `replay: npx lockstep test ${lab.id} --test ${row.test} --seed ${row.seed}`,
  ];
  return visibleLines(lines.join('\n'));
}
