/* The failures that a solution has had. Each has its own small file, so commands that run at once lose none. */
import { DATA_RACE, toJson, writeWhole, type Loaded } from '@lockstep/runs';
import { RACE_VARIABLE } from '@lockstep/test-harness/runner';
import { failureFileName, type Failure } from '@lockstep/test-harness/trace';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import * as z from 'zod';
import { outputFolder, outputFoldersOf } from './output-folder.ts';
import { rootOf } from './own-work.ts';

/** Each costs a run in every `lockstep test`. */
const MOST_PER_TEST = 3;

const code = z.object({ hash: z.string().regex(/^\w+$/) });
const noteSchema = z.object({
  test: z.string(),
  seed: z.string(),
  overrides: z.record(z.string(), z.number()),
  verdict: z.object({ kind: z.string(), property: z.string() }),
  implementation: code,
  layers: z.record(z.string(), code),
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

type Solution = Pick<Loaded, 'lab' | 'source' | 'layers'>;

/** Describes a failure's file in the same way as a stored note. */
export function asKnown(failure: Failure, file: string): KnownFailure {
  const { test, seed, overrides, verdict, implementation, layers } = failure;
  const run = { test: test.id, seed, overrides, verdict, implementation, layers };
  return { ...run, foundAt: Date.now(), checked: [], isSettled: false, file };
}

/** Lists the known failures of a solution on these layers, oldest first. Our own code has none. */
export function knownFailures(loaded: Solution): KnownFailure[] {
  if (loaded.source.kind !== 'folder') return [];
  const seesRaces = loaded.source.env?.includes(RACE_VARIABLE) === true;
  return outputFoldersOf(loaded)
    .flatMap((output) => {
      const folder = notesFolder(output, loaded);
      const names = existsSync(folder) ? readdirSync(folder) : [];
      return names.flatMap((name) => readNote(join(folder, name), join(output, 'failures', name)));
    })
    .filter(({ verdict }) => seesRaces || verdict.property !== DATA_RACE)
    .sort((a, b) => a.foundAt - b.foundAt);
}

/** Remembers a failure whose file is in the {@link outputFolder}. */
export function remember(loaded: Loaded, failure: Failure): void {
  if (loaded.source.kind !== 'folder' || failure.verdict.notImplemented === true) return;
  const earlier = knownFailures(loaded).filter(({ test }) => test === failure.test.id);
  const open = earlier.filter(({ isSettled }) => !isSettled);
  // Older notes stay. Otherwise a half-finished edit, which fails every seed, would stand in for a rare bug.
  if (open.some(({ seed }) => seed === failure.seed)) return;
  const kept = [...new Set([...open, ...earlier])].slice(0, MOST_PER_TEST - 1);
  for (const one of earlier)
    if (!kept.includes(one) || one.seed === failure.seed) rmSync(one.path ?? '', { force: true });
  const name = failureFileName(failure.test.id, failure.seed);
  saveNote({
    ...asKnown(failure, name),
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
    (source.env ?? []).filter((pair) => pair !== RACE_VARIABLE),
  ];
  const key = createHash('sha256').update(JSON.stringify(solution)).digest('hex').slice(0, 8);
  return join(output, 'known', `${lab.id}-${key}`);
}

/** Deleting a failure's file forgets it. */
function readNote(path: string, file: string): KnownFailure[] {
  try {
    if (existsSync(file))
      return [{ ...noteSchema.parse(JSON.parse(readFileSync(path, 'utf8'))), file, path }];
    if (path.endsWith('.json')) rmSync(path);
  } catch {
    // A damaged note must not keep the tests from running.
  }
  return [];
}
