import { compose, labrpc, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { CART } from '../shared/steps.ts';

const BOTH = 'a client saw both versions';

const merged = defineTest<Cluster>({
  id: 'dynamo/A/merged-by-a-client',
  title: 'A client merges concurrent versions',
  about:
    'This is Figure 3 of the paper: two servers share a version, are partitioned, and then each replace ' +
    'that version. The store must keep both new versions and drop the old one. A client then reads both ' +
    'versions and replaces them with a single one.',
  points: 2,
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
    const read = await cluster.read(third, CART);
    if (read?.values.length === 2) cluster.world.reached(BOTH);
    await cluster.put(third, CART, read);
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
    const read = await cluster.read(server, CART);
    for (const seen of [read, read, undefined]) await cluster.put(server, CART, seen);
    await cluster.settle([CART]);
    await cluster.remove(server, CART, read);
    await cluster.settle([CART]);
  },
});

const lateDuplicate = defineTest<Cluster>({
  id: 'dynamo/A/late-duplicate',
  title: 'A replaced version arrives again',
  about:
    'The messages that replicate a version are delivered again after a client has replaced it. The ' +
    "receiver's vector covers that version, so it must ignore the duplicate.",
  points: 1,
  servers: 2,
  network: () => compose(labrpc(), repetition(3000)),
  async run(cluster) {
    const server = cluster.at(0);
    await cluster.ready();
    await cluster.put(server, CART);
    await cluster.world.sleep(1000);
    cluster.network.use(labrpc());
    await cluster.put(server, CART, await cluster.read(server, CART));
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

const aheadAndBehind = defineTest<Cluster>({
  id: 'dynamo/A/newer-and-older-contexts',
  title: 'A server has seen less than one client, and more than another',
  about:
    'Both servers have the first version of a key, but only n1 has the second. A client reads the second ' +
    'version, and replaces it on n2. Then another client writes on n2, with a context from before all ' +
    'that. The second version must stay gone.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    await cluster.put(first, CART);
    await cluster.settle([CART]);
    const older = await cluster.read(first, CART);
    cluster.split([first], [second]);
    await cluster.put(first, CART, older);
    const newer = await cluster.read(first, CART);
    for (const read of [newer, older]) await cluster.put(second, CART, read);
    await cluster.settle([CART]);
  },
});

const travels = defineTest<Cluster>({
  id: 'dynamo/A/context-travels',
  title: 'A write reaches the server that has the version it replaced',
  about:
    "A client reads a version on n1, and replaces it on n2, which can't receive anything from n1. When " +
    'the new version reaches n1, it must replace the old one there too.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const [first, second] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    cluster.network.block(first, second);
    await cluster.put(first, CART);
    await cluster.put(second, CART, await cluster.read(first, CART));
    await cluster.sleep(1000);
    await cluster.read(first, CART);
    await cluster.settle([CART]);
  },
});

/** Tests of which versions a write replaces. */
export const concurrentVersions = [merged, unseen, lateDuplicate, carried, aheadAndBehind, travels];
