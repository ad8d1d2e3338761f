/* `npm run search -- --rotation` runs the repeated work that the release gate only samples. */
import type { Io } from '@lockstep/cli/terminal/io';
import { TURNS } from '@lockstep/test-harness/vitest';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { ROOT } from '../files.ts';

/** vitest's filters for the test files that depend on the turn or the first seed, by what they repeat. */
export const ROTATING: Readonly<Record<string, readonly string[]>> = {
  'seeds of the references': ['test/suite.test.ts', 'behaviors.'],
  'variants, timings and reports': [
    'test/bugs.test.ts',
    'test/sweep.full',
    'test/accusations.ci',
    'test/figure-2.full',
    'tools/grader/test/examples',
  ],
  'unfinished code': ['tools/checks/test/solutions.ci', 'tools/go/test/unfinished.full'],
  'other browsers': ['tools/site/test/'],
  'property tests': [
    'libs/linearizability',
    'test/fuzz.test',
    'test/home-and-grader',
    'true-history/terms.ci',
  ],
  'real processes': ['test/chaos.full', 'test/losses.full'],
};

const VITEST = [
  'node_modules/vitest/vitest.mjs',
  '--mode=together',
  '--reporter=default',
  '--reporter=./tools/nx-plugin/src/executors/test/no-skips.ts',
];

/** Each job's arguments for Node. */
const JOBS: readonly (readonly [name: string, args: readonly string[]])[] = [
  ...Object.entries(ROTATING).map(([name, filters]) => [name, [...VITEST, ...filters]] as const),
  ['mutants and long searches', ['--import=tsx', 'tools/checks/src/verify.ts', '--full', 'searches']],
];

const WEEK_MS = 7 * 24 * 60 * 60_000;

/** Where a rotation starts, and when it ends. */
export interface RotationOptions {
  readonly firstTurn: number;
  readonly firstSeed: number;
  /** After this, no other job starts. */
  readonly signal: AbortSignal;
  /** Ctrl-C, which also stops the current job. That job has no result. */
  readonly interrupt?: AbortSignal;
}

/** Returns the turn with which a search starts at this time. */
export function turnOfWeek(nowMs: number): number {
  return Math.floor(nowMs / WEEK_MS) % TURNS;
}

/** Runs one turn after another, and prints what it covered. It passes only if a whole turn ran, and no job failed. */
export async function rotate(
  io: Pick<Io, 'out'>,
  { firstTurn, firstSeed, signal, interrupt }: RotationOptions,
  run: typeof runNode = runNode,
): Promise<boolean> {
  const turns = Array.from({ length: TURNS }, (_, i) => (firstTurn + i) % TURNS);
  const lines: string[] = [];
  let hasFailed = false;
  for (const turn of turns) {
    const env = { LOCKSTEP_FULL: '1', LOCKSTEP_TURN: `${turn}`, LOCKSTEP_FIRST_SEED: `${firstSeed + turn}` };
    for (const [name, args] of JOBS) {
      if (signal.aborted) break;
      const isOk = await run(args, env);
      if (interrupt?.aborted === true) break;
      const command = [...Object.entries(env).map((pair) => pair.join('=')), 'node', ...args].join(' ');
      lines.push(isOk ? `✓ turn ${turn}: ${name}` : `✗ turn ${turn}: ${name}\n  ${command}`);
      hasFailed ||= !isOk;
    }
  }
  const whole = Math.floor(lines.length / JOBS.length);
  const advice = whole > 0 || interrupt?.aborted === true ? '' : ' with more --minutes';
  const rest = whole < TURNS ? ` To go on, pass --rotation ${turns[whole]}${advice}.` : '';
  io.out([...lines, `${whole} of ${TURNS} turns ran to their end.${rest}`].join('\n'));
  return whole > 0 && !hasFailed;
}

async function runNode(args: readonly string[], env: Readonly<Record<string, string>>): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: 'inherit',
  });
  const [status] = await once(child, 'close');
  return status === 0;
}
