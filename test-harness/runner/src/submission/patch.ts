import { MessageError, msg, type Text } from '@lockstep/sentences';
import * as z from 'zod';

const changeSchema = z.strictObject({
  /**
   * A file of the reference, relative to its `src` folder. A library's file has the library's name as a prefix:
   * `@lockstep/rsm/waiters.ts`.
   */
  file: z.string().min(1),
  /** Text that occurs exactly once in the file. */
  find: z.string().min(1),
  replace: z.string(),
});

const bugSchema = z.strictObject({
  /** In kebab-case, and unique within the lab. */
  id: z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'must be kebab-case, like "grants-two-votes"'),
  title: z.string().min(1),
  /** The properties that the bug may break. A correct variant of the reference leaves this out. */
  breaks: z.array(z.string().min(1)).min(1).default([]),
  /** The mistake that this bug imitates, and its effect. */
  why: z.string().min(1),
  /** The id of the lower layer whose reference the bug changes. Default: the lab's own reference. */
  layer: z.string().min(1).optional(),
  /** The id of the test that catches the bug most reliably. The quick check of the catalogue runs only this test. */
  caughtBy: z.string().min(1).optional(),
  changes: z.array(changeSchema).min(1),
});

/**
 * A bug is a set of text replacements that are applied to the reference in memory, to test the suite. Each change's
 * `find` must occur exactly once in its file.
 */
export type Bug = z.infer<typeof bugSchema>;

/** A bug file is malformed, or no longer applies to the reference. */
export class PatchError extends MessageError {
  override readonly name = 'PatchError';
}

/**
 * Parses a bug file.
 *
 * @param text the file's JSON.
 * @param name the file's name, for error messages.
 * @throws {@link PatchError}
 */
export function parseBug(text: string, name: string): Bug {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new PatchError(msg`The bug file ${name} is not JSON: ${(error as Error).message}.`);
  }
  const result = bugSchema.safeParse(data);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const reason = issue?.message ?? 'unknown reason';
  throw new PatchError(
    issue?.path.length
      ? msg`The bug file ${name} is not valid at "${issue.path.join('.')}": ${reason}.`
      : msg`The bug file ${name} is not valid: ${reason}.`,
  );
}

/**
 * Returns the sources with the bug applied. All changes are matched against the original text, so their order doesn't
 * matter. They must not overlap.
 *
 * @throws {@link PatchError} if a change doesn't match exactly once.
 */
export function applyBug(bug: Bug, files: ReadonlyMap<string, string>): Map<string, string> {
  const patched = new Map(files);
  for (const file of new Set(bug.changes.map((change) => change.file))) {
    const source = files.get(file);
    if (source === undefined) {
      throw new PatchError(msg`The bug "${bug.id}" no longer fits: the reference has no file ${file}.`);
    }
    const changes = bug.changes.filter((change) => change.file === file);
    patched.set(file, applyTo(source, changes, msg`The bug "${bug.id}" no longer fits: in ${file}`));
  }
  return patched;
}

function applyTo(source: string, changes: Bug['changes'], complaint: Text): string {
  const places = changes.map(({ find, replace }) => {
    const count = occurrences(source, find);
    if (count !== 1) {
      throw new PatchError(
        count === 0
          ? msg`${complaint} the text ${excerpt(find)} does not occur; it must occur exactly once.`
          : msg`${complaint} the text ${excerpt(find)} occurs ${count} times; it must occur exactly once.`,
      );
    }
    return { start: source.indexOf(find), find, replace };
  });
  places.sort((a, b) => a.start - b.start);
  let result = '';
  let position = 0;
  for (const { start, find, replace } of places) {
    if (start < position)
      throw new PatchError(msg`${complaint} the text ${excerpt(find)} overlaps another change.`);
    result += source.slice(position, start) + replace;
    position = start + find.length;
  }
  return result + source.slice(position);
}

function occurrences(source: string, find: string): number {
  let count = 0;
  for (let at = source.indexOf(find); at !== -1; at = source.indexOf(find, at + 1)) count++;
  return count;
}

function excerpt(text: string): string {
  return JSON.stringify(text.length > 80 ? `${text.slice(0, 80)}…` : text);
}
