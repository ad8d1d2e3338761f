import { uniformDelay } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundDisks, boundShares } from '../shared/costs.ts';
import { fill, PLACEMENT_DATA, THREE_COPIES } from '../shared/steps.ts';

/** Larger values leave room for the metadata of three writers. */
const REPLACED = { ...PLACEMENT_DATA, valueBytes: 1000 };

const ring = defineTest<Cluster>({
  id: 'dynamo/C/ring',
  title: 'Keys move to their owners',
  about:
    'Clients write 200 keys and replace them twice, each time through another server. The quorum is 1. ' +
    'Each key must end up on only three of the six servers, and their shares must be about even (§4.2).',
  points: 2,
  servers: 6,
  settings: { ...THREE_COPIES, quorum: 1, valueBytes: REPLACED.valueBytes },
  async run(cluster) {
    const replace = async (server: string, key: string): Promise<void> =>
      cluster.put(server, key, await cluster.read(server, key));
    await cluster.ready();
    for (let round = 0; round < 3; round++) {
      await Promise.all(PLACEMENT_DATA.keys.map((key, i) => replace(cluster.at(i + round), key)));
      await cluster.settle(PLACEMENT_DATA.keys.slice(0, 5));
    }
    boundShares(cluster);
    boundDisks(cluster, REPLACED);
  },
});

const placement = defineTest<Cluster>({
  id: 'dynamo/C/placement',
  title: 'Each key is stored on three of six servers',
  about:
    'Clients write 200 keys through different servers. Each key must end up on three servers, and no ' +
    'server may hold much more than its share. Every server must be able to return every key (§4.2, ' +
    '§4.3).',
  points: 2,
  servers: 6,
  settings: { ...THREE_COPIES, valueBytes: PLACEMENT_DATA.valueBytes },
  async run(cluster) {
    await cluster.ready();
    await fill(cluster, PLACEMENT_DATA.keys);
    await cluster.settle(PLACEMENT_DATA.keys.slice(0, 20));
    boundDisks(cluster, PLACEMENT_DATA);
    boundShares(cluster);
  },
});

const overlap = defineTest<Cluster>({
  id: 'dynamo/C/quorums-overlap',
  title: 'Read and write quorums overlap',
  about:
    'Nothing fails in this test. A write is confirmed once two of three replicas have it, and a read ' +
    'queries two of the three. So the next read must return that write, whichever server the client asks ' +
    '(§4.5).',
  points: 2,
  servers: 6,
  settings: THREE_COPIES,
  network: () => uniformDelay(0, 20),
  async run(cluster) {
    await cluster.ready();
    for (let round = 0; round < 20; round++) {
      const key = `k${round % 4}`;
      const server = cluster.at(round);
      await cluster.put(server, key, await cluster.read(server, key));
      await cluster.readEverywhere([key]);
    }
  },
});

const passing = defineTest<Cluster>({
  id: 'dynamo/C/unseen-versions-stay',
  title: "A server that isn't a replica writes twice",
  about:
    'Clients write one key twice through every server, without reading it first. Most of these servers ' +
    "aren't replicas for the key. No write may replace another, even if both went through the same " +
    'server.',
  points: 0.5,
  servers: 6,
  settings: THREE_COPIES,
  async run(cluster) {
    await cluster.ready();
    for (const _ of ['once', 'again']) {
      for (const server of cluster.servers) await cluster.put(server, 'k');
      await cluster.settle(['k']);
    }
  },
});

const slowOwners = defineTest<Cluster>({
  id: 'dynamo/C/slow-owners',
  title: 'Slow owners need no stand-ins',
  about:
    'Nothing fails in this test, but every round trip takes 140 ms. A server that lacks a key must wait ' +
    "for the key's owner, and not answer from its own empty state.",
  points: 0,
  servers: 3,
  settings: { copies: 1, quorum: 1 },
  async run(cluster) {
    await cluster.ready();
    await cluster.put(cluster.at(0), 'k');
    await cluster.settle([]);
    cluster.network.use(uniformDelay(70, 70));
    await cluster.readEverywhere(['k']);
  },
});

/** Tests of where keys are stored, without faults. */
export const placementAndQuorums = [ring, placement, overlap, passing, slowOwners];
