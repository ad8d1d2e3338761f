import { parseFailure, upgradeBoundName } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import * as z from 'zod';

/**
 * Upgrades the note of a remembered failure. The first notes have no ids of folders. One of 1.4.0 also lacks the plan
 * and the source, which are in the failure's file. Up to 1.9.0, some bounds had other names.
 *
 * @param file the path of that file.
 */
export function upgradeNote(stored: object, file: string): object {
  const { verdict } = z.object({ verdict: z.looseObject({ property: z.string() }) }).parse(stored);
  const note = { ...stored, verdict: { ...verdict, property: upgradeBoundName(verdict.property) } };
  if ('source' in note) return { folders: [], ...note };
  const { plan, source } = parseFailure(readFileSync(file, 'utf8'));
  return { folders: [], plan, source, ...note };
}
