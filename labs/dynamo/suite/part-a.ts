import { labrpc, slowDisk } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { scaleWorlds } from './scale/index.ts';
import { stormTest } from './storms.ts';

const CART = 'cart';
const BOTH = 'a client saw both versions';

const alone = defineTest<Cluster>({
  id: 'dynamo/A/alone',
  title: 'Every server answers on its own',
  about:
    'Three servers are isolated from each other. Each server must accept writes to the same key, and ' +
    'return the written values, within half a second (§2.3: always writable). After the partition heals, ' +
    'no confirmed write may be lost.',
  points: 4,
  servers: 3,
  network: () => labrpc({ longDelays: true }),
  async run(cluster) {
    await cluster.ready();
    cluster.split(...cluster.servers.map((server) => [server]));
    for (const server of cluster.servers) {
      await cluster.put(server, CART);
      await cluster.put(server, CART, await cluster.read(server, CART));
    }
    await cluster.settle([CART]);
  },
});

const merged = defineTest<Cluster>({
  id: 'dynamo/A/merged-by-a-client',
  title: 'A client merges concurrent versions',
  about:
    'This is Figure 3 of the paper: two servers share a version, are partitioned, and then each replace ' +
    'that version. The store must keep both new versions and drop the old one. A client then reads both ' +
    'versions and replaces them with a single one.',
  points: 5,
  servers: 3,
  situations: { [BOTH]: 'always' },
  async run(cluster) {
    const [left, right, third] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    await cluster.ready();
    await cluster.put(left, CART);
    await cluster.settle([CART]);
    cluster.split([left], [right, third]);
    for (const server of [left, right]) await cluster.put(server, CART, await cluster.read(server, CART));
    await cluster.settle([CART]);
    const look = await cluster.read(third, CART);
    if (look?.values.length === 2) cluster.world.reached(BOTH);
    await cluster.put(third, CART, look);
    await cluster.settle([CART]);
  },
});

const unseen = defineTest<Cluster>({
  id: 'dynamo/A/unseen-versions-stay',
  title: 'A write replaces only what its client has seen',
  about:
    'Two clients read the same version and then write to the same server, one after the other. A third ' +
    "writes without reading. None of the clients has seen the others' writes, so all three versions must " +
    "survive. A single counter per server isn't enough to tell these versions apart (Preguiça et al., " +
    '§3).',
  points: 4,
  servers: 2,
  async run(cluster) {
    const server = cluster.at(0);
    await cluster.ready();
    await cluster.put(server, CART);
    const look = await cluster.read(server, CART);
    for (const seen of [look, look, undefined]) await cluster.put(server, CART, seen);
    await cluster.settle([CART]);
    await cluster.remove(server, CART, look);
    await cluster.settle([CART]);
  },
});

const carried = defineTest<Cluster>({
  id: 'dynamo/A/carried-context',
  title: "A client has seen a version that its server hasn't",
  about:
    "A client reads from one server, then writes or removes the key on another server that doesn't have " +
    'that version yet. After the partition heals, the version that the client read must be gone for good.',
  points: 4,
  servers: 2,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    cluster.split([first], [second]);
    for (const key of ['replaced', 'removed']) await cluster.put(first, key);
    await cluster.put(second, 'replaced', await cluster.read(first, 'replaced'));
    await cluster.remove(second, 'removed', await cluster.read(first, 'removed'));
    await cluster.settle(['replaced', 'removed']);
  },
});

const shown = defineTest<Cluster>({
  id: 'dynamo/A/shown-is-durable',
  title: 'A version is durable before anyone sees it',
  about:
    'A server crashes while writing a version that a client or another server may already have seen. If ' +
    'the server reuses that version number after the restart, a client could overwrite a value that it ' +
    'never saw.',
  points: 4,
  servers: 2,
  disk: slowDisk,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    for (let round = 0; round < 12; round++) {
      const key = `k${round}`;
      await cluster.put(first, key);
      const writing = cluster.put(first, key);
      await cluster.world.sleep(1);
      const looking = cluster.read(first, key);
      await cluster.world.sleep(round % 4);
      cluster.crash(first);
      cluster.restart(first);
      await Promise.all([writing, cluster.ready()]);
      const look = (await looking) ?? (await cluster.read(second, key));
      await cluster.put(first, key);
      await cluster.put(second, key, look);
    }
    await cluster.settle(Array.from({ length: 12 }, (_, round) => `k${round}`));
  },
});

const clients = defineTest<Cluster>({
  id: 'dynamo/A/many-clients',
  replacedBy: 'dynamo/A/scale-worlds',
  title: 'Metadata stays small with a hundred clients',
  about:
    "A hundred clients replace each other's versions on three servers. The metadata on disk and the " +
    'context may grow with the number of servers, but not with the number of clients or writes.',
  points: 3,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (let client = 0; client < 100; client++) {
      const server = cluster.at(client);
      await cluster.put(server, CART, await cluster.read(server, CART));
    }
    await cluster.settle([CART]);
    await cluster.put(cluster.at(0), CART, await cluster.read(cluster.at(0), CART));
    await cluster.settle([CART]);
    for (const server of cluster.servers) {
      cluster.world.bound('bytes on disk for one key', cluster.world.diskBytes(server), {
        atMost: 2000,
        of: 'disk',
      });
    }
  },
});

const storms = stormTest({
  id: 'dynamo/A/storm',
  title: 'Partitions, crashes and power failures',
  points: 6,
  clients: 4,
  steps: 10,
  keys: 2,
  faults: ['split', 'split', 'crash', 'crash at work', 'power failure'],
  does: ['read', 'replace', 'replace', 'write blindly', 'remove'],
});

/** Part A. */
export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Always writable',
  tests: [alone, merged, unseen, carried, shown, clients, storms, scaleWorlds.A],
});
