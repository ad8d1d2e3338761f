/* The failures that a solution has had. Each has its own small file, so commands that run at once lose none. */
import { writeWhole } from '@lockstep/files';
import { DATA_RACE, toJson, type LoadedImplementation, type LoadedLayer } from '@lockstep/runs';
import { RACE_VARIABLE, type RequestedRun } from '@lockstep/test-harness/runner';
import { failureFileName, failureSchema, parseFailure, type Failure } from '@lockstep/test-harness/trace';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { testIds } from '../labs/choose.ts';
import { upgradeNote } from './migrations/known-failure.ts';
import { outputFolder, outputFoldersOf, pathsIn } from './output-folder.ts';
import { rootOf } from './own-work.ts';

/** Each costs a run in every `lockstep test`. */
const MAX_PER_TEST = 3;

const code = z.object({ hash: z.string().regex(/^\w+$/) });

/** A note describes its run as the failure's file does. It needs a copy, because a later run can replace that file. */
const noteSchema = z.object({
  ...failureSchema.pick({ seed: true, overrides: true, plan: true, source: true }).shape,
  test: z.string(),
  verdict: z.object({ kind: z.string(), property: z.string() }),
  implementation: code,
  layers: z.record(z.string(), code.extend({ path: z.string().exactOptional() })),
  /** The {@link folderId} of the code, and of each layer. */
  folders: z.array(z.string()),
  foundAt: z.number(),
  /** The versions of the code on which the failure was too rare to check. */
  checked: z.array(z.string()),
  /** What the checks of the latest version have counted so far. */
  evidence: z
    .object({
      version: z.string(),
      nextSeed: z.int(),
      oldRuns: z.int(),
      oldFailures: z.int(),
      newRuns: z.int(),
    })
    .optional(),
  /** True once it's fixed, or a later failure has taken its place. Its seed is still repeated. */
  isSettled: z.boolean(),
});

/** A failure that `lockstep test` repeats. */
export interface KnownFailure extends z.infer<typeof noteSchema> {
  /** The failure's file. The code that failed is next to it. */
  readonly file: string;
  /** Where this note is stored, if it is. */
  readonly path?: string;
}

type Solution = Pick<LoadedImplementation, 'lab' | 'source' | 'bundle' | 'layers'>;

/** Describes a failure's file in the same way as a stored note. */
export function asKnown(failure: Failure, file: string): KnownFailure {
  const { test, seed, overrides, plan, verdict, source, implementation, layers } = failure;
  const run = { test: test.id, seed, overrides, plan, verdict, source, implementation, layers };
  return { ...run, folders: [], foundAt: Date.now(), checked: [], isSettled: false, file };
}

/** True if two runs make the same choices. A test and a seed aren't enough, because a search changes the rest. */
export function hasSameChoices(one: RequestedRun, other: RequestedRun): boolean {
  const choicesOf = ({ test, seed, overrides = {}, plan = null }: RequestedRun): unknown =>
    JSON.parse(JSON.stringify([test, seed, overrides, plan]));
  return isDeepStrictEqual(choicesOf(one), choicesOf(other));
}

/** Lists the known failures of a solution on these layers, oldest first. Our own code has none. */
export function knownFailures(loaded: Solution): KnownFailure[] {
  if (loaded.source.kind !== 'folder') return [];
  const seesRaces = loaded.source.env?.includes(RACE_VARIABLE) === true;
  return outputFoldersOf(loaded)
    .flatMap((output) => {
      followRenaming(output, loaded);
      return notesIn(notesFolder(output, loaded));
    })
    .filter(({ verdict }) => seesRaces || verdict.property !== DATA_RACE)
    .sort((a, b) => a.foundAt - b.foundAt);
}

/** Lists the saved failures of this version of the code, rare or not, on these layers or on ours. */
export function failuresOfCode(loaded: Solution): KnownFailure[] {
  const saved = outputFoldersOf(loaded)
    .flatMap((output) => pathsIn(join(output, 'failures'), `${loaded.lab.id}-`))
    .flatMap((file) => (file.endsWith('.json') ? readSaved(file) : []));
  return saved.filter(
    ({ test, implementation, layers }) =>
      testIds(loaded.lab).includes(test) &&
      implementation.hash === loaded.bundle.hash &&
      Object.entries(layers).every(
        ([id, { path, hash }]) => path === undefined || hash === loaded.layers[id]?.bundle.hash,
      ),
  );
}

