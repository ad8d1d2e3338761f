import { msg, type Text } from '@lockstep/sentences';
import { listSuites, type LoadedImplementation, type Source } from '@lockstep/runs';
import { readBug } from '@lockstep/test-harness/load';
import {
  buildReference,
  hasReference,
  REPO_ROOT,
  withSuites,
  type BuildOutcome,
  type LabInfo,
} from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { findLab } from '../labs/choose.ts';
import { BrokenWork, UsageError } from '../terminal/exit.ts';
import { shortPath } from '../terminal/shell.ts';
import { buildWork } from './build-work.ts';
import { withPaths } from './cited-files.ts';
import { loadLayers, mixedLayers } from './layers.ts';
import { loadOtherLanguage, type LanguageOptions } from './other-language.ts';
import { outputFolder } from './output-folder.ts';

/** The command-line options that choose the code to run. */
export interface ImplementationOptions extends LanguageOptions {
  /** A folder. Default: the reference. */
  readonly impl?: string;
  /** Asks for the reference, even inside a solution's folder. */
  readonly reference?: true;
  /** A bug file to apply to the reference. */
  readonly patch?: string;
  /** Lower layers: `raft=DIR`, `raft=reference`, or `raft=paxos` to use another lab's reference. */
  readonly with?: readonly string[];
  readonly suite?: readonly string[];
  /** Puts absolute paths in source maps, for a debugger. */
  readonly debug?: boolean;
  /** Keeps unused code in the bundle, so that `--reached` can report it. */
  readonly reached?: true;
}

/** Bundles the code that `chooseCode` found, and its lower layers. Throws a {@link UsageError} if that fails. */
export async function loadImplementation(
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: ImplementationOptions,
): Promise<LoadedImplementation & { readonly found?: readonly Text[] }> {
  if (options.impl !== undefined && options.patch !== undefined) {
    throw new UsageError("--patch changes the reference, so you can't combine it with --impl.");
  }
  if (options.impl?.endsWith('.ts') === true && existsSync(join(dirname(options.impl), lab.entry))) {
    throw new UsageError(msg`--impl takes a folder: ${shortPath(resolve(dirname(options.impl)))}`);
  }
  const suites = listSuites(options.suite ?? [], process.cwd(), UsageError);
  const whole = await loadSuites(lab, suites);
  if (options.reference === true && !hasReference(lab))
    throw new UsageError(msg`Your course has no reference for ${lab.id}.`);
  const { impl, refusal = refusalOf(options) } = options;
  const other =
    impl === undefined ? undefined : await loadOtherLanguage(lab, whole, impl, { ...options, refusal });
  if (other !== undefined) {
    const { lab: adapted, bundle, found } = other;
    const source = sourceOf(options);
    // A failure file outside the current folder needs the whole path.
    const path = isAbsolute(outputFolder({ lab: adapted, source })) ? { path: resolve(impl ?? '.') } : {};
    return { lab: adapted, bundle, found, layers: {}, source: { ...source, ...path }, suites };
  }
  if (options.env !== undefined) throw new UsageError('--env works only with Go.');
  const layers = await loadLayers(labs, lab, options);
  const common = { lab: whole, source: sourceOf(options), suites };
  if (options.patch !== undefined) {
    // The handouts name bug files from Lockstep's root, which may be in node_modules.
    const shipped = resolve(lab.folder, '../..', options.patch);
    const patch = !existsSync(options.patch) && existsSync(shipped) ? shipped : resolve(options.patch);
    return {
      ...common,
      source: sourceOf({ patch }),
      ...(await buildWithBug(labs, whole, patch, layers, options)),
    };
  }
  const built = await buildMain(whole, options);
  if (!built.ok) throw new BrokenWork(built.message);
  return { ...common, bundle: built.bundle, layers };
}

/** Says why these options need TypeScript, if they do. */
function refusalOf({ debug, reached, with: layers = [] }: ImplementationOptions): UsageError | undefined {
  if (debug === true || reached === true)
    return new UsageError('--inspect-brk and --reached work only with TypeScript.');
  return layers.length === 0 ? undefined : mixedLayers();
}

/** Builds the lab's reference with a bug applied, either to itself or to the reference of a lower layer. */
export async function buildWithBug(
  labs: readonly LabInfo[],
  lab: LabInfo,
  file: string,
  layers: LoadedImplementation['layers'],
  { debug = false }: Pick<ImplementationOptions, 'debug'> = {},
): Promise<Pick<LoadedImplementation, 'bundle' | 'layers'>> {
  const layer = layerOf(file) ?? catalogueOf(file, lab);
  if (layer === undefined) return { bundle: readyOf(await buildReference(lab, file, { debug })), layers };
  if (!lab.layers.includes(layer))
    throw new UsageError(msg`The bug ${shortPath(file)} belongs to a layer that ${lab.title} doesn't use.`);
  const below = readyOf(await buildReference(findLab(labs, layer), file, { debug }));
  const own = readyOf(await buildReference(lab, undefined, { debug }));
  return { bundle: { ...own, name: below.name }, layers: { ...layers, [layer]: { bundle: below } } };
}

function readyOf(outcome: BuildOutcome): LoadedImplementation['bundle'] {
  if (!outcome.ok) throw new UsageError(outcome.message);
  return outcome.bundle;
}

/** Reads the layer that a bug file names. Invalid files are reported later, by the build. */
function layerOf(file: string): string | undefined {
  try {
    return readBug(file).layer;
  } catch {
    return undefined;
  }
}

/** Derives the layer from a path such as `labs/raft/bugs/x.json`. */
function catalogueOf(file: string, { layers }: LabInfo): string | undefined {
  const lab = basename(dirname(dirname(file)));
  return layers.find((layer) => layer === lab);
}

/** Adds the tests in these suite files to the lab. */
export async function loadSuites(lab: LabInfo, suites: readonly string[]): Promise<LabInfo> {
  const missing = suites.find((path) => !existsSync(path));
  if (missing !== undefined) throw new UsageError(msg`There is no suite file ${shortPath(missing)}.`);
  if (suites.length === 0) return lab;
  try {
    return await withSuites(lab, suites);
  } catch (error) {
    // Load each file separately to find the broken one. If they all load, the error must be that two of them define
    // the same test.
    if (suites.length > 1) for (const suite of suites) await loadSuites(lab, [suite]);
    const [firstLine = ''] = error instanceof Error ? error.message.split('\n') : [];
    // The bundler names files relative to Lockstep's own folder.
    const why = withPaths(firstLine, [REPO_ROOT]);
    throw new UsageError(msg`Can't use ${suites.map(shortPath).join(', ')} as a suite: ${why}`);
  }
}

function buildMain(
  lab: LabInfo,
  { impl, debug = false, reached }: ImplementationOptions,
): Promise<BuildOutcome> {
  const options = { debug, ...(reached === undefined ? {} : { isWhole: true }) };
  if (impl !== undefined) return buildWork(resolve(impl), lab, options);
  return buildReference(lab, undefined, options);
}

function sourceOf({ impl, patch, env }: ImplementationOptions): Source {
  if (impl !== undefined)
    return { kind: 'folder', path: shortPath(resolve(impl)), ...(env && { env: [...env] }) };
  return { kind: 'reference', ...(patch === undefined ? {} : { patch: shortPath(resolve(patch)) }) };
}
