import { FORGET_MS, SETTLE_MS } from '@lockstep/api';
import { uniformDelay } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { boundDisks, boundJoin, boundLeave, boundShares } from '../src/costs.ts';
import { membershipWorlds, quorumWorlds, scaleWorlds } from './scale/index.ts';
import { keyNames, QUORUMS, stormTest } from './storms.ts';
import { manyKeys } from './worlds.ts';

/** Each key is stored on three servers, and a client waits for two of them. */
const SOME = { copies: 3, quorum: 2 } as const;
const FILLING = { keys: keyNames(200), valueBytes: 400 };
const { keys: KEYS, valueBytes: VALUE_BYTES } = FILLING;

async function fill(cluster: Cluster, keys: readonly string[]): Promise<void> {
  await Promise.all(keys.map((key, i) => cluster.put(cluster.at(i), key)));
}

const placement = defineTest<Cluster>({
  id: 'dynamo/C/placement',
  title: 'Each key is stored on three of six servers',
  about:
    'Clients write 200 keys through different servers. Each key must end up on three servers, and no ' +
    'server may hold much more than its share. Every server must be able to return every key (§4.2, ' +
    '§4.3).',
  points: 3,
  servers: 6,
  settings: { ...SOME, valueBytes: VALUE_BYTES },
  async run(cluster) {
    await cluster.ready();
    await fill(cluster, KEYS);
    await cluster.settle(KEYS.slice(0, 20));
    boundDisks(cluster, FILLING);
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
  points: 3,
  servers: 6,
  settings: SOME,
  network: () => uniformDelay(0, 20),
  async run(cluster) {
    await cluster.ready();
    for (let round = 0; round < 20; round++) {
      const key = `k${round % 4}`;
      const server = cluster.at(round);
      await cluster.put(server, key, await cluster.read(server, key));
      await cluster.look([key]);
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
  points: 3,
  servers: 6,
  settings: SOME,
  async run(cluster) {
    await cluster.ready();
    for (const _ of ['once', 'again']) {
      for (const server of cluster.servers) await cluster.put(server, 'k');
      await cluster.settle(['k']);
    }
  },
});

const whichever = defineTest<Cluster>({
  id: 'dynamo/C/whichever-servers',
  replacedBy: 'dynamo/C/quorum-worlds',
  title: 'Any two servers are enough',
  about:
    'Six servers are partitioned into pairs. Each pair must accept writes to every key, even keys that ' +
    "it doesn't own (§4.6: sloppy quorum). After the partition heals, each pair must hand those keys off " +
    'to their owners.',
  points: 4,
  servers: 6,
  settings: SOME,
  async run(cluster) {
    const keys = keyNames(6);
    await cluster.ready();
    await fill(cluster, keys);
    await cluster.settle(keys);
    const pairs = [0, 2, 4].map((first) => cluster.servers.slice(first, first + 2));
    cluster.split(...pairs);
    for (const key of keys) {
      for (const [server = ''] of pairs) {
        await cluster.put(server, key, await cluster.read(server, key));
        await cluster.put(server, key, await cluster.read(server, key));
      }
    }
    await cluster.settle(keys);
    for (const key of keys) await cluster.put(cluster.at(1), key, await cluster.read(cluster.at(1), key));
    await cluster.settle(keys);
  },
});

const handoff = defineTest<Cluster>({
  id: 'dynamo/C/handoff',
  replacedBy: 'dynamo/C/scale-worlds',
  title: 'Stand-in servers hand keys back to their owners',
  about:
    'Three of six servers are down while clients write 200 keys. The others store the keys and hand them ' +
    'off later. Each key must end up on its three owners and on no other server.',
  points: 3,
  servers: 6,
  settings: { ...SOME, valueBytes: VALUE_BYTES },
  async run(cluster) {
    await cluster.ready();
    const [present, absent] = [cluster.servers.slice(0, 3), cluster.servers.slice(3)];
    cluster.crash(...absent);
    await Promise.all(KEYS.map((key, i) => cluster.put(present[i % 3] ?? '', key)));
    await cluster.settle(KEYS.slice(0, 20));
    boundDisks(cluster, FILLING);
  },
});

const removed = defineTest<Cluster>({
  id: 'dynamo/C/removed-meanwhile',
  title: 'A stand-in server returns after its keys were removed',
  about:
    "Two servers accept writes as stand-ins for the keys' owners. One stand-in hands the keys off, and " +
    'clients then remove them. The other stand-in stays partitioned for a long time. When it returns ' +
    'with its old copies, the keys must stay removed.',
  points: 3,
  servers: 6,
  settings: SOME,
  async run(cluster) {
    const keys = keyNames(25);
    const [away = '', ...others] = cluster.servers;
    await cluster.ready();
    cluster.split(cluster.servers.slice(0, 2), cluster.servers.slice(2));
    for (const key of keys) await cluster.put(away, key);
    cluster.split([away], others);
    await cluster.world.sleep(SETTLE_MS);
    for (const key of keys) await cluster.remove(cluster.at(2), key, await cluster.read(cluster.at(2), key));
    await cluster.world.sleep(2 * FORGET_MS);
    await cluster.settle(keys);
  },
});

const members = defineTest<Cluster>({
  id: 'dynamo/C/members-change',
  title: 'Servers join and leave',
  about:
    'A sixth server joins five others, and must take over only its share of the keys (§4.2: consistent ' +
    'hashing). Then another server leaves, hands off its keys, and is shut down for good.',
  points: 3,
  servers: 6,
  settings: { ...SOME, valueBytes: VALUE_BYTES, members: ['n1', 'n2', 'n3', 'n4', 'n5'] },
  async run(cluster) {
    await cluster.ready();
    await Promise.all(KEYS.map((key, i) => cluster.put(cluster.at(i % 5), key)));
    await cluster.settle([]);
    await boundJoin(cluster, FILLING);
    await boundLeave(cluster, FILLING);
  },
});

const storms = stormTest({
  id: 'dynamo/C/storm',
  title: 'Quorums under random faults',
  points: 3,
  clients: 4,
  steps: 10,
  keys: 3,
  servers: [4, 5, 6],
  settings: QUORUMS,
  faults: ['split', 'split', 'crash', 'crash at work', 'power failure', 'long absence'],
  does: ['read', 'replace', 'replace', 'write blindly', 'remove'],
});

/** Part C. */
export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Key placement and quorums',
  tests: [
    placement,
    overlap,
    passing,
    whichever,
    handoff,
    removed,
    members,
    storms,
    manyKeys,
    quorumWorlds,
    membershipWorlds,
    scaleWorlds.C,
  ],
});
