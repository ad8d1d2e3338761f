import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import type { RecordedAdministrator } from '../../src/recorded-administrator.ts';
import { LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';
import { ALONE } from '../shared/settings.ts';

/** Tests that a retried change is applied once. */
export const concurrent = defineTest<Cluster>({
  id: 'shardkv/A/concurrent',
  title: 'Ten concurrent administrators',
  about:
    'Ten administrators add and remove groups at the same time, while messages are lost. Each change ' +
    'must create exactly one configuration, however often it is retried.',
  points: 1,
  servers: 3,
  course: ['TestBasic', 'TestMulti'],
  network: unreliable,
  settings: { ...ALONE, administrators: 10 },
  async run(cluster) {
    cluster.allowAtLeast(LOSSY_MS);
    const begun = [];
    for (const [place, machine] of cluster.machines.administrators.entries()) {
      const task = async (one: RecordedAdministrator): Promise<void> => {
        await one.join(placeholderGroups(place + 1001, place + 2001));
        await one.join(placeholderGroups(place + 1));
        await one.query();
        await one.leave([place + 1001, place + 2001]);
      };
      begun.push(await cluster.begin(machine, 'changes', (client) => task(client.makeAdministrator())));
    }
    await cluster.ended(begun, 'the controller was always up');
    await cluster.administer('a last look', history);
  },
});
