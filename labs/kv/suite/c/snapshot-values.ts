import type { KvClerk } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Client, Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { ELECTION_MS, LOG_BYTES } from '../shared/choices.ts';
import { readEdgeValues, writeEdgeValues } from '../shared/edge-values.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Reuses clerks, so that no session is opened between two snapshots. */
class Clerks {
  readonly #clerks = new Map<string, KvClerk>();

  of(client: Client, name: string): KvClerk {
    return this.#clerks.getOrInsertComputed(name, () => client.makeClerk());
  }
}

const SNAPSHOT = 'a server took a snapshot that has the appends';

/** Servers restart from snapshots, with no log to fall back on. */
export const snapshotValues = defineTest<Cluster>({
  id: 'kv/C/snapshot-values',
  title: 'Empty values and long-lived clients survive in a snapshot',
  about:
    'Some keys hold the empty string, and one key was read but never written. One client writes but ' +
    "doesn't receive the replies, while another writes enough to trigger new snapshots. Then all servers " +
    'restart from their snapshots. No key may change or disappear, and the retried writes must not be ' +
    'applied twice.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { clients: 2, maxLogBytes: LOG_BYTES },
  situations: { [SNAPSHOT]: 'always' },
  async run(cluster) {
    const token = (): string => cluster.token();
    const [deaf, busy] = [cluster.client(0), cluster.client(1)];
    const clerks = new Clerks();
    const fill: Task = async (client) => {
      for (let i = 0; i < 25; i++) await clerks.of(client, 'busy').put('k5', token());
    };
    const taken = (): number =>
      Math.max(...cluster.servers.map((server) => cluster.below(server)?.taken ?? 0));
    await cluster.run(deaf, 'an append', async (client) => {
      await clerks.of(client, 'deaf').append('k4', token());
    });
    await cluster.run(busy, 'empty values', (client) => writeEdgeValues(clerks.of(client, 'busy'), token));
    await cluster.run(busy, 'enough for a snapshot', fill);
    const appends = await cluster.begin(deaf, 'appends that are not heard', async (client) => {
      const clerk = clerks.of(client, 'deaf');
      await Promise.all(Array.from({ length: 3 }, () => clerk.append('k4', token())));
    });
    for (const server of cluster.servers) cluster.network.block(server, deaf);
    await cluster.sleep(ELECTION_MS / 2);
    const before = taken();
    await cluster.run(busy, 'enough for another one', fill);
    await cluster.run(busy, 'and one more', fill);
    if (taken() > before) cluster.reached(SNAPSHOT);
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    cluster.network.heal();
    await cluster.ended([appends], SETTLE_MS, 'the client was connected again');
    await cluster.run(busy, 'a look at all of them', (client) =>
      readEdgeValues(clerks.of(client, 'busy'), token),
    );
    await cluster.run(busy, 'a last look', readAll(6));
  },
});
