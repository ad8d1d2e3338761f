/* Our worked solutions by part. Students pass on the solutions of past terms, so we keep those too. */
import { writeWhole } from '@lockstep/files';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import type { Files } from '@lockstep/handouts/files';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { partsOf, releasedSteps } from './solutions.ts';
import { readSolution } from './stored.ts';

/** Holds a lab's {@link SolutionRecord}. The students' edition leaves out this folder. */
const RECORD = 'steps/past-solutions.json.br';

/** A worked solution at the end of a part, or of the whole lab. */
export interface Stage {
  readonly part?: string;
  /** The version that had this code. Absent for today's code. */
  readonly version?: string;
  /** Set if this was an example submission, which we have since removed. */
  readonly example?: string;
  readonly files: Files;
}

/** Every form in which we have published a worked solution. */
interface SolutionRecord {
  /** Each part's {@link sourcesUpTo}. */
  readonly sources: Readonly<Record<string, readonly string[]>>;
  readonly stages: readonly Stage[];
}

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
  const earlier = readRecord(lab).sources[part] ?? [];
  return [...new Set([...earlier, ...workedUpTo(lab, part).flatMap((files) => Object.values(files))])];
}

/** Lists the distinct stages of today's solution, and then the past stages that have been rewritten since. */
export function stagesOf(lab: LabInfo): Stage[] {
  const current = [undefined, ...lab.parts.map(({ id }) => id)].map((part) => ({
    ...(part !== undefined && { part }),
    files: workedUpTo(lab, part).at(-1) ?? {},
  }));
  const all = [...current, ...readRecord(lab).stages];
  return all.filter((one) => one === all.find(({ files }) => isDeepStrictEqual(files, one.files)));
}

/** Adds this version's worked solution to the lab's record. */
export function recordSolution(lab: LabInfo, version: string): void {
  const record: SolutionRecord = {
    sources: Object.fromEntries(partsOf(lab).map((part) => [part, sourcesUpTo(lab, part)])),
    stages: stagesOf(lab).map((stage) => ({ version, ...stage })),
  };
  writeWhole(join(lab.folder, RECORD), brotliCompressSync(JSON.stringify(record)));
}

function readRecord(lab: LabInfo): SolutionRecord {
  const file = join(lab.folder, RECORD);
  if (!existsSync(file)) return { sources: {}, stages: [] };
  return JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) as SolutionRecord;
}