/** Remembers a failure whose file is in the {@link outputFolder}. */
export function remember(loaded: LoadedImplementation, failure: Failure): void {
  if (loaded.source.kind !== 'folder' || failure.verdict.notImplemented === true) return;
  const earlier = knownFailures(loaded).filter(({ test }) => test === failure.test.id);
  const open = earlier.filter(({ isSettled }) => !isSettled);
  // Older notes stay. Otherwise a half-finished edit, which fails every seed, would stand in for a rare bug.
  if (open.some((one) => hasSameChoices(one, { ...failure, test: failure.test.id }))) return;
  const kept = [...new Set([...open, ...earlier])].slice(0, MAX_PER_TEST - 1);
  for (const one of earlier)
    if (!kept.includes(one) || one.seed === failure.seed) rmSync(one.path ?? '', { force: true });
  const name = failureFileName(failure.test.id, failure.seed);
  saveNote({
    ...asKnown(failure, name),
    folders: foldersOf(loaded),
    path: join(notesFolder(resolve(outputFolder(loaded)), loaded), name),
  });
}

/** Stores a note's changes. */
export function saveNote(known: KnownFailure): void {
  try {
    if (known.path !== undefined) writeWhole(known.path, toJson(noteSchema.parse(known)));
  } catch {
    // In a folder that can't be written, the failure's own file has already caused a warning.
  }
}

/** Paths are relative, so that the notes survive when the project moves. */
function notesFolder(output: string, { lab, source, layers }: Solution): string {
  const place = (path: string): string => relative(output, rootOf(path));
  const solution = [
    place(source.path ?? '.'),
    lab.dialect?.id,
    Object.values(layers).map((layer) => (layer.path === undefined ? layer.lab : place(layer.path))),
    variablesOf(source),
  ];
  const key = createHash('sha256').update(JSON.stringify(solution)).digest('hex').slice(0, 8);
  return join(output, 'known', `${lab.id}-${key}`);
}

/** Moves the notes that a solution has under its former name. */
function followRenaming(output: string, loaded: Solution): void {
  const own = notesFolder(output, loaded);
  for (const folder of pathsIn(join(output, 'known'), `${loaded.lab.id}-`)) {
    const notes = folder === own ? [] : notesIn(folder);
    if (!notes.some((note) => isRenamed(note, output, loaded))) continue;
    for (const note of notes) {
      const path = join(own, basename(note.file));
      saveNote({ ...note, source: loaded.source, folders: foldersOf(loaded), path });
      if (existsSync(path)) rmSync(note.path ?? '', { force: true });
    }
  }
}

/** A folder has been renamed if it has kept its id, or if it has the code of a folder that is gone. */
function isRenamed(note: KnownFailure, output: string, { source, bundle, layers }: Solution): boolean {
  const isSame = (
    was: KnownFailure['layers'][string] | undefined,
    now: LoadedLayer,
    place: number,
  ): boolean =>
    was?.path === undefined || now.path === undefined
      ? was?.path === now.path && was?.hash === now.bundle.hash
      : note.folders[place] === folderId(now.path) ||
        (was.hash === now.bundle.hash && !existsSync(resolve(output, '..', was.path)));
  return (
    isDeepStrictEqual(variablesOf(note.source), variablesOf(source)) &&
    isSame({ ...note.source, ...note.implementation }, { ...source, bundle }, 0) &&
    Object.entries(layers).every(([id, layer], i) => isSame(note.layers[id], layer, i + 1))
  );
}

function variablesOf({ env = [] }: Solution['source']): string[] {
  return env.filter((pair) => pair !== RACE_VARIABLE);
}

function foldersOf({ source, layers }: Solution): string[] {
  return [source, ...Object.values(layers)].map(({ path }) => (path === undefined ? '' : folderId(path)));
}

/** Identifies a folder under any name. A new folder can reuse an inode, so the id needs the time of creation too. */
export function folderId(path: string): string {
  const stats = statSync(rootOf(path), { bigint: true, throwIfNoEntry: false });
  return stats === undefined || stats.birthtimeNs === 0n ? rootOf(path) : `${stats.ino}-${stats.birthtimeNs}`;
}

/** Deleting a failure's file forgets it. */
function notesIn(folder: string): KnownFailure[] {
  return pathsIn(folder).flatMap((path) => {
    const file = join(folder, '../../failures', basename(path));
    try {
      if (existsSync(file)) return { ...readCachedJson(path, file), file, path };
      if (path.endsWith('.json')) rmSync(path);
    } catch {
      // A damaged note must not keep the tests from running.
    }
    return [];
  });
}

function readCachedJson(path: string, file: string): z.infer<typeof noteSchema> {
  const note = JSON.parse(readFileSync(path, 'utf8')) as object;
  return noteSchema.parse(upgradeNote(note, file));
}

function readSaved(file: string): KnownFailure[] {
  try {
    return [asKnown(parseFailure(readFileSync(file, 'utf8')), file)];
  } catch {
    return [];
  }
}
