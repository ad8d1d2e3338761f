import { msg } from '@lockstep/sentences';
import {
  engine,
  findLayer,
  isGoWorkFolder,
  ReferenceCache,
  workFolder,
  type LoadedImplementation,
  type LoadedLayer,
} from '@lockstep/runs';
import { readWorkSettings } from '@lockstep/runs/work-settings';
import { ARCHIVE_NAME } from '@lockstep/test-harness/load';
import { hasReference, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { findLab } from '../labs/choose.ts';
import { scoringOf } from '../labs/course-scoring.ts';
import { BrokenWork, UsageError } from '../terminal/exit.ts';
import { shortPath } from '../terminal/shell.ts';
import { buildWork } from './build-work.ts';
import { ownWork, withModule } from './own-work.ts';

/** The command-line options that choose a lab's lower layers. */
export interface LayerOptions {
  /** `LAYER=FOLDER`, `LAYER=reference`, or `LAYER=LAB` to use the reference of another lab with the same contract. */
  readonly with?: readonly string[];
  /** The code that runs on the layers. The student's own layers are looked for next to it. */
  readonly impl?: string;
  /** Puts absolute paths in source maps, for a debugger. */
  readonly debug?: boolean;
}

/** Bundles a lab's lower layers. Without `--with`, it uses the work folder's settings, or else the grader's. */
export async function loadLayers(
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: LayerOptions,
): Promise<Record<string, LoadedLayer>> {
  for (const choice of options.with ?? []) readChoice(lab, choice);
  const references = new ReferenceCache(engine, labs);
  const layers: Record<string, LoadedLayer> = {};
  for (const id of lab.layers) {
    const layer = await loadLayer(references, labs, lab, id, options);
    // Some tests need optional methods that only the reference may have.
    const reference =
      (layer.path ?? layer.lab) === undefined ? undefined : await references.bundleIfThere(id);
    layers[id] = { ...layer, ...(reference && { reference }) };
  }
  return layers;
}

/** Replaces each of the student's layers with ours, if this edition has it. */
export function onOurLayers(loaded: LoadedImplementation): LoadedImplementation {
  const layers = Object.entries(loaded.layers).map(([id, layer]): [string, LoadedLayer] => [
    id,
    layer.path === undefined || layer.reference === undefined ? layer : { bundle: layer.reference },
  ]);
  return { ...loaded, layers: Object.fromEntries(layers) };
}

/** Lists the user's folders that {@link loadLayers} reads, for `--watch`. */
export function layerFolders(labs: readonly LabInfo[], lab: LabInfo, options: LayerOptions): string[] {
  if (options.impl !== undefined && isGoWorkFolder(withModule(options.impl))) return [];
  return lab.layers.map((id) => choiceFor(labs, lab, id, options)).filter((path) => existsSync(path));
}

/** Returns a folder, a lab or `reference`. */
function choiceFor(labs: readonly LabInfo[], lab: LabInfo, id: string, options: LayerOptions): string {
  const { with: choices = [], impl } = options;
  const below = findLayer(labs, id);
  const chosen = new Map(choices.map((choice) => readChoice(lab, choice))).get(id) ?? namedIn(impl, lab, id);
  if (chosen === 'reference' && !hasReference(below))
    throw new UsageError(msg`Your course has no reference for ${below.id}.`);
  const isOwn = !hasReference(below) || (impl !== undefined && scoringOf(lab).layers === 'own');
  return chosen ?? (isOwn ? ownLayer(assignedLab(labs, lab, id), impl) : 'reference');
}

/** Returns the layer that a work folder names for vitest and Nx. Otherwise `test` could pass where those fail. */
function namedIn(impl: string | undefined, lab: LabInfo, id: string): string | undefined {
  if (impl === undefined) return undefined;
  const settings = readWorkSettings(resolve(impl));
  if (settings.lab !== lab.id) return undefined;
  const choice = settings.layers?.find((layer) => layer.id === id)?.choice;
  if (!choice) return undefined;
  return isAbsolute(choice) ? shortPath(choice) : choice;
}

/** Lists the lower layers that belong in a submission: those of `--with`, or all if the course grades on them. */
export function layersToHandIn(
  labs: readonly LabInfo[],
  lab: LabInfo,
  options: LayerOptions,
): [LabInfo, string][] {
  const chosen = new Map((options.with ?? []).map((choice) => readChoice(lab, choice)));
  return lab.layers
    .filter((id) => chosen.has(id) || scoringOf(lab).layers === 'own')
    .map((id) => {
      const below = assignedLab(labs, lab, id);
      const path = chosen.get(id) ?? ownLayer(below, options.impl);
      // Only a course's terms say which lab the grader expects.
      return [lab.course === undefined ? labOfLayer(labs, below, path) : below, path];
    });
}

/** Returns the lab that students write as one of a lab's layers. */
export function assignedLab(labs: readonly LabInfo[], { standIns }: LabInfo, id: string): LabInfo {
  return findLab(labs, standIns?.[id] ?? id);
}

/** Finds the student's code for a lower layer, where the grader would find it. */
function ownLayer(below: LabInfo, impl: string | undefined): string {
  if (impl === undefined) return ownWork(below, '--with');
  if (ARCHIVE_NAME.test(impl)) return impl;
  const near = [join(impl, workFolder(below)), join(impl, '..', below.id), impl, join(impl, 'src')];
  return near.find((folder) => existsSync(join(folder, below.entry))) ?? ownWork(below, '--with');
}

/** The error for `--with` if either layer is in Go. */
export function mixedLayers(): UsageError {
  return new UsageError('--with works only with TypeScript. A solution in Go always runs on its own Raft.');
}

/** Parses `--with LAYER=CHOICE`. */
function readChoice(lab: LabInfo, choice: string): [id: string, path: string] {
  const [id = '', path = ''] = choice.split(/=(.*)/s, 2);
  if (!lab.layers.includes(id)) {
    const [all, { title }] = [lab.layers.join(', '), lab];
    throw all === ''
      ? new UsageError(msg`--with ${choice} doesn't apply: ${title} has no lower layer.`)
      : new UsageError(msg`--with ${choice} doesn't name a layer of ${title}, which runs on ${all}.`);
  }
  if (path === '') throw new UsageError(msg`--with ${choice} must be ${id}=FOLDER or ${id}=reference.`);
  return [id, path];
}

/** Returns the lab that a layer's folder was written for, such as Paxos in place of Raft. */
export function labOfLayer(labs: readonly LabInfo[], below: LabInfo, path: string): LabInfo {
  const alike = labs.filter(({ contract }) => contract === below.contract);
  return [below, ...alike].find(({ entry }) => existsSync(join(path, entry))) ?? below;
}

async function loadLayer(
  references: ReferenceCache,
  labs: readonly LabInfo[],
  lab: LabInfo,
  id: string,
  options: LayerOptions,
): Promise<LoadedLayer> {
  const [below, choice] = [assignedLab(labs, lab, id), choiceFor(labs, lab, id, options)];
  const alike = labs.filter((one) => one.contract === below.contract);
  // A folder takes precedence over a lab with the same name.
  const named = existsSync(resolve(choice)) ? undefined : alike.find((one) => one.id === choice);
  const ours = choice === 'reference' ? findLayer(labs, id) : named;
  if (ours === undefined) return loadFolder(labOfLayer(labs, below, choice), choice, options);
  if (!hasReference(ours)) return loadFolder(ours, ownWork(ours), options);
  return { bundle: await references.bundle(ours.id), ...(ours.id !== id && { lab: ours.id }) };
}

/** @param written the lab that the folder was written for. */
async function loadFolder(
  written: LabInfo,
  path: string,
  { debug = false }: LayerOptions,
): Promise<LoadedLayer> {
  if (isGoWorkFolder(path) && !existsSync(join(path, written.entry))) throw mixedLayers();
  const built = await buildWork(resolve(path), written, { debug });
  if (!built.ok) throw new BrokenWork(built.message);
  return { bundle: built.bundle, path: shortPath(resolve(path)) };
}
