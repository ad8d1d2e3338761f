import type { KvClerk } from '@lockstep/api';
import { labrpc, repetition, compose } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Client, Task } from '../src/client.ts';
import type { Cluster } from '../src/cluster.ts';
import { readAll } from '../src/load.ts';
import { ELECTION_MS, LOG_BYTES, SETTLE_MS } from '../src/numbers.ts';
import { reliable } from './networks.ts';

/*
 * Tests of values that are easy to mistake for missing ones, and that must survive a restart: the empty string,
 * version 0, a rejected put, and a key that was only read.
 */

/** The key of a rejected put. It is at version 0, and the put expects version 1. */
const REFUSED = 'k3';

/** The key that one clerk writes once before it goes silent. The server never learns that the clerk got the result. */
const ONLY = 'k4';

/** Writes the edge-case values. */
async function leave(clerk: KvClerk, token: () => string): Promise<void> {
  await clerk.put('k0', '');
  await clerk.append('k0', '');
  await clerk.append('', '');
  await clerk.put('', token());
  await clerk.putIf('k1', '', 0);
  await clerk.get('k2');
  await clerk.putIf(REFUSED, token(), 1);
}

/** Reads the edge-case values, and checks their versions with conditional puts. */
async function find(clerk: KvClerk, token: () => string): Promise<void> {
  for (const key of ['k0', '', 'k1', 'k2', REFUSED]) await clerk.get(key);
  await clerk.putIf('k0', token(), 2);
  await clerk.putIf('k1', token(), 0);
  await clerk.putIf('k2', token(), 0);
  await clerk.putIf('', token(), 2);
}

/** The delay of each duplicate message in ms. Duplicates arrive after the restart. */
const AGAIN_MS = 80;

/** A single server restarts with its saved state. */
export const savedValues = defineTest<Cluster>({
  id: 'kv/A/saved-values',
  title: 'Empty values survive a planned restart',
  about:
    'The server restarts with several edge cases in its state. The state includes empty strings, a key ' +
    'that was read but never written, a rejected put, and a clerk that has made just one write. Then ' +
    "every request arrives again. Each key must keep its version, including version 0, and that clerk's " +
    'write must not be applied again. The rejected put must stay rejected, even though the key has since ' +
    'reached the expected version.',
  points: 1,
  servers: 1,
  network: () => compose(labrpc(), repetition(AGAIN_MS)),
  settings: { isAlone: true, clients: 2 },
  async run(cluster) {
    const token = (): string => cluster.token();
    await cluster.run(cluster.client(0), 'empty values', (client) => leave(client.makeClerk(), token));
    await cluster.run(cluster.client(0), 'the only write of another clerk', async (client) => {
      await client.makeClerk().append(ONLY, token());
    });
    await cluster.plannedRestart(cluster.at(0));
    await cluster.run(cluster.client(1), 'a put', async (client) => {
      await client.makeClerk().put(REFUSED, token());
    });
    await cluster.sleep(AGAIN_MS);
    await cluster.run(cluster.client(1), 'a look at all of them', (client) =>
      find(client.makeClerk(), token),
    );
    await cluster.run(cluster.client(1), 'a last look', readAll(5));
  },
});

/** Reuses clerks, so that no session is opened between two snapshots. */
class Clerks {
  readonly #clerks = new Map<string, KvClerk>();

  of(client: Client, name: string): KvClerk {
    const clerk = this.#clerks.get(name) ?? client.makeClerk();
    this.#clerks.set(name, clerk);
    return clerk;
  }
}

const SNAPSHOT = 'a server took a snapshot that has the appends';

/** Servers restart from snapshots, with no log to fall back on. */
export const snapshotValues = defineTest<Cluster>({
  id: 'kv/C/snapshot-values',
  title: 'Empty values and long-lived clients survive in a snapshot',
  about:
    'Some keys hold the empty string, and one key was read but never written. One client appends but ' +
    "doesn't receive the replies, while another writes enough to trigger new snapshots. Then all servers " +
    'restart from their snapshots. Each key must keep its version, and the retried appends must not be ' +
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
    await cluster.run(busy, 'empty values', (client) => leave(clerks.of(client, 'busy'), token));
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
    await cluster.run(busy, 'a look at all of them', (client) => find(clerks.of(client, 'busy'), token));
    await cluster.run(busy, 'a last look', readAll(6));
  },
});
