/* Our worked solutions by part. Students keep a released solution after an upgrade, so we keep each version's too. */
import { workedSteps } from '@lockstep/site';
import type { Files } from '@lockstep/site/formats';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { partsOf, releasedSteps } from './solutions.ts';
import { readSolution } from './stored.ts';

/** Maps each part to its {@link sourcesUpTo} as of the last release. The students' edition leaves out this folder. */
const RECORD = 'steps/released.json.br';

/** Returns the code after each step, up to the end of a part or of the lab. */
export function workedUpTo(lab: LabInfo, part?: string): Files[] {
  const steps = workedSteps(readSolution(lab.folder));
  // A lab without a worked solution needs no handout.
  if (steps.length === 0) return [];
  const wanted = part === undefined ? undefined : releasedSteps(lab, { [lab.id]: part });
  return steps
    .filter(({ id }) => wanted?.includes(id) ?? true)
    .map(({ after }) => Object.fromEntries(Object.entries(after).filter(([path]) => path.endsWith('.ts'))));
}

/** Returns the text of each file that releasing a part shows to students, in this version or an earlier one. */
export function sourcesUpTo(lab: LabInfo, part: string): string[] {
  const file = join(lab.folder, RECORD);
  const json = existsSync(file) ? brotliDecompressSync(readFileSync(file)).toString() : '{}';
  const earlier = (JSON.parse(json) as Record<string, string[]>)[part] ?? [];
  return [...new Set([...earlier, ...workedUpTo(lab, part).flatMap((files) => Object.values(files))])];
}

/** Adds this version's worked solution to the lab's record. */
export function recordSolution(lab: LabInfo): void {
  const record = Object.fromEntries(partsOf(lab).map((part) => [part, sourcesUpTo(lab, part)]));
  writeFileSync(join(lab.folder, RECORD), brotliCompressSync(JSON.stringify(record)));
}
