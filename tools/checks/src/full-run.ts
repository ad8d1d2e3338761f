/* The parts, the seeds and the times of `npm run test:full`. */
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { RELEASES } from '../../grader/src/released/releases.ts';
import { JOURNAL } from '../../nx-plugin/src/executors/test/counts.ts';
import { Journal } from '../../nx-plugin/src/executors/test/journal.ts';
import { ROOT } from './files.ts';

/** The packages of each part, which takes under an hour. The weekly workflow runs the parts side by side. */
const FOLDERS: Readonly<Record<string, readonly string[]>> = {
  consensus: ['labs/raft', 'labs/paxos', 'labs/zab', 'labs/consensus'],
  labs: ['labs/kv', 'labs/shardkv', 'labs/dynamo', 'labs/mapreduce', 'labs/primary-backup'],
  handouts: ['tools/checks'],
  go: ['tools/go', 'tools/editions'],
  site: ['tools/site', 'tools/viewer'],
  processes: ['tools/chaos', 'tools/cluster', 'tools/mr', 'tools/queue', 'libs/host'],
};

/** `rest` has all other packages and the static checks. `searches` has the targets of each package's `test:full`. */
export const PARTS = [...Object.keys(FOLDERS), 'rest', 'searches'];

const FIRST_SEED = join(ROOT, 'dist/full-run-seed.txt');
const TIMES = 'dist/full-run-times.jsonl';

/** Returns the arguments with which Nx selects the packages of these parts, or `undefined` if there are none. */
export function packagesOf(parts: readonly string[]): string[] | undefined {
  const hasRest = parts.includes('rest');
  const folders = Object.entries(FOLDERS).flatMap(([part, own]) =>
    parts.includes(part) === hasRest ? [] : own,
  );
  if (folders.length === 0) return hasRest ? [] : undefined;
  return [hasRest ? '--exclude' : '--projects', folders.map((folder) => `directory:${folder}`).join()];
}

/** Chooses the references' seeds. A run that resumes keeps its seeds, so that a failure can't go away by chance. */
export async function chooseSeeds(): Promise<{ LOCKSTEP_FIRST_SEED: string; LOCKSTEP_NEW_TESTS: string }> {
  if (!existsSync(FIRST_SEED)) {
    mkdirSync(dirname(FIRST_SEED), { recursive: true });
    writeFileSync(FIRST_SEED, String(randomInt(2, 1_000_000)));
  }
  const fresh = (await discoverLabs()).flatMap(({ id: lab, parts }) =>
    parts
      .flatMap(({ tests }) => tests)
      .filter(({ id }) => RELEASES.at(-1)?.[lab]?.tests.includes(id) !== true),
  );
  return {
    LOCKSTEP_FIRST_SEED: process.env['LOCKSTEP_FIRST_SEED'] || readFileSync(FIRST_SEED, 'utf8'),
    LOCKSTEP_NEW_TESTS: fresh.map(({ id }) => id).join(),
  };
}

/** Returns a line with each part's time. After a pass, the next run starts anew. */
export function finish(hasPassed: boolean): string[] {
  const seconds = new Map<string, number>();
  for (const [file, time] of new Journal(join(ROOT, JOURNAL)).times()) {
    const path = relative(ROOT, file).replaceAll(sep, '/');
    const part = PARTS.find((one) => FOLDERS[one]?.some((folder) => path.startsWith(`${folder}/`))) ?? 'rest';
    seconds.set(part, (seconds.get(part) ?? 0) + time);
  }
  if (seconds.size === 0) return [];
  const lines = [...seconds].map(
    ([part, time]) => `  ${part.padEnd(12)} ${(time / 60).toFixed(1).padStart(5)} min`,
  );
  if (hasPassed) {
    renameSync(join(ROOT, JOURNAL), join(ROOT, TIMES));
    rmSync(FIRST_SEED);
  }
  return [
    `The test files took this long, added up. ${hasPassed ? TIMES : JOURNAL} has each file's time.`,
    ...lines,
  ];
}
