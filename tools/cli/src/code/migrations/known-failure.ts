import { parseFailure } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';

/**
 * Upgrades the note of a remembered failure. The first notes have no ids of folders. One of 1.4.0 also lacks the plan
 * and the source, which are in the failure's file.
 *
 * @param file the path of that file.
 */
export function upgradeNote(note: object, file: string): object {
  if ('source' in note) return { folders: [], ...note };
  const { plan, source } = parseFailure(readFileSync(file, 'utf8'));
  return { folders: [], plan, source, ...note };
}
