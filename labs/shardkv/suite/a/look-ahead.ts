import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { LOSSY_MS } from '../shared/limits.ts';
import { unreliable } from '../shared/networks.ts';

const AHEAD = 6;
const ROUNDS = 8;

/** Tests queries for configurations that are about to be created. */
export const lookAhead = defineTest<Cluster>({
  id: 'shardkv/A/look-ahead',
  title: 'Queries race with the changes that create their configurations',
  about:
    'Many groups join at the same time, while other administrators query the resulting configurations by ' +
    'number. A query must return the requested configuration, or the latest one if the requested one ' +
    "doesn't exist yet. It must never return a later configuration than requested.",
  points: 1,
  servers: 3,
  network: unreliable,
  settings: { groups: 0, administrators: 2 },
  async run(cluster) {
    cluster.allowAtLeast(LOSSY_MS);
    const [maker, asker] = cluster.machines.administrators;
    if (maker === undefined || asker === undefined) throw new Error('there are two administrators');
    await cluster.waitForLeader(cluster.controllers);
    const groups = Array.from({ length: AHEAD }, (_, i) => i + 1);
    for (let round = 0; round < ROUNDS; round++) {
      const making = await cluster.begin(maker, 'joins', (machine) =>
        all(groups, (group) => machine.makeAdministrator().join(placeholderGroups(AHEAD * round + group))),
      );
      const asking = await cluster.begin(asker, 'questions', (machine) =>
        all([...groups, ...groups], (ahead) => machine.makeAdministrator().query(AHEAD * round + ahead)),
      );
      await cluster.ended([making, asking], 'all servers are up');
    }
    await cluster.administer('a last look', history);
  },
});

async function all<Item>(items: readonly Item[], work: (item: Item) => Promise<unknown>): Promise<void> {
  await Promise.all(items.map(work));
}
