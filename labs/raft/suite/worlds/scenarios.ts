import type { ScenarioPlan } from '@lockstep/test-harness/explore';
import { deviations } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';

/*
 * Tiny tests for exploration. In each test, three servers perform a single step of the protocol. Each message may be
 * prompt, late or lost, and any server may crash after any effect. The judges do the checking; the script only
 * requires the cluster to recover by itself, and then to commit.
 */

/** The first delay lets a few messages overtake. The second leaves time for an election. */
const network = (): NetworkModel => deviations([20, 800]);

/** An election without faults is over by this time. */
const ELECTED_MS = 700;

/** How often the script checks for a crashed server to restart. */
const WATCH_MS = 2;

/** Runs `body` with the plan's crashes, then has a quiet period and commits one more command. */
async function explored(
  cluster: Cluster,
  { crashes }: ScenarioPlan,
  body: () => Promise<void>,
): Promise<void> {
  const { world } = cluster;
  let isOver = false;
  for (const { node, afterEffects } of crashes) world.crashAfterEffects(node, afterEffects);
  const reviving = crashes.map(({ node, downMs }) => async () => {
    if (downMs === undefined) return;
    while (!isOver && world.isUp(node)) await world.sleep(WATCH_MS);
    if (isOver) return;
    await world.sleep(downMs);
    world.restart(node);
  });
  await cluster.together([
    ...reviving,
    async () => {
      await body();
      isOver = true;
    },
  ]);
  await cluster.quietInStages();
  await cluster.agree('last', cluster.size, { retry: true });
}

const election = defineTest<Cluster, ScenarioPlan>({
  id: 'raft/scenario/election',
  title: 'One election',
  about:
    'Three servers elect a leader. One of them may crash at any point, and messages may be late or lost.',
  points: 0,
  servers: 3,
  network,
  plan: () => ({ crashes: [] }),
  async run(cluster, plan) {
    await explored(cluster, plan, () => cluster.sleep(ELECTED_MS));
  },
});

const agreement = defineTest<Cluster, ScenarioPlan>({
  id: 'raft/scenario/agreement',
  title: 'One agreement',
  about:
    'Three servers elect a leader and commit three commands. One of them may crash at any point, and ' +
    'messages may be late or lost. The leader may change along the way.',
  points: 0,
  servers: 3,
  network,
  plan: () => ({ crashes: [] }),
  async run(cluster, plan) {
    await explored(cluster, plan, async () => {
      for (const operation of ['first', 'second', 'third']) {
        await cluster.sleep(ELECTED_MS);
        await cluster.startEverywhere(operation);
      }
      await cluster.sleep(100);
    });
  },
});

const installation = defineTest<Cluster, ScenarioPlan>({
  id: 'raft/scenario/snapshot-installation',
  title: 'One snapshot installation',
  about:
    'One of three servers falls so far behind that it needs a snapshot. One server may crash at any ' +
    'point, and messages may be late or lost (Raft §7).',
  points: 0,
  servers: 3,
  network,
  settings: { snapshots: true },
  plan: () => ({ crashes: [] }),
  async run(cluster, plan) {
    const victim = cluster.at(2);
    await explored(cluster, plan, async () => {
      cluster.disconnect(victim);
      await cluster.sleep(ELECTED_MS);
      for (let i = 0; i < 11; i++) await cluster.startEverywhere(`entry ${i}`);
      await cluster.sleep(100);
      cluster.connect(victim);
      await cluster.sleep(300);
    });
  },
});

/** See `Lab.scenarios`. */
export const scenarios = [election, agreement, installation];
