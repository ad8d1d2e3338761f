import { writeWhole } from '@lockstep/files';
import { existsSync } from 'node:fs';
import { join, dirname } from 'node:path';
import { entryFile } from '@lockstep/test-harness/programs';
import {
  type Bundle,
  type Job,
  type LabInfo,
  type Row,
  type JobOutcome,
} from '@lockstep/test-harness/runner';
import * as z from 'zod';
import type { Store } from './store.ts';

/** Everything in a job except its code. */
type Settings = Omit<Job, 'lab' | 'implementation' | 'layers' | 'references' | 'suites' | 'spentMs'>;

const hashes = z.record(z.string(), z.string());

/** A job as stored in Redis. It refers to code by hash. */
const packedSchema = z.strictObject({
  lab: z.string(),
  dialect: z.strictObject({ id: z.literal('go'), edition: z.string(), compiler: z.string() }).exactOptional(),
  implementation: z.string(),
  layers: hashes,
  references: hashes.exactOptional(),
  suites: z.array(z.string()),
  /**
   * Seeds, limits and other settings. They need no validation, because the grader and the worker run the same
   * version.
   */
  settings: z.custom<Settings>((value) => typeof value === 'object' && value !== null),
});

/** A job that is stored in Redis. */
export interface PackedJob {
  /** A hash of the job's inputs. Every grader computes the same id for the same job. */
  readonly id: string;
  /** Hashes of the code that the job needs. */
  readonly needs: readonly string[];
}

/** Stores a job and the code it needs. */
export async function packJob(store: Store, job: Job): Promise<PackedJob> {
  const { lab, implementation, layers, references, suites = [], earlier = [], spentMs: _, ...rest } = job;
  const put = (bundle: Bundle): Promise<string> => store.put(JSON.stringify(bundle));
  const putAll = async (bundles: Readonly<Record<string, Bundle>>): Promise<Record<string, string>> =>
    Object.fromEntries(
      await Promise.all(
        Object.entries(bundles).map(async ([id, bundle]) => [id, await put(bundle)] as const),
      ),
    );
  const packed: z.infer<typeof packedSchema> = {
    lab: lab.id,
    ...(lab.dialect === undefined ? {} : { dialect: lab.dialect }),
    implementation: await put(implementation),
    layers: await putAll(layers),
    ...(references === undefined ? {} : { references: await putAll(references) }),
    suites: await Promise.all(suites.map(async (path) => store.put(await bundledSuite(path)))),
    settings: { ...rest, earlier: relevantRows(earlier) },
  };
  const id = await store.put(JSON.stringify(packed));
  const below = [...Object.values(packed.layers), ...Object.values(packed.references ?? {})];
  return { id, needs: [packed.implementation, ...below, ...packed.suites] };
}

/**
 * Reduces earlier rows to what a job needs: which tests passed, and which runs crashed their process. Wall times are
 * dropped because they would change the job's id.
 */
function relevantRows(rows: readonly Row[]): Row[] {
  const passed = new Set<string>();
  return rows.flatMap((row): Row[] => {
    const isPass = row.verdict.status === 'pass';
    if (isPass ? passed.has(row.test) : row.traceHash !== '' || row.notRun === true) return [];
    if (isPass) passed.add(row.test);
    const { test, seed, verdict, traceHash, simulatedMs, counters } = row;
    const nothing = { reached: [], faults: {}, bounds: [], plan: null, wallMs: 0 };
    return [{ test, seed, verdict, traceHash, simulatedMs, counters, ...nothing }];
  });
}

/**
 * Loads a job from the store. Returns `undefined` if part of it has expired.
 *
 * @param folder where to write the job's suite files.
 */
export async function unpackJob(
  store: Store,
  id: string,
  labs: readonly LabInfo[],
  folder: string,
): Promise<Job | undefined> {
  const text = await store.get(id);
  if (text === undefined) return undefined;
  const packed = packedSchema.parse(JSON.parse(text));
  const lab = labs.find((one) => one.id === packed.lab);
  if (lab === undefined) throw new Error(`there is no lab ${packed.lab} here`);
  const code = await readAll(store, [
    packed.implementation,
    ...Object.values(packed.layers),
    ...Object.values(packed.references ?? {}),
  ]);
  const suites = await Promise.all(packed.suites.map((hash) => writeSuite(store, hash, folder)));
  if (code === undefined || suites.includes(undefined)) return undefined;
  const bundleOf = (hash: string): Bundle => JSON.parse(code.get(hash) ?? '') as Bundle;
  const bundlesOf = (wanted: Readonly<Record<string, string>>): Record<string, Bundle> =>
    Object.fromEntries(Object.entries(wanted).map(([layer, hash]) => [layer, bundleOf(hash)]));
  return {
    ...packed.settings,
    lab: packed.dialect === undefined ? lab : { ...lab, dialect: packed.dialect },
    implementation: bundleOf(packed.implementation),
    layers: bundlesOf(packed.layers),
    ...(packed.references === undefined ? {} : { references: bundlesOf(packed.references) }),
    ...(suites.length === 0 ? {} : { suites: suites.filter((path) => path !== undefined) }),
  };
}

async function readAll(
  store: Store,
  wanted: readonly string[],
): Promise<ReadonlyMap<string, string> | undefined> {
  const texts = new Map<string, string>();
  for (const hash of new Set(wanted)) {
    const text = await store.get(hash);
    if (text === undefined) return undefined;
    texts.set(hash, text);
  }
  return texts;
}

async function writeSuite(store: Store, hash: string, folder: string): Promise<string | undefined> {
  const path = join(folder, `${hash}.mjs`);
  if (existsSync(path)) return path;
  const text = await store.get(hash);
  if (text === undefined) return undefined;
  writeWhole(path, text, { isPrivate: true, isScratch: true });
  return path;
}

/** The prefix of BullMQ's keys. */
export const QUEUE_PREFIX = 'lockstep';

/** How many times the workers try a job that hits an internal error. After that, the grader runs it. */
export const ATTEMPTS = 2;

/** The data that BullMQ holds for a job. The rest is in the store, under the job's id. */
export interface JobData {
  /** CPU time that earlier jobs for the same code took, in ms. */
  readonly spentMs: number;
}

/** A worker's result. */
export interface QueuedOutcome extends JobOutcome {
  /** How long the job ran, in ms. Excludes time spent in the queue. */
  readonly wallMs: number;
}

/** The store's key for a job's result. */
export function resultOf(id: string): string {
  return `result-${id}`;
}

const made = new Map<string, Promise<string>>();

/**
 * Bundles a file of hidden tests with the teacher's files that it imports. The worker resolves imports of Lockstep's
 * packages.
 */
function bundledSuite(path: string): Promise<string> {
  return made.getOrInsertComputed(path, bundle);
}

async function bundle(path: string): Promise<string> {
  // Imported lazily: esbuild is large, and most classes have no hidden tests.
  const esbuild = await import('esbuild');
  const { outputFiles } = await esbuild.build({
    ...entryFile(path),
    bundle: true,
    write: false,
    packages: 'external',
    absWorkingDir: dirname(path),
    platform: 'node',
    format: 'esm',
    target: 'node26',
    charset: 'ascii',
    logLevel: 'silent',
    // Must match the setting used for the programs that run the suite.
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: false } },
  });
  return outputFiles[0]?.text ?? '';
}
