/* The parts of the release gate, `npm run test:full`, and their records. */
import { writeWhole } from '@lockstep/files';
import type { Counts } from '@lockstep/nx-plugin/executors/test/counts';
import { WORK_TAG } from '@lockstep/nx-plugin/learner/folders';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './files.ts';

/** The packages of each part. The weekly workflow runs the parts side by side. */
const FOLDERS: Readonly<Record<string, readonly string[]>> = {
  consensus: ['labs/raft', 'labs/paxos', 'labs/zab', 'labs/consensus'],
  labs: ['labs/kv', 'labs/shardkv', 'labs/reshard', 'labs/dynamo', 'labs/mapreduce', 'labs/primary-backup'],
  handouts: ['tools/checks'],
  go: ['tools/go', 'tools/editions'],
  site: ['tools/site', 'tools/viewer'],
  processes: ['tools/chaos', 'tools/cluster', 'tools/mr', 'tools/queue', 'libs/host'],
};

/** `rest` has all other packages and the static checks. `searches` has the targets of each package's `test:full`. */
export const PARTS = [...Object.keys(FOLDERS), 'rest', 'searches'];

const RECORDS = 'dist/full-run';

/** How a test file or a step has fared. A step's path is its name. */
export type Outcome = Required<Counts>['files'][number];

/** Returns the arguments with which Nx selects the packages of these parts, or `undefined` if there are none. */
export function packagesOf(parts: readonly string[]): string[] | undefined {
  const hasRest = parts.includes('rest');
  const folders = Object.entries(FOLDERS).flatMap(([part, own]) =>
    parts.includes(part) === hasRest ? [] : own,
  );
  const patterns = folders.map((folder) => `directory:${folder}`);
  // A learner's work belongs to no part.
  if (hasRest) return ['--exclude', [`tag:${WORK_TAG}`, ...patterns].join()];
  return patterns.length === 0 ? undefined : ['--projects', patterns.join()];
}

/** Replaces the records of the parts that ran. Returns a line for each, and for each other part that last failed. */
export function record(ran: readonly string[], outcomes: readonly Outcome[], root = ROOT): string[] {
  mkdirSync(join(root, RECORDS), { recursive: true });
  const lines = PARTS.flatMap((part) => {
    const file = join(root, RECORDS, `${part}.tsv`);
    if (!ran.includes(part)) {
      const hasFailed = existsSync(file) && !readFileSync(file, 'utf8').startsWith('passed');
      return hasFailed ? `✗ ${part.padEnd(12)} failed in an earlier run: npm run test:full -- ${part}` : [];
    }
    const own = outcomes
      .filter(({ path }) => partOf(path) === part)
      .sort((a, b) => Number(a.isOk) - Number(b.isOk) || b.seconds - a.seconds);
    const rows = own.map(({ isOk, seconds, path }) => `${isOk ? 'passed' : 'failed'}\t${seconds}\t${path}\n`);
    writeWhole(file, rows.join(''));
    const minutes = own.reduce((sum, { seconds }) => sum + seconds, 0) / 60;
    return `${own[0]?.isOk === true ? '✓' : '✗'} ${part.padEnd(12)} ${minutes.toFixed(1).padStart(4)} min`;
  });
  return [
    `The parts, with their files' times added up. ${RECORDS} has each file's result and seconds.`,
    ...lines,
  ];
}

/** Returns those of these parts that have no outcome. Each is a failure. */
export function emptyParts(parts: readonly string[], outcomes: readonly Outcome[]): string[] {
  return parts.filter((part) => !outcomes.some(({ path }) => partOf(path) === part));
}

function partOf(path: string): string {
  const has = (part: string): boolean =>
    FOLDERS[part]?.some((folder) => path.startsWith(`${folder}/`)) ?? part === path;
  return PARTS.find(has) ?? 'rest';
}
