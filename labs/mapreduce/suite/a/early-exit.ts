import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import type { Input } from '../../src/sequential.ts';
import { drawInputs } from '../../src/text.ts';
import { SLACK_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

export const earlyExit = defineTest<Cluster, Input[]>({
  id: 'mapreduce/A/early-exit',
  title: 'No worker exits early',
  about:
    'Some reduce tasks take much longer than others. Idle workers must stay until the job is over, and ' +
    "the job isn't over until the last output is committed. Then all workers must exit promptly.",
  points: 2,
  servers: 4,
  course: ['early exit', 'TestEarlyExit'],
  network: reliable,
  situations: { 'a worker was idle while another one reduced': 'always' },
  avoidable: true,
  plan: (draw) => drawInputs(draw, { files: 3, lines: 20 }),
  async run(cluster, inputs) {
    const { reduceMs } = cluster.post({
      app: 'word-count',
      inputs,
      keyMs: 300,
      job: { reduceTasks: 2, backupTasks: false },
    });
    await cluster.when('a reduce task', () => cluster.watch.mostReducing > 0);
    await cluster.sleep(300);
    if (cluster.watch.reducing.size < 4 && !cluster.isOver) {
      cluster.reached('a worker was idle while another one reduced');
    }
    await cluster.succeed(reduceMs + SLACK_MS);
  },
});
