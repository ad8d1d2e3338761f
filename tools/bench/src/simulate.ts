/** `nx run bench:simulate` measures the speed and the memory of `simulate`, on a two-phase commit under faults. */
import { parseArgs } from 'node:util';
import { simulate } from '@lockstep/simulate';
import { twoPhaseCommit } from '../../simulate/test/two-phase-commit.ts';
import { print } from './measure.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const simulation = twoPhaseCommit();
const began = process.cpuUsage();
let runs = 0;

await simulate({
  ...simulation,
  seeds: 10_000,
  script(cluster) {
    // Measure during the call, while it still holds everything that it has kept.
    if (++runs === 1_000 || runs === 10_000) {
      globalThis.gc?.();
      const { user, system } = process.cpuUsage(began);
      const speed = Math.round((runs * 1e6) / (user + system));
      const { heapUsed, rss } = process.memoryUsage();
      const memory = `${(heapUsed / 1e6).toFixed(1)} MB heap, ${Math.round(rss / 1e6)} MB resident`;
      print(`${runs} seeds: ${speed} per CPU second, ${memory}`);
    }
    return simulation.script(cluster);
  },
});
