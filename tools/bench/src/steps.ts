/**
 * `nx run bench:steps OTHER [COUNT [LAB...]]` compares the CPU time of `lockstep test --step` with that of another
 * checkout, such as a release. Each checkout tests its own worked solution: COUNT steps that are drawn with a fixed
 * seed, and the last step of these labs, or of all. One step is also tested before its code is written.
 */
import { stepsOf } from '@lockstep/handouts/steps';
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { median, print, quoted, timed } from './measure.ts';
import { sampled } from './process-tree.ts';

interface Case {
  readonly lab: string;
  readonly step: string;
}

const FAILING: Case = { lab: 'raft', step: '5b' };

const [other, count = '8', ...only] = process.argv.slice(2);
if (other === undefined) throw new Error('Name another checkout, with its dependencies installed.');
const roots = [resolve(other), REPO_ROOT];

/** Returns the CPU seconds of a step's test in one checkout. It's an error if the test ends in another way. */
async function costOf(root: string, { lab, step }: Case, isSolved: boolean): Promise<number> {
  using work = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
  const lockstep = (...args: string[]): string =>
    `cd ${quoted(work.path)} && ${quoted(join(root, 'node_modules/.bin/lockstep'), ...args)}`;
  await timed(lockstep('new', lab, '.', '--step', step));
  if (isSolved)
    await timed(`${lockstep('solution', lab, '--step', step, '--yes')} | git apply --allow-empty`);
  // A lab's first command builds its programs.
  await timed(lockstep('test', lab, '--reference', '--part', '0', '--seeds', '1'));
  const test = lockstep('test', lab, '--impl', '.', '--step', step, '--jobs', '1');
  const ending = isSolved ? `[ $? = 0 ] && ! grep -q "isn't done yet" log` : '[ $? = 1 ]';
  return (await sampled(`${test} --lang en >log 2>&1; ${ending}`)).cpu;
}

async function compare(one: Case, kind: string): Promise<number[]> {
  const costs: number[] = [];
  for (const root of roots) costs.push(await costOf(root, one, kind !== 'failing'));
  print(`${one.lab} ${one.step} (${kind}): ${describe(costs)}`);
  return costs;
}

function describe([theirs = NaN, ours = NaN]: readonly number[]): string {
  return `${theirs.toFixed(1)} → ${ours.toFixed(1)} CPU s (${(ours / theirs).toFixed(2)})`;
}

const labs = (await discoverLabs()).map(({ id, folder, firstSteps, parts }): Case[] =>
  stepsOf(readFileSync(join(folder, 'README.md'), 'utf8'), [firstSteps ?? [], parts].flat())
    .filter(({ tests }) => tests.length > 0)
    .map((step) => ({ lab: id, step: step.id })),
);
const lotOf = ({ lab, step }: Case): string => createHash('sha256').update(`${lab} ${step}`).digest('hex');
const drawn = labs
  .flat()
  .toSorted((a, b) => (lotOf(a) < lotOf(b) ? -1 : 1))
  .slice(0, Number(count));

await compare(FAILING, 'failing');
const sample: number[][] = [];
for (const one of drawn) sample.push(await compare(one, 'drawn'));
const medians = roots.map((_, i) => median(sample.map((costs) => costs[i] ?? NaN)));
if (sample.length > 0) print(`median of the drawn steps: ${describe(medians)}`);
for (const one of labs.flatMap((steps) => steps.slice(-1)))
  if (only.length === 0 || only.includes(one.lab)) await compare(one, 'last');
