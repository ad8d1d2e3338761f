import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import { COORDINATOR } from '../src/boot.ts';
import type { Cluster } from '../src/cluster.ts';
import { PER_FAILURE_MS, SLACK_MS, WORKER_TIMEOUT_MS } from '../src/numbers.ts';
import type { Input } from '../src/sequential.ts';
import { drawInputs } from '../src/text.ts';
import { duplicating, reliable, unreliable } from './networks.ts';

const lossy = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/unreliable',
  title: 'Lost messages',
  about:
    'The network drops 10% of requests and replies. Lost task assignments must not be forgotten, and ' +
    'reports and fetches must be retried. The coordinator must not declare a worker dead because of one ' +
    'lost message.',
  points: 3,
  servers: 3,
  network: unreliable,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 4, lines: 24 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({ app: 'word-count', inputs, recordMs: 50, keyMs: 50 });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + 6 * PER_FAILURE_MS);
    cluster.boundMapCalls(records, 1.6);
    cluster.reached('the job was done');
  },
});

const duplicates = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/duplicates',
  title: 'Duplicated and late calls',
  about:
    'Half of the messages are delivered again up to a second later. A duplicate request for work must ' +
    'not get a second task, and a duplicate report must not mark another task as done. Neither kind of ' +
    'duplicate may reopen a finished task.',
  points: 3,
  servers: 3,
  network: duplicating,
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 6, lines: 30 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 15,
      keyMs: 30,
      job: { reduceTasks: 6 },
    });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + PER_FAILURE_MS);
    cluster.boundMapCalls(records, 1.2);
    cluster.reached('the job was done');
  },
});

const COPY_MS = 30;

const twice = defineTest<Cluster, Input[]>({
  id: 'mapreduce/B/everything-twice',
  title: 'Every message arrives twice',
  about:
    'Every message is delivered again within 30 ms. By then, the worker has already sent its next ' +
    'request or started a task. The coordinator must assign at most one task per request, and mark only ' +
    'one task as done per report.',
  points: 1,
  servers: 3,
  network: () => compose(labrpc({ longDelays: true }), duplication(1, COPY_MS)),
  situations: { 'the job was done': 'always' },
  plan: (draw) => drawInputs(draw, { files: 8, lines: 12 }),
  async run(cluster, inputs) {
    const { mapMs, reduceMs, records } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 10,
      keyMs: 10,
      job: { reduceTasks: 8, backupTasks: false },
    });
    await cluster.succeed(mapMs + reduceMs + SLACK_MS);
    cluster.boundMapCalls(records, 1.1);
    cluster.reached('the job was done');
  },
});

interface Cut {
  readonly inputs: Input[];
  readonly place: number;
  readonly waitMs: number;
}

const cut = (draw: Draw): Cut => ({
  inputs: drawInputs(draw, { files: 5, lines: 24 }),
  place: draw.integer(0, 3),
  waitMs: draw.integer(10, 500),
});

const returning = defineTest<Cluster, Cut>({
  id: 'mapreduce/B/returning',
  title: 'A worker returns with stale work',
  about:
    'One worker is disconnected during the map phase and another during the reduce phase, long enough ' +
    'for their tasks to be reassigned. Both keep working and report their results when they return. The ' +
    "coordinator may use or ignore these results, but must not count them twice. Once a map task's " +
    'output has been replaced, the coordinator must not switch back to the old output (paper §3.3).',
  points: 3,
  servers: 4,
  network: reliable,
  situations: { 'a worker was cut off until it counted as failed': 'always' },
  avoidable: true,
  plan: cut,
  async run(cluster, { inputs, place, waitMs }) {
    const { mapMs, reduceMs } = cluster.post({ app: 'word-count', inputs, recordMs: 20, keyMs: 60 });
    await cluster.sleep(waitMs);
    const first = cluster.worker(place);
    cluster.network.disconnect(first);
    await cluster.sleep(WORKER_TIMEOUT_MS * 1.6);
    if (!cluster.isOver) cluster.reached('a worker was cut off until it counted as failed');
    cluster.network.connect(first);
    await cluster.when('a reduce task', () => cluster.watch.reducing.size > 0);
    await cluster.sleep(waitMs / 2);
    const second = cluster.worker(place + 1);
    cluster.network.disconnect(second);
    await cluster.sleep(WORKER_TIMEOUT_MS * 1.6);
    cluster.network.connect(second);
    await cluster.succeed(mapMs + reduceMs + SLACK_MS + 2 * PER_FAILURE_MS);
  },
});

const deafToEachOther = defineTest<Cluster, Cut>({
  id: 'mapreduce/B/workers-apart',
  title: 'A worker reaches the coordinator but not the other workers',
  about:
    'After the map phase, the other workers can no longer reach one worker, although the coordinator ' +
    "still can. Reduce workers must report that they can't fetch its output, and its map tasks must run " +
    'again elsewhere (paper §3.3: reduce workers are notified of re-execution).',
  points: 3,
  servers: 3,
  network: reliable,
  situations: { 'map output was out of reach when it was needed': 'always' },
  avoidable: true,
  plan: cut,
  async run(cluster, { inputs, place }) {
    const { mapMs, reduceMs, mapTasks } = cluster.post({
      app: 'word-count',
      inputs,
      recordMs: 10,
      keyMs: 20,
      job: { backupTasks: false },
    });
    await cluster.mapsDone(mapTasks);
    const victim = cluster.worker(place);
    for (const other of cluster.workers) {
      if (other === victim) continue;
      cluster.network.block(other, victim);
      cluster.network.block(victim, other);
    }
    if (!cluster.isOver) cluster.reached('map output was out of reach when it was needed');
    await cluster.finish(3 * (mapMs + reduceMs) + 30_000);
    cluster.network.heal();
    await cluster.succeed(SLACK_MS);
  },
});

const coordinatorRestart = defineTest<Cluster, Cut>({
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
  plan: cut,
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
    cluster.world.bound('reduce calls on keys whose output was committed', again, { atMost: 0 });
  },
});

export const network = [lossy, duplicates, twice, returning, deafToEachOther, coordinatorRestart];
