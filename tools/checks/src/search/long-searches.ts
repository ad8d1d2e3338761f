/* Raft's targets `explore`, `shrink` and `mutants`. With LOCKSTEP_TURN, each does that turn's share. */
import { inThisTurn, TURNS } from '@lockstep/test-harness/vitest';
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '../files.ts';

const EXPLORED = [
  'two-votes-in-a-term',
  'half-is-a-majority',
  'vote-not-persisted',
  'log-not-persisted',
  'term-not-persisted',
  'ack-before-fsync',
  'committed-on-receipt',
  'log-cut-before-snapshot-is-written',
  'waits-for-the-wrong-write',
  'vote-cleared-in-same-term',
  'snapshot-not-handed-up',
  'two-appliers',
];
const SHRUNK = [
  'two-votes-in-a-term',
  'half-is-a-majority',
  'log-not-persisted',
  'ack-before-fsync',
  'snapshot-not-handed-up',
  'commit-short-of-a-majority',
  'two-appliers',
  'term-not-persisted',
  'any-log-wins',
  'figure-8-commit',
];
const IS_GATE = process.env['LOCKSTEP_TURN'] === 'gate';
/** The bound is on the median, so every turn shrinks all ten. */
const SHRUNK_NOW = IS_GATE ? SHRUNK.slice(0, 3) : SHRUNK;
const MUTANTS_PER_TURN = IS_GATE ? 12 : 400 / TURNS;
const LOCKSTEP = 'tools/cli/bin/lockstep.mjs';

const SEARCHES: Readonly<Record<string, () => boolean>> = {
  explore: () => passes(LOCKSTEP, 'explore', 'raft', ...inThisTurn(EXPLORED).map((bug) => `--bug=${bug}`)),
  shrink: () =>
    passes('--import=tsx', 'tools/bench/src/shrink.ts', ...SHRUNK_NOW.map((bug) => `raft/${bug}`)),
  mutants: () => inThisTurn([...Array(TURNS).keys()]).every(catchesMutants),
};

/** Only the survivors of three seeds get ten. */
function catchesMutants(turn: number): boolean {
  rmSync(join(ROOT, 'dist/mutants.json'), { force: true });
  const sample = [`--sample=${MUTANTS_PER_TURN}`, ...(turn > 0 ? [`--skip=${turn * MUTANTS_PER_TURN}`] : [])];
  return (
    passes(LOCKSTEP, 'mutants', 'raft', ...sample, '--seeds=3', '--json=dist/mutants.json') ||
    passes(LOCKSTEP, 'mutants', 'raft', '--again=dist/mutants.json', '--seeds=10')
  );
}

function passes(...args: readonly string[]): boolean {
  return spawnSync(process.execPath, args, { cwd: ROOT, stdio: 'inherit' }).status === 0;
}

const [name = ''] = parseArgs({ allowPositionals: true }).positionals;
process.exitCode = SEARCHES[name]?.() === true ? 0 : 1;
