import { basename, join } from 'node:path';
import { buildSources, readReference } from '../bundle/build.ts';
import type { Bundle } from '../bundle/build-request.ts';
import { builtOrThrow, labById, layerBundles } from '../bundle/reference-bundles.ts';
import type { LabInfo, TestInfo } from '../lab-info.ts';
import { ChildKeeper } from '../process/child-keeper.ts';
import { REPO_ROOT } from '../repo.ts';
import { discoverLabs } from '../run/labs.ts';
import { runJob } from '../run/run-job.ts';
import { ingestFolder } from '../submission/ingest.ts';
import { applyBug, type Bug } from '../submission/patch.ts';
import { whyNotPassed, seedsFrom, type SuiteVitest } from './suite-tests.ts';
import { inThisTurn } from './turns.ts';

/** Changes to the source of a correct implementation that keep it correct. */
export interface Tuning {
  /** New values for constants, each declared once as `const NAME = …;`. A string is an expression. */
  readonly constants?: Readonly<Record<string, number | string>>;
  /** Replacements as in a bug file, for a choice that has no constant. */
  readonly changes?: Bug['changes'];
}

/** One point of a sweep: a correct implementation, with choices that the handout leaves free. */
export interface SweepPoint extends Tuning {
  /** Completes "passes every test with …". */
  readonly name: string;
  /** The folder of an example, relative to the repository's root. Default: the lab's reference. */
  readonly impl?: string;
  /** Tunes the references of lower layers, by lab id. */
  readonly layers?: Readonly<Record<string, Tuning>>;
  /** Selects the tests by id, if the example lacks a part or the constants affect only one. Default: all tests. */
  readonly only?: RegExp;
  /** A seed with which a test once failed this point wrongly. It runs too. */
  readonly seed?: string;
}

/** A generous timeout for a whole suite with one seed on a busy machine. */
const SEED_TIMEOUT_MS = 600_000;

/**
 * Defines a vitest test for each point, which must pass the lab's whole suite. A failure means that a test demands more
 * than the handout does: correct the test, or state the limit in the handout.
 *
 * Each point runs with seed 1. LOCKSTEP_SEED and LOCKSTEP_SEEDS choose others, and
 * LOCKSTEP_SWEEP_TESTS keeps only the tests whose ids match a regular expression. LOCKSTEP_TURN keeps a sample.
 *
 * @example
 * await sweepTests('raft', { afterAll, describe, test }, [
 *   { name: 'slow heartbeats', constants: { HEARTBEAT_MS: 300, ELECTION_TIMEOUT_MIN_MS: 700 } },
 *   { name: 'quick ticks', impl: 'examples/submissions/raft/ticks-and-messages', constants: { TICK_MS: 1 } },
 * ]);
 */
export async function sweepTests(
  labId: string,
  { afterAll, describe, test }: SuiteVitest,
  points: readonly SweepPoint[],
): Promise<void> {
  const labs = await discoverLabs(labId);
  const lab = labById(labs, labId);
  const { LOCKSTEP_SEEDS, LOCKSTEP_SWEEP_TESTS: pattern = '' } = process.env;
  const seeds = seedsFrom({ ...process.env, LOCKSTEP_SEEDS: LOCKSTEP_SEEDS || '1' });
  const all = lab.parts.flatMap((part) => part.tests);
  const tests = all.filter(({ id }) => new RegExp(pattern).test(id));
  if (tests.length === 0) throw new Error(`no test of ${lab.id} matches LOCKSTEP_SWEEP_TESTS`);
  const keeper = new ChildKeeper(afterAll === undefined ? 1 : undefined);
  afterAll?.(async () => keeper.close());
  describe('a correct implementation passes every test', () => {
    for (const [i, point] of points.entries()) {
      const isSelected = ({ id }: TestInfo): boolean => point.only?.test(id) ?? true;
      if (!all.some(isSelected)) throw new Error(`the point "${point.name}" selects no test of ${lab.id}`);
      if (!tests.some(isSelected)) continue;
      const sample = inThisTurn(tests.filter(isSelected), i);
      const failed = point.seed === undefined ? [] : [point.seed];
      const body = async (): Promise<void> => {
        const code = { lab, ...(await buildPoint(labs, lab, point)) };
        const complain = async (one: TestInfo): Promise<string[]> => {
          const ownSeeds = sample.includes(one) ? [...new Set([...seeds, ...failed])] : failed;
          if (ownSeeds.length === 0) return [];
          const runs = ownSeeds.map((seed) => ({ test: one.id, seed }));
          const outcome = await runJob({ ...code, runs }, () => undefined, { keeper });
          const complaint = whyNotPassed(lab, one, outcome, one.avoidable);
          return complaint === undefined ? [] : [`${one.id}: ${complaint}`];
        };
        const complaints: string[] = [];
        for (const one of tests.filter(isSelected)) complaints.push(...(await complain(one)));
        if (complaints.length > 0) throw new Error(complaints.join('\n\n'));
      };
      const subject = point.impl === undefined ? 'the reference' : basename(point.impl);
      test(`${subject} with ${point.name}`, body, (seeds.length + failed.length) * SEED_TIMEOUT_MS);
    }
  });
}

/** Builds a point's code and its lower layers. */
export async function buildPoint(
  labs: readonly LabInfo[],
  lab: LabInfo,
  point: SweepPoint,
): Promise<{ implementation: Bundle; layers: Record<string, Bundle>; references: Record<string, Bundle> }> {
  const references = await layerBundles(labs, lab);
  const layers = { ...references };
  for (const [id, tuning] of Object.entries(point.layers ?? {}))
    layers[id] = await tunedReference(labById(labs, id), tuning);
  if (point.impl === undefined)
    return { implementation: await tunedReference(lab, point), layers, references };
  const sources = ingestFolder(join(REPO_ROOT, point.impl), { isOwn: true });
  const built = await buildSources({ ...sources, files: tune(sources.files, point) }, lab);
  return { implementation: builtOrThrow(built), layers, references };
}

async function tunedReference(lab: LabInfo, tuning: Tuning): Promise<Bundle> {
  const sources = readReference(lab);
  return builtOrThrow(await sources.bundleWith('tuned reference', tune(sources.files, tuning)));
}

/**
 * Returns the files with the tuning applied.
 *
 * @throws if a constant or a text doesn't occur exactly once, because the sweep would then test nothing new.
 */
export function tune(
  files: ReadonlyMap<string, string>,
  { constants = {}, changes = [] }: Tuning,
): Map<string, string> {
  const values = Object.entries(constants).map(([name, value]) => {
    const declaration = new RegExp(`\\b(const ${name}(?:: [^=]+)? = )[^;]+;`, 'g');
    const [only, ...others] = [...files].flatMap(([file, text]) =>
      [...text.matchAll(declaration)].map(([find, start]) => ({ file, find, replace: `${start}${value};` })),
    );
    if (only === undefined || others.length > 0)
      throw new Error(`the constant ${name} must be declared exactly once`);
    return only;
  });
  return applyBug({ id: 'sweep', title: '', why: '', breaks: [], changes: [...values, ...changes] }, files);
}
