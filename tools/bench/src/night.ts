/**
 * `nx run bench:night` estimates how many cores it takes to grade a large course overnight. It extrapolates from one
 * seed of each lab's suite on the reference. Options: `--students N` (10000), `--seeds N` (20), `--hours N` (10) and
 * `--lab LAB`.
 */
import { parseArgs } from 'node:util';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { print } from './measure.ts';
import { runReference } from './reference.ts';

const LABS = ['mapreduce', 'primary-backup', 'raft', 'kv', 'shardkv'];

const { values: options } = parseArgs({
  options: {
    students: { type: 'string', default: '10000' },
    seeds: { type: 'string', default: '20' },
    hours: { type: 'string', default: '10' },
    lab: { type: 'string' },
  },
});

const all = await discoverLabs();
const labs = all.filter(({ id }) => (options.lab === undefined ? LABS.includes(id) : id === options.lab));
let sum = 0;
for (const lab of labs) {
  const cost = (await runReference(all, lab)).processorMs / 1000;
  sum += cost;
  print(`${lab.id}: ${cost.toFixed(1)} s of CPU time per seed`);
}
const hours = (Number(options.students) * Number(options.seeds) * sum) / 3600;
print(`${options.students} students, ${options.seeds} seeds: ${hours.toFixed(0)} core-hours,`);
print(`or ${Math.ceil(hours / Number(options.hours))} cores for ${options.hours} hours`);
