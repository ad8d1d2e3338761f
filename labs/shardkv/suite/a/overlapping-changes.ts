import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import type { RecordedAdministrator } from '../../src/recorded-administrator.ts';
import { reliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

const GROUPS = [1, 2, 3, 4];

/** Tests that the controller remembers the result of every change that an administrator has in flight. */
export const overlappingChanges = defineTest<Cluster>({
  id: 'shardkv/A/overlapping-changes',
  title: 'One administrator makes several changes at once',
  about:
    'One administrator starts four joins without waiting in between, and the first replies are lost. Each ' +
    'join must create exactly one configuration and return its number. Remembering only the latest ' +
    "request isn't enough, unless the administrator sends its changes one at a time.",
  points: 1,
  servers: 3,
  network: reliable,
  settings: ALONE,
  async run(cluster) {
    const machine = cluster.administrator();
    const kept: RecordedAdministrator[] = [];
    await cluster.administer('a first look', async (one) => {
      await one.query();
      kept.push(one);
    });
    for (const server of cluster.controllers) cluster.network.block(server, machine);
    const begun = await cluster.begin(machine, 'joins', async () => {
      await Promise.all(kept.flatMap((one) => GROUPS.map((group) => one.join(placeholderGroups(group)))));
    });
    await cluster.sleep(QUIET_MS);
    cluster.network.heal();
    await cluster.ended([begun], 'replies could get through again');
    await cluster.administer('a last look', history);
  },
});
