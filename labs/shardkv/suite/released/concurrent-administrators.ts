import { defineTest } from '@lockstep/test-harness/suite';
import type { Begun, Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { history } from '../../src/on-paper.ts';
import { beginLoads, drawSeeds, readAndAppend } from '../../src/tasks.ts';
import { comeAndGo } from '../shared/come-and-go.ts';
import { BACKLOG_MS, LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';

/** Tests shards that are reassigned faster than they can move. */
export const concurrentAdministrators = defineTest<Cluster, number[]>({
  id: 'shardkv/D/concurrent-administrators',
  title: 'Four concurrent administrators',
  about:
    'Four administrators each add and remove one group repeatedly, while clients send requests and ' +
    'messages are lost. Shards are reassigned before they have arrived, and sent back before they have ' +
    'left.',
  points: 2,
  replacedBy: 'shardkv/D/worlds',
  servers: 3,
  course: ['TestConcurrentReliable5C', 'TestAcquireLockConcurrentUnreliable5C'],
  network: unreliable,
  settings: { groups: 5, clients: 3, administrators: 5 },
  plan: (draw) => [...drawSeeds(draw, 3), ...Array.from({ length: 4 }, () => draw.integer(0, 250))],
  async run(cluster, [one = 0, two = 0, three = 0, ...rests]) {
    cluster.allowAtLeast(LOSSY_MS);
    await cluster.join(5);
    const begun: Begun[] = await beginLoads(cluster, [one, two, three]);
    const coming: Begun[] = [];
    for (const [place, restMs] of rests.entries()) {
      const machine = cluster.administrator(place);
      coming.push(await cluster.begin(machine, 'joins and leaves', comeAndGo(cluster, place + 1, restMs)));
    }
    await cluster.sleep(1.5 * QUIET_MS);
    await cluster.stopAdministrators();
    await cluster.ended(coming, 'the controller was always up');
    await cluster.stop();
    await cluster.ended(begun, 'all groups were up', BACKLOG_MS);
    await cluster.run(cluster.administrator(4), 'a look at all configurations', async (machine) => {
      await history(machine.makeAdministrator());
    });
    await cluster.run(cluster.client(0), 'a last look', readAndAppend(cluster), BACKLOG_MS);
  },
});
