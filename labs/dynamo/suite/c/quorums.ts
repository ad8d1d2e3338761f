import { compose, disk, promptDisk, slowDirection, slowLinks } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { CONTRACT_WAIT, type Cluster } from '../../src/cluster.ts';
import { FORGET_MS, SETTLE_MS } from '../shared/limits.ts';
import { CART, isolateAll, healDuring, THREE_COPIES } from '../shared/steps.ts';

/** Long enough for a client's next request to overtake a message, but too short to justify a stand-in. */
const LAG_MS = 20;

const lagging = defineTest<Cluster>({
  id: 'dynamo/C/lagging-owners',
  title: 'A read follows a write at once, on other servers',
  about:
    'Nothing fails in this test, and three of four servers own the key. A put or remove reaches two ' +
    'servers late, and those two are the first to reply to the next read. That read must still see the ' +
    "write. Quorums overlap only if they consist of owners, so a server that isn't one can't count (§4.5).",
  points: 0,
  servers: 4,
  settings: THREE_COPIES,
  async run(cluster) {
    await cluster.ready();
    // We don't know which server isn't an owner, so each one takes a turn as the writer.
    for (const [i, writer] of cluster.servers.entries()) {
      const near = [writer, cluster.at(i + 1)];
      const far = [cluster.at(i + 2), cluster.at(i + 3)];
      for (const change of ['put', 'put', 'remove'] as const) {
        cluster.network.use(slowLinks(far, LAG_MS));
        await cluster[change](writer, CART, await cluster.read(writer, CART));
        cluster.network.use(slowLinks(near, LAG_MS));
        await cluster.readEverywhere([CART]);
      }
    }
  },
});

const differing = defineTest<Cluster>({
  id: 'dynamo/C/differing-replies',
  title: 'Each reply to a read has a different write',
  about:
    'Nothing fails in this test. Two clients write one key at once, and each write reaches a different ' +
    'pair of owners first. Neither replaces the other, so the next read must return both. A write with ' +
    "that read's context must then replace both (§4.5).",
  points: 0,
  servers: 3,
  settings: THREE_COPIES,
  async run(cluster) {
    const [left, middle, right] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    await cluster.ready();
    cluster.network.use(compose(slowDirection(left, right, LAG_MS), slowDirection(right, left, LAG_MS)));
    await Promise.all([cluster.put(left, CART), cluster.put(right, CART)]);
    cluster.network.use(slowLinks([middle], LAG_MS));
    const read = await cluster.read(left, CART, cluster.nextSettled());
    await cluster.put(left, CART, read);
    await cluster.readEverywhere([CART]);
  },
});

const ownerAway = defineTest<Cluster>({
  id: 'dynamo/C/owner-away',
  title: 'Two owners answer, and the third has to wait',
  about:
    'The quorum is two, and one of three owners is cut off. The other two must keep answering. The ' +
    'third has no quorum, so its get, put and remove must wait until the network heals.',
  points: 0,
  servers: 3,
  settings: { ...THREE_COPIES, tracesCausality: true },
  async run(cluster) {
    await cluster.ready();
    // Code may favor some owners, so each one takes a turn.
    for (const [i, away] of cluster.servers.entries()) {
      const [first, second] = [cluster.at(i + 1), cluster.at(i + 2)];
      cluster.waitLimits = CONTRACT_WAIT;
      await cluster.put(first, CART);
      const read = await cluster.read(away, CART);
      cluster.split([away]);
      await cluster.put(first, CART, await cluster.read(second, CART));
      await cluster.remove(second, CART, await cluster.read(first, CART));
      await healDuring(cluster, away, () =>
        Promise.all([cluster.read(away, CART), cluster.put(away, CART), cluster.remove(away, CART, read)]),
      );
      await cluster.settle([CART]);
    }
  },
});

const durable = defineTest<Cluster>({
  id: 'dynamo/C/quorum-is-durable',
  title: 'A server counts toward a quorum once the write is on its disk',
  about:
    "The quorum is both of two servers. First the writer's own disk is slow, and then its peer's. Each " +
    'write must wait for both disks.',
  points: 0,
  servers: 2,
  settings: { copies: 2, quorum: 2, tracesCausality: true },
  async run(cluster) {
    await cluster.ready();
    cluster.waitLimits = { ...CONTRACT_WAIT, withinMs: SETTLE_MS };
    for (const slow of cluster.servers) {
      cluster.world.useDisk(slow, disk({ writeMs: [LAG_MS, LAG_MS] }));
      await cluster.put(cluster.at(0), CART);
      cluster.world.useDisk(slow, promptDisk());
    }
  },
});

const byDefault = defineTest<Cluster>({
  id: 'dynamo/C/default-quorum',
  title: 'The default quorum is 1',
  about: 'The options have no quorum, and all three owners are isolated. Each must still answer on its own.',
  points: 0,
  servers: 3,
  settings: { copies: 3 },
  async run(cluster) {
    await cluster.ready();
    isolateAll(cluster);
    for (const server of cluster.servers) {
      await cluster.put(server, CART);
      await cluster.remove(server, CART, await cluster.read(server, CART));
    }
  },
});

const lateRetry = defineTest<Cluster>({
  id: 'dynamo/C/late-retry',
  title: 'A write is removed while it waits for its quorum',
  about:
    'The quorum is all three servers, and a put on n1 waits for a broken link to n3. A client reads that ' +
    "value on n2, and removes it. Much later the link heals. The put must finish, and its retry mustn't " +
    'bring the value back.',
  points: 0,
  servers: 3,
  settings: { copies: 3, quorum: 3, tracesCausality: true },
  async run(cluster) {
    const [writer, remover, far] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    await cluster.ready();
    cluster.cutLink(writer, far);
    void cluster.world.spawn(async () => {
      await cluster.sleep(1000);
      await cluster.remove(remover, CART, await cluster.read(remover, CART));
    });
    await healDuring(cluster, writer, () => cluster.put(writer, CART), FORGET_MS);
    await cluster.settle([CART]);
  },
});

/** Tests of which servers form a quorum, and of what a read makes of their replies. */
export const quorums = [lagging, differing, ownerAway, durable, byDefault, lateRetry];
