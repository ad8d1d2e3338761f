import { compose, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Begun, Cluster } from '../../src/cluster.ts';
import { ELECTION_MS, QUIET_MS } from '../../src/numbers.ts';
import { history, onPaper } from '../../src/on-paper.ts';
import type { RecordedAdministrator } from '../../src/recorded-administrator.ts';
import { broken } from '../../src/words.ts';
import { LOSSY_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a deposed controller leader doesn't answer. */
export const partitioned = defineTest<Cluster>({
  id: 'shardkv/A/partitioned',
  replacedBy: 'shardkv/A/scale-worlds',
  title: "The controller's leader is partitioned",
  about:
    "The controller's leader and one administrator are cut off from the other servers, which carry on " +
    "without them. The old leader accepts a change that it can't commit. It must not answer queries for " +
    'the latest configuration. After the partition heals, its change must be applied exactly once.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { groups: 0, administrators: 2 },
  async run(cluster) {
    const { world } = cluster;
    for (let round = 0; round < 3; round++) {
      await cluster.administer('a join', (one) => one.join(onPaper(round + 1)));
      const leader = await cluster.waitForLeader(cluster.controllers);
      const others = cluster.controllers.filter((server) => server !== leader);
      cluster.cut([leader, cluster.administrator(1)], others);
      cluster.cut([leader], [cluster.administrator(0)]);
      const stuck: Begun[] = [];
      const ask = async (task: (one: RecordedAdministrator) => Promise<unknown>): Promise<void> => {
        const begun = await cluster.begin(cluster.administrator(1), 'something in vain', async (machine) => {
          await task(machine.makeAdministrator());
        });
        stuck.push(begun);
      };
      await ask((one) => one.join(onPaper(round + 101)));
      await ask((one) => one.query());
      await cluster.sleep(QUIET_MS);
      await cluster.administer('a change by the majority', (one) => one.join(onPaper(round + 11)));
      await ask((one) => one.query());
      await cluster.sleep(QUIET_MS / 2);
      if (stuck.some((begun) => cluster.hasEnded(begun))) {
        world.fail(broken('answers need a majority/cut off', { leader }));
      }
      cluster.network.heal();
      await cluster.ended(stuck, 'the network had healed');
      await cluster.administer('a look', history);
    }
  },
});

/** Tests that a change is applied once, although leaders crash. */
export const controllerCrashes = defineTest<Cluster, number[]>({
  id: 'shardkv/A/crashes',
  title: "The controller's servers crash in the middle of changes",
  about:
    "Two administrators make changes while the controller's leader repeatedly crashes and restarts. " +
    'Messages are duplicated and delayed. Each change must be applied exactly once.',
  points: 1,
  replacedBy: 'shardkv/A/worlds',
  servers: 3,
  network: () => compose(labrpc({ unreliable: true }), duplication(0.35, 1000)),
  settings: { groups: 0, administrators: 2 },
  plan: (draw) => Array.from({ length: 6 }, () => draw.integer(1, 8)),
  async run(cluster, points) {
    cluster.allowAtLeast(LOSSY_MS);
    const begun: Begun[] = [];
    for (const [place, machine] of cluster.machines.administrators.entries()) {
      begun.push(
        await cluster.begin(machine, 'changes', async (client) => {
          const one = client.makeAdministrator();
          for (let i = 1; i <= 8; i++) {
            await one.join(onPaper(100 * i + place));
            await one.query();
            if (i > 3) await one.leave([100 * (i - 2) + place]);
          }
        }),
      );
    }
    for (const effects of points) {
      const leader = await cluster.waitForLeader(cluster.controllers);
      cluster.world.crashAfterEffects(leader, effects);
      await cluster.sleep(ELECTION_MS * 0.4);
      cluster.crash(leader);
      cluster.restart(leader);
    }
    for (const server of cluster.controllers) cluster.world.crashAfterEffects(server, Infinity);
    await cluster.ended(begun, 'a majority of the controller servers was almost always up');
    await cluster.administer('a last look', history);
  },
});
