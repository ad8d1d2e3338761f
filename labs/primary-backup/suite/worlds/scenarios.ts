import { underSchedule } from '@lockstep/test-harness/explore';
import type { ScenarioPlan } from '@lockstep/test-harness/explore';
import { deviations } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { devices } from '../shared/devices.ts';
import { FAILOVER_MS } from '../shared/limits.ts';
import { quietWithSurvivors } from '../shared/quiet.ts';
import { asking, REPAIR_MS } from '../shared/redundancy.ts';

/*
 * Tiny tests for exploration. A client makes a few requests, and any server may crash after any message, packet or
 * storage call, and perhaps restart. The service must continue if a server still has the machine, and must stop if
 * none does. The `Witness` judge checks the results.
 */

/** The short delay lets a retry overtake the message. The long delay triggers a failure timeout. */
const network = (): NetworkModel => deviations([30, 400]);

/** Runs `body` with the plan's faults, and then a quiet period and `after` without faults. */
async function explored(
  cluster: Cluster,
  plan: ScenarioPlan,
  { mayBeLost, body, after }: { mayBeLost: boolean; body: () => Promise<void>; after: () => Promise<void> },
): Promise<void> {
  const { world, kv } = cluster;
  kv.patienceMs = 2 * FAILOVER_MS;
  kv.mayBeLost = mayBeLost;
  await underSchedule(world, plan, () => asking(cluster, body));
  await quietWithSurvivors(cluster);
  // The servers that stayed down are cut off too, and `after` may restart them.
  cluster.heal();
  await asking(cluster, after);
  // Leave time for a stray packet to show up.
  await world.sleep(2 * FAILOVER_MS);
}

export const failover = defineTest<Cluster, ScenarioPlan>({
  id: 'primary-backup/scenario/failover',
  title: 'One failover',
  about:
    'A client makes a few requests to two servers. Either server may crash at any point, and messages ' +
    'between them may be late or lost (§2.2, §2.3).',
  points: 0,
  servers: 2,
  network,
  devices,
  settings: { guest: 'kv' },
  plan: () => ({ crashes: [] }),
  async run(cluster, plan) {
    const { world, kv } = cluster;
    await explored(cluster, plan, {
      // If both servers crash, the second may do so before it has a new backup.
      mayBeLost: new Set(plan.crashes.map(({ node }) => node)).size > 1,
      body: async () => {
        await kv.appendWords(1, 'a', 2);
        await kv.request(2, { operation: 'put', key: 'b', value: 'x', ttlMs: 50 });
        await world.sleep(100);
      },
      after: () => kv.appendWords(2, 'a', 1),
    });
  },
});

export const restored = defineTest<Cluster, ScenarioPlan>({
  id: 'primary-backup/scenario/restored',
  title: 'One copy',
  about:
    'The backup crashes at the start, and the spare replaces it. Any of the three servers may crash at ' +
    'any point, and messages may be late or lost. At the end the primary crashes, and the copy must take ' +
    'over (§3.1).',
  points: 0,
  servers: 3,
  network,
  devices,
  settings: { guest: 'kv' },
  plan: () => ({ crashes: [] }),
  async run(cluster, plan) {
    const { world, kv } = cluster;
    await explored(cluster, plan, {
      // For a while, only the primary has the machine.
      mayBeLost: plan.crashes.some(({ node }) => node === 'n1'),
      body: async () => {
        await kv.appendWords(1, 'a', 1);
        world.crash('n2');
        await kv.appendWords(1, 'a', 1);
        await world.sleep(FAILOVER_MS / 4);
        await kv.appendWords(2, 'b', 1);
      },
      after: async () => {
        for (const node of ['n1', 'n3']) world.restart(node);
        await world.sleep(REPAIR_MS);
        world.crash(cluster.live);
        await kv.appendWords(1, 'a', 1);
      },
    });
  },
});

/** See `Lab.scenarios`. */
export const scenarios = [failover, restored];
