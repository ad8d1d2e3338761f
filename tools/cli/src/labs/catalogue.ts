import { msg, textOfError } from '@lockstep/sentences';
import { PatchError, readBug, type Bug } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../terminal/exit.ts';
import { suggest } from '../terminal/nearest.ts';

/** A bug from a lab's catalogue, with the path of its file. */
export interface CataloguedBug {
  readonly file: string;
  readonly bug: Bug;
}

/**
 * Reads a lab's bugs, sorted by id. If `wanted` is given, reads only those.
 *
 * @throws {UsageError} if a wanted bug doesn't exist, or a file is malformed.
 */
export function readCatalogue(lab: LabInfo, wanted?: readonly string[]): CataloguedBug[] {
  const folder = join(lab.folder, 'bugs');
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.json')) : [];
  const ids = names.map((name) => name.replace(/\.json$/, '')).sort();
  const unknown = wanted?.find((id) => !ids.includes(id));
  if (unknown !== undefined)
    throw new UsageError(msg`${lab.title} has no bug "${unknown}". ${suggest(unknown, ids)}`);
  return ids
    .filter((id) => wanted === undefined || wanted.includes(id))
    .map((id) => {
      const file = join(folder, `${id}.json`);
      return { file, bug: read(file, `${id}.json`) };
    });
}

function read(file: string, name: string): Bug {
  try {
    return readBug(file, name);
  } catch (error) {
    if (error instanceof PatchError) throw new UsageError(textOfError(error));
    throw error;
  }
}

/** The file of a bug in a lab's catalogue. */
export function bugFile({ folder }: LabInfo, bug: string): string {
  return join(folder, 'bugs', `${bug}.json`);
}
