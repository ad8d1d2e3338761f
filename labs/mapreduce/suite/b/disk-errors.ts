import { defineTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const ERRORS = [
  { operation: 'append', takesEffect: true },
  { operation: 'append', takesEffect: false },
  { operation: 'read', takesEffect: false },
] as const;
const SITUATION = 'a job met a single disk error';

export const diskErrors = defineTest<Cluster>({
  id: 'mapreduce/B/disk-errors',
  title: 'A single disk error, with either outcome',
  about:
    'In each of several tiny jobs, one call to a local disk fails. A failed append may or may not have ' +
    "happened, so a worker can neither repeat it blindly nor ignore it. A failed read isn't the end of " +
    'the file (paper §3.3).',
  points: 1,
  servers: 1,
  network: reliable,
  settings: { countsEveryJob: true },
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    const { draw, devices } = cluster;
    for (const { operation, takesEffect } of ERRORS) {
      for (const after of [0, draw.integer(1, 2), draw.integer(3, 6)]) {
        cluster.stop();
        // Messages and writes from the previous job must not affect this one.
        await cluster.sleep(SLACK_MS);
        const inputs = drawInputs(draw, { files: 2, lines: 16 });
        const job = { reduceTasks: 2, backupTasks: false };
        const { mapMs, reduceMs } = cluster.post({ app: 'word-count', inputs, job });
        devices.local.fail(operation, 1, after, takesEffect);
        for (const node of [COORDINATOR, ...cluster.workers]) cluster.restart(node);
        cluster.watch.forgetRestarts();
        await cluster.succeed(mapMs + reduceMs + SLACK_MS + PER_FAILURE_MS);
        if (devices.local.errorsLeft === 0) cluster.reached(SITUATION);
      }
    }
  },
});
