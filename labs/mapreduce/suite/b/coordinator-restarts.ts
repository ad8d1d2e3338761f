import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { PER_FAILURE_MS, SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { drawCut } from '../shared/plans.ts';
import type { Cut } from '../shared/plans.ts';

export const coordinatorRestart = defineTest<Cluster, Cut>({
  id: 'mapreduce/B/coordinator-restart',
  title: 'The coordinator restarts',
  about:
    'The coordinator crashes and restarts, once in the map phase and once in the reduce phase. Workers ' +
    'must wait for it, and the job must finish. Committed outputs must not be computed again (compare ' +
    '"master failure" in §3.3 of the paper, where the client restarts the job).',
  points: 3,
  servers: 3,
  network: reliable,
  situations: { 'an output was committed before the coordinator crashed': 'always' },
  plan: drawCut,
  async run(cluster, { inputs, waitMs }) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 10,
      keyMs: 40,
      job: { reduceTasks: 8, backupTasks: false },
    });
    const restart = async (): Promise<void> => {
      cluster.crash(COORDINATOR);
      await cluster.sleep(100 + waitMs);
      cluster.restart(COORDINATOR);
    };
    await cluster.sleep(waitMs);
    await restart();
    await cluster.committed(2);
    cluster.reached('an output was committed before the coordinator crashed');
    const keys = cluster.committedKeys();
    const before = cluster.reduceCallsOn(keys);
    await restart();
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + 2 * PER_FAILURE_MS);
    const again = cluster.reduceCallsOn(keys) - before;
    cluster.world.bound('reduce calls for committed keys', again, { atMost: 0 });
  },
});

export const allCrash = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/all-crash',
  title: 'All machines crash, including the coordinator',
  about:
    'While an output is half written, the coordinator and all workers crash and restart with their disks ' +
    "intact. The restarted coordinator doesn't remember which attempt numbers it has already used. Its " +
    'tasks must not pick up files left over from before the crash (paper §3.3: each task writes to ' +
    'private temporary files).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'an output was half written': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 30, vocabulary: 150 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs } = cluster.post({
      app: 'indexer',
      inputs,
      keyMs: 5,
      recordMs: 1,
      job: { reduceTasks: 2, backupTasks: false },
    });
    const isHalf = (): boolean => cluster.devices.shared.list('out-1/tmp-').length > 0;
    await cluster.when('a temporary file', isHalf, 0.1);
    if (isHalf() && !cluster.isOver) cluster.reached('an output was half written');
    const machines = [COORDINATOR, ...cluster.workers];
    for (const node of machines) cluster.crash(node);
    for (const node of machines) cluster.restart(node);
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + machines.length * PER_FAILURE_MS);
  },
});

/** The duration of each call from the coordinator to the shared file system, in ms. */
const SLOW_CALL_MS = 150;

export const slowStart = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/slow-start',
  title: 'Workers ask before the coordinator is ready',
  about:
    'The shared file system is slow for the coordinator, both at the start and after a restart. Workers ' +
    'ask for tasks before the coordinator has listed the inputs and the committed outputs. The ' +
    'coordinator must not assign any tasks until it has finished listing them.',
  points: 1,
  servers: 3,
  network: () => labrpc(),
  situations: { 'an output was committed before the coordinator crashed': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 3, lines: 20 }),
  async run(cluster, inputs) {
    cluster.devices.shared.slow(COORDINATOR, SLOW_CALL_MS);
    const { mapMs, reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 5,
      keyMs: 40,
      job: { reduceTasks: 6, backupTasks: false },
    });
    await cluster.committed(2);
    if (!cluster.isOver) cluster.reached('an output was committed before the coordinator crashed');
    const keys = cluster.committedKeys();
    const before = cluster.reduceCallsOn(keys);
    cluster.crash(COORDINATOR);
    cluster.restart(COORDINATOR);
    await cluster.succeed(2 * (mapMs + reduceMs) + SLACK_MS + 2 * PER_FAILURE_MS);
    cluster.devices.shared.slow(COORDINATOR, 0);
    const again = cluster.reduceCallsOn(keys) - before;
    cluster.world.bound('reduce calls for committed keys', again, { atMost: 0 });
  },
});
