import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { applyBug, PatchError } from '../submission/patch.ts';
import { readBug } from '../submission/read-bug.ts';
import { bundleOwnSources, bundleSources, type BundleOptions } from './bundle.ts';
import { ingestFolder, readSubmission } from '../submission/ingest.ts';
import { Refusal, digestSources, type Sources } from '../submission/sources.ts';
import { digest } from './kept-output.mjs';
import { bundleOf } from './program-cache.ts';
import type { BuildOutcome, Bundle } from './build-request.ts';
import type { LabInfo } from '../lab-info.ts';
import { BUILD_PROGRAM } from './programs.ts';
import { writeCachedJson, readCachedJson } from '../cache.ts';
import { IS_CHECKOUT, PREBUILT_FOLDER } from '../repo.ts';

/** See {@link buildFolder}. */
export interface BuildFolderOptions {
  /** Puts absolute paths in the source map, for a debugger. */
  readonly debug?: boolean;
  /** Keeps unused code in the bundle. */
  readonly isWhole?: boolean;
}

/** Bundles the lab's entry file and its imports from sources that were already read. */
export async function buildSources(
  sources: Sources,
  lab: Pick<LabInfo, 'entry'>,
  options: BuildFolderOptions = {},
): Promise<BuildOutcome> {
  const debug = options.debug === true;
  return bundleSources(sources, lab.entry, { name: sources.name, ...options, debug, keepsSources: true });
}

/** Reads and bundles the user's own folder or archive. */
export async function buildFolder(
  path: string,
  lab: Pick<LabInfo, 'entry'>,
  options: BuildFolderOptions = {},
): Promise<BuildOutcome> {
  const read = await readSubmission({ name: basename(path), path }, { isOwn: true });
  return read.ok ? buildSources(read.sources, lab, options) : read;
}

/**
 * Bundles the lab's reference from its library's `src` folder and the libraries it imports.
 *
 * @param patchFile a bug file to apply in memory; see submission/patch.ts.
 */
export async function buildReference(
  lab: Pick<LabInfo, 'reference' | 'libraries'>,
  patchFile?: string,
  options: BuildFolderOptions = {},
): Promise<BuildOutcome> {
  return refusable(async () => {
    const { folder, entry } = splitReference(lab.reference);
    if (patchFile === undefined && options.debug !== true && !IS_CHECKOUT) {
      const prebuilt = readPrebuilt(prebuiltReference(lab, PREBUILT_FOLDER));
      if (prebuilt !== undefined) return { ok: true, bundle: { ...prebuilt, isReference: true } };
    }
    const sources = withLibraries(ingestFolder(folder, { isOwn: true }), lab.libraries);
    const given: BundleOptions = { name: 'reference', ...options, debug: options.debug === true };
    if (patchFile === undefined) return bundleReference(sources, entry, given);
    const bug = readBug(patchFile);
    const patched: Sources = { ...sources, files: applyBug(bug, sources.files) };
    return bundleSources(patched, entry, { ...given, name: `reference + ${bug.id}` });
  });
}

/**
 * The files of a lab's reference, keyed by their paths in its `src` folder. Files of imported libraries have the
 * library's name as a prefix, as in `@lockstep/rsm/waiters.ts`.
 */
export interface ReferenceSources {
  readonly files: ReadonlyMap<string, string>;
  /** Returns the absolute path of a file. */
  pathOf(file: string): string;
  /** Bundles the reference with some files replaced. The code is trusted, so this needs no child process. */
  bundleWith(name: string, changed: ReadonlyMap<string, string>): Promise<BuildOutcome>;
}

/** Reads the lab's reference once, for building many variants of it. */
export function readReference(lab: Pick<LabInfo, 'reference' | 'libraries'>): ReferenceSources {
  const { folder, entry } = splitReference(lab.reference);
  const sources = withLibraries(ingestFolder(folder, { isOwn: true }), lab.libraries);
  return {
    files: sources.files,
    pathOf: (file) => {
      const [library, folder] = [...(sources.libraries?.roots ?? [])].find(([name]) =>
        file.startsWith(name),
      ) ?? ['', sources.root];
      return join(folder, file.slice(library.length));
    },
    bundleWith: (name, changed) => {
      const variant: Sources = { ...sources, files: new Map([...sources.files, ...changed]) };
      return bundleOwnSources(variant, entry, { name, debug: false });
    },
  };
}

/** Adds each library's files to the sources, in a folder named after the library. */
function withLibraries(sources: Sources, libraries: LabInfo['libraries']): Sources {
  const files = new Map(sources.files);
  const entries = new Map<string, string>();
  const roots = new Map<string, string>();
  for (const [name, reference] of Object.entries(libraries)) {
    const { folder, entry } = splitReference(reference);
    for (const [path, content] of ingestFolder(folder, { isOwn: true }).files)
      files.set(`${name}/${path}`, content);
    entries.set(name, `${name}/${entry}`);
    roots.set(`${name}/`, folder);
  }
  return { ...sources, files, libraries: { entries, roots } };
}

/** Bundles a reference, using the cache unless the sources or the build program have changed. */
async function bundleReference(
  sources: Sources,
  entry: string,
  options: BundleOptions,
): Promise<BuildOutcome> {
  const program = await bundleOf(BUILD_PROGRAM);
  const parts = [
    digestSources(sources.files),
    sources.root,
    ...(sources.libraries?.roots.values() ?? []),
    entry,
    JSON.stringify(options),
    basename(program),
  ];
  const note = `reference-${digest(parts.join('\n')).slice(0, 16)}`;
  const known = readCachedJson(note, (data) => data as Bundle);
  if (known !== undefined) return { ok: true, bundle: { ...known, isReference: true } };
  const outcome = await bundleSources(sources, entry, options);
  if (!outcome.ok) return outcome;
  writeCachedJson(note, outcome.bundle);
  return { ok: true, bundle: { ...outcome.bundle, isReference: true } };
}

/** Returns the path of a lab's prebuilt reference in the folder `programs`. */
export function prebuiltReference(lab: Pick<LabInfo, 'reference'>, programs: string): string {
  return join(programs, `reference-${basename(dirname(splitReference(lab.reference).folder))}.json`);
}

/**
 * Reports whether this edition has the lab's reference. A student edition omits the references of the labs that
 * students must solve.
 */
export function hasReference(lab: Pick<LabInfo, 'reference'>): boolean {
  return existsSync(lab.reference) || existsSync(prebuiltReference(lab, PREBUILT_FOLDER));
}

function readPrebuilt(file: string): Bundle | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Bundle;
  } catch {
    return undefined;
  }
}

/** A reference's sources are the files in its entry's folder and below it. */
function splitReference(reference: string): { folder: string; entry: string } {
  return { folder: dirname(reference), entry: basename(reference) };
}

async function refusable(build: () => Promise<BuildOutcome>): Promise<BuildOutcome> {
  try {
    return await build();
  } catch (error) {
    if (error instanceof Refusal) return { ok: false, code: error.code, message: error.text };
    if (error instanceof PatchError) return { ok: false, code: 'bad-patch', message: error.text };
    throw error;
  }
}
