import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

interface Crashes {
  readonly inputs: Input[];
  /** For each crash: the worker, the time since the previous crash, and the downtime. */
  readonly crashes: readonly { readonly place: number; readonly waitMs: number; readonly downMs: number }[];
}

export const crash = defineTest<Cluster, Crashes>({
  id: 'mapreduce/A/crash',
  title: 'Workers crash and restart',
  about:
    'Workers repeatedly crash in the middle of their tasks and restart a little later. Their tasks must ' +
    'run again, on the same worker or another one (paper §3.3).',
  points: 5,
  general: true,
  servers: 3,
  course: ['crash', 'TestCrashWorker'],
  network: reliable,
  situations: {
    'a worker crashed inside of map': 'always',
    'a worker crashed inside of reduce': { atLeast: 1, of: 5 },
  },
  avoidable: true,
  plan: (draw) => ({
    inputs: drawInputs(draw, { files: 6, lines: 30 }),
    crashes: Array.from({ length: 8 }, () => ({
      place: draw.integer(0, 2),
      waitMs: draw.integer(50, 600),
      downMs: draw.integer(20, 500),
    })),
  }),
  async run(cluster, { inputs, crashes }) {
    const { mapMs, reduceMs } = cluster.post({ app: 'indexer', inputs, recordMs: 20, keyMs: 50 });
    for (const { place, waitMs, downMs } of crashes) {
      await cluster.sleep(waitMs);
      const busy = [...cluster.watch.mapping, ...cluster.watch.reducing];
      const node = busy[place % Math.max(1, busy.length)] ?? cluster.worker(place);
      if (cluster.watch.mapping.has(node)) cluster.reached('a worker crashed inside of map');
      if (cluster.watch.reducing.has(node)) cluster.reached('a worker crashed inside of reduce');
      cluster.crash(node);
      await cluster.sleep(downMs);
      cluster.restart(node);
    }
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + crashes.length * PER_FAILURE_MS);
  },
});
