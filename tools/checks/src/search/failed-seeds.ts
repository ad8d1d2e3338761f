import { writeWhole } from '@lockstep/files';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../files.ts';
import type { Finding } from './tally.ts';

/** Each line is a run that correct code once failed: the design, the test and the seed. CI repeats them all. */
export const FAILED_SEEDS = 'tools/checks/test/failed-seeds.tsv';

/** Names one run of a design. */
export type DesignRun = Omit<Finding, 'message'>;

/** Reads the runs that once failed. */
export function readFailedSeeds(file = join(ROOT, FAILED_SEEDS)): DesignRun[] {
  return (readFileSync(file, 'utf8').match(/^.*\S.*$/gm) ?? []).map((line) => {
    const [design = '', test = '', seed = ''] = line.trim().split(/\s+/);
    return { design, test, seed };
  });
}

/** Adds a run to the list, unless it's there already. */
export function saveFailedSeed(run: DesignRun, file = join(ROOT, FAILED_SEEDS)): void {
  const lines = [...readFailedSeeds(file), run].map(
    ({ design, test, seed }) => `${design}\t${test}\t${seed}\n`,
  );
  writeWhole(file, [...new Set(lines)].join(''));
}
