/**
 * `nx run bench:vitest LAB STEP` compares the CPU time of a whole lab through vitest with that of `lockstep test`. Both
 * test the worked solution up to the step before STEP. So an early step measures unfinished code, whose every failure
 * vitest explains.
 */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { print, quoted, timed } from './measure.ts';
import { sampled } from './process-tree.ts';

const [lab, step] = process.argv.slice(2);
if (lab === undefined || step === undefined) throw new Error('Name a lab and a step, such as: raft 6');

const work = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));

/** Both commands may exit with 1, which only says that a test failed. */
function inWork(program: string, ...args: string[]): string {
  const command = quoted(join(REPO_ROOT, 'node_modules/.bin', program), ...args);
  return `cd ${quoted(work)} && { ${command} >/dev/null 2>&1; [ $? -le 1 ]; }`;
}

await timed(inWork('lockstep', 'new', lab, '.', '--step', step));
// A lab's first command builds its programs.
await timed(inWork('lockstep', 'test', lab, '--impl', '.', '--part', '0'));
const usual = await sampled(inWork('lockstep', 'test', lab, '--impl', '.'));
// Remembered failures would run again.
rmSync(join(work, '.lockstep'), { recursive: true, force: true });
const vitest = await sampled(inWork('vitest', 'run'));
rmSync(work, { recursive: true });

const [ours, theirs, ratio] = [
  usual.cpu.toFixed(1),
  vitest.cpu.toFixed(1),
  (vitest.cpu / usual.cpu).toFixed(2),
];
print(`${lab} before step ${step}: lockstep test ${ours} CPU s, vitest ${theirs} CPU s (${ratio})`);
