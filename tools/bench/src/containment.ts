/**
 * `nx run bench:containment` measures the cost of the sandbox. It compares the CPU time of one seed of the Raft suite
 * in this process with the same runs in a sandboxed child.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Lab } from '@lockstep/test-harness/suite';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { runSimulation } from '@lockstep/test-harness/world';
import { median, print } from './measure.ts';
import { runReference } from './reference.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const ROUNDS = 3;

const info = (await discoverLabs()).find(({ id }) => id === 'raft');
if (info === undefined) throw new Error('there is no lab raft');
const { default: lab } = (await import(join(info.folder, 'lab.ts'))) as { default: Lab };
const exported = (await import(info.reference)) as Record<string, unknown>;
const trusted = { name: 'trusted', instantiate: () => exported, describeStack: () => '' };
const runs = info.parts.flatMap(({ tests }) => tests.map(({ id }) => ({ test: id, seed: '1' })));

const ratios: number[] = [];
for (let round = 0; round < ROUNDS; round++) {
  const began = process.cpuUsage().user;
  const bare: string[] = [];
  for (const run of runs)
    bare.push((await runSimulation({ lab, implementation: trusted, ...run })).traceHash);
  const bareMs = (process.cpuUsage().user - began) / 1000;
  const { rows, processorMs: containedMs } = await runReference([info], info);
  if (rows.map(({ traceHash }) => traceHash).join() !== bare.join()) throw new Error('the runs differ');
  ratios.push(containedMs / bareMs);
  print(`without the sandbox ${(bareMs / 1000).toFixed(2)} s, with it ${(containedMs / 1000).toFixed(2)} s`);
}
print(`the sandbox takes ${median(ratios).toFixed(2)} times the CPU time`);
