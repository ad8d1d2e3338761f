import { msg } from '@lockstep/sentences';
import { hasMark, writeWhole } from '@lockstep/files';
import { engine, otherLanguage, ReferenceCache, type LoadedImplementation } from '@lockstep/runs';
import type { Bundle, LabInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { readdirSync, readFileSync, rmSync, statSync, utimes } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import * as z from 'zod';
import { testIds } from '../labs/choose.ts';
import { UsageError } from '../terminal/exit.ts';
import { shortPath } from '../terminal/shell.ts';
import { findSuites, resolveRecordedPath } from './failure-source.ts';
import type { KnownFailure } from './known-failures.ts';
import { loadSuites } from './load.ts';

/** The folder for saved bundles, next to the failure files. Each file is named after the bundle's hash. */
const FOLDER = 'code';

/** How many bundles to keep. We keep the ones that failed most recently. */
const MAX_BUNDLES = 40;

/** A failure's file may be in any folder, which may have a `code` of its own. */
const BUNDLE_START = /^\{"name":".*?","hash":"\w+","js":"/;

const bundleSchema = z.strictObject({ name: z.string(), hash: z.string(), js: z.string(), map: z.string() });

/** Saves the code that failed, so that it can still be replayed after the student has changed it. */
export function saveFailedCode(
  failures: string,
  { bundle, layers }: Pick<LoadedImplementation, 'bundle' | 'layers'>,
): void {
  const own = Object.values(layers).flatMap((layer) => (layer.path === undefined ? [] : [layer.bundle]));
  const folder = resolve(failures, FOLDER);
  // Rewrite existing files too, because their modification time records when the code last failed.
  const written = [bundle, ...own].map(({ name, hash, js, map }) => {
    writeWhole(join(folder, `${hash}.json`), JSON.stringify({ name, hash, js, map }));
    return `${hash}.json`;
  });
  // Another `lockstep test` may be writing its temporary files here, or deleting old ones.
  const others = readdirSync(folder)
    .filter((name) => name.endsWith('.json') && !written.includes(name))
    .map((name) => join(folder, name))
    .filter((path) => hasMark(path, BUNDLE_START))
    .map((path) => ({ path, time: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.time - a.time);
  for (const { path } of others.slice(MAX_BUNDLES - written.length)) rmSync(path, { force: true });
}

/** Loads the code as it was when the failure was recorded. */
export async function loadRecorded(
  labs: readonly LabInfo[],
  lab: LabInfo,
  failure: Failure,
  file: string,
): Promise<LoadedImplementation> {
  const suites = findSuites(failure, file, testIds(lab)).map((path) => resolve(path));
  const references = new ReferenceCache(engine, labs);
  const layers: Record<string, LoadedImplementation['layers'][string]> = {};
  for (const [id, { path, lab: other, hash }] of Object.entries(failure.layers)) {
    const reference = await references.bundleIfThere(id);
    const spare = reference === undefined ? {} : { reference };
    if (path !== undefined)
      layers[id] = { bundle: readCode(file, hash), path: pathFromHere(path, file), ...spare };
    else if (other !== undefined)
      layers[id] = { bundle: await references.bundle(other), lab: other, ...spare };
    else layers[id] = { bundle: await references.bundle(id) };
  }
  const bundle = await readRunnable(file, failure.implementation.hash, failure);
  const [whole, { dialect, source }] = [await loadSuites(lab, suites), failure];
  const language = dialect && (await otherLanguage());
  const extra = language?.extraPartOf?.(lab, dialect?.edition);
  const parts = extra ? [...whole.parts, extra.part] : dialect && language?.partsOf?.(lab, dialect);
  return {
    lab: { ...whole, ...(dialect && { dialect }), ...(parts && { parts }) },
    source: source.path === undefined ? source : { ...source, path: pathFromHere(source.path, file) },
    bundle,
    layers,
    suites,
  };
}

/** A failure's paths start where its test ran, which may not be the current folder. */
function pathFromHere(path: string, file: string): string {
  const found = resolveRecordedPath(path, file);
  return found === undefined ? path : shortPath(resolve(found));
}

/** Replaces the student's code with the version that had a failure. Returns nothing if that can't run. */
export async function withRecordedCode(
  now: LoadedImplementation,
  { implementation, layers, file }: KnownFailure,
): Promise<LoadedImplementation | undefined> {
  try {
    const below = Object.entries(now.layers).map(([id, layer]) => [
      id,
      layer.path === undefined ? layer : { ...layer, bundle: readCode(file, layers[id]?.hash ?? '') },
    ]);
    const bundle = await readRunnable(file, implementation.hash, now.lab);
    return { ...now, bundle, layers: Object.fromEntries(below) };
  } catch {
    return undefined;
  }
}

/** Keeps the code of a failure from being deleted for its age. */
export function extendCodeRetention({ implementation, layers, file }: KnownFailure): void {
  for (const { hash } of [implementation, ...Object.values(layers)])
    utimes(codePath(file, hash), new Date(), new Date(), () => undefined);
}

/** True if the code that failed is saved next to the failure's file, and can run. */
export function hasSavedCode(failure: Failure, file: string): Promise<boolean> {
  return readRunnable(file, failure.implementation.hash, failure).then(
    () => true,
    () => false,
  );
}

function codePath(file: string, hash: string): string {
  return join(dirname(resolve(file)), FOLDER, `${hash}.json`);
}

function readCode(file: string, hash: string): Bundle {
  try {
    return bundleSchema.parse(JSON.parse(readFileSync(codePath(file, hash), 'utf8')));
  } catch {
    throw new UsageError(
      msg`The code that failed isn't saved next to ${file}. "lockstep test" saves it only on the machine
          where the test ran. Leave out --recorded to run the current code.`,
    );
  }
}

/** A saved program in another language contains the runtime of the version that compiled it. */
async function readRunnable(
  file: string,
  hash: string,
  { dialect }: Pick<LabInfo, 'dialect'>,
): Promise<Bundle> {
  const bundle = readCode(file, hash);
  if (dialect === undefined || (await otherLanguage()).canRun(bundle)) return bundle;
  throw new UsageError(
    'Another version of Lockstep compiled the code that failed. Leave out --recorded to run the current code.',
  );
}
