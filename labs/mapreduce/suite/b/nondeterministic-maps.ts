import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable, slowLink } from '../shared/networks.ts';
import { drawSwarm, injectFaults } from '../shared/swarm.ts';
import type { Swarm } from '../shared/swarm.ts';

export const oneExecution = defineTest<Cluster, Swarm>({
  id: 'mapreduce/B/one-execution',
  title: 'Nondeterministic programs',
  about:
    'Each attempt at a map task produces different output. Because of failures and backup tasks, a task ' +
    'may have several attempts. Each output file must match some sequential run. The file must be based ' +
    'on exactly one complete attempt at each map task, and must be committed only once (paper §3.3, ' +
    'semantics in the presence of failures).',
  points: 2,
  general: true,
  servers: 4,
  network: reliable,
  situations: { 'a map task was executed twice': { atLeast: 1, of: 2 } },
  avoidable: true,
  plan: drawSwarm,
  async run(cluster, { inputs, acts }) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'tagged',
      inputs,
      recordMs: 20,
      keyMs: 60,
      pace: { n1: 8 },
      job: { reduceTasks: 6 },
    });
    await injectFaults(cluster, acts);
    await cluster.settle(8 * (mapMs + reduceMs) + SLACK_MS + 4 * PER_FAILURE_MS);
    if (cluster.watch.mapCalls > records) cluster.reached('a map task was executed twice');
  },
});

/** The delay of each block of map output, in ms. Reading all of them takes a few seconds. */
const SLOW_BLOCK_MS = 80;

/** By this time the reader has started, but is far from done. */
const READING_MS = 300;

export const redoneWhileRead = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/redone-while-read',
  title: 'Map output is recomputed while it is being read',
  about:
    'A worker is reading map output over a slow link. Meanwhile the coordinator restarts and loses ' +
    'contact with that worker. The other worker reruns all map tasks, which produce different output ' +
    'because map is not deterministic. The first worker must not mix the output of two attempts at the ' +
    'same map task (paper §3.3).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  situations: { 'all maps were done again before the reader was done': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 6, lines: 60, vocabulary: 200 }),
  async run(cluster, inputs) {
    const [reader, other] = [cluster.worker(0), cluster.worker(1)];
    const { mapTasks, reduceMs } = cluster.post({
      app: 'tagged',
      inputs,
      keyMs: 2,
      // Slow down the other worker, so that the reader commits first.
      pace: { [other]: 100 },
      job: { reduceTasks: 2, splitBytes: 100_000, backupTasks: false },
    });
    cluster.network.use(slowLink(other, reader, SLOW_BLOCK_MS));
    await cluster.mapsDone(mapTasks);
    await cluster.sleep(READING_MS);
    cluster.network.block(COORDINATOR, reader);
    cluster.network.block(reader, COORDINATOR);
    cluster.crash(COORDINATOR);
    cluster.restart(COORDINATOR);
    await cluster.mapsDone(mapTasks);
    if (!cluster.watch.reducing.has(reader) && cluster.watch.committed.size === 0)
      cluster.reached('all maps were done again before the reader was done');
    await cluster.sleep(10_000);
    cluster.network.heal();
    await cluster.setPace(other, 1);
    await cluster.succeed(2 * reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});
