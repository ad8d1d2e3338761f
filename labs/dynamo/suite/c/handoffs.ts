import { compose, disk, labrpc } from '@lockstep/test-harness/faults';
import { LinkTrap } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { boundEmptyDisks } from '../shared/costs.ts';
import {
  awaitCleanup,
  CART,
  crashReceiver,
  isolateAll,
  keyNames,
  LONG_KEY,
  ONE_COPY,
  reboot,
} from '../shared/steps.ts';

const counters = defineTest<Cluster>({
  id: 'dynamo/C/counters',
  title: "A server's counter lasts as long as the key",
  about:
    'Two servers write a key that only one of them owns, before and after a restart. The key is removed, ' +
    'and must leave nothing behind. Then another key is written a hundred times, with pauses for handoffs. ' +
    'Its context must stay small.',
  points: 0.25,
  servers: 2,
  settings: ONE_COPY,
  async run(cluster) {
    await cluster.ready();
    for (const _ of ['once', 'again']) {
      for (const server of cluster.servers) await cluster.put(server, LONG_KEY);
      await cluster.settle([LONG_KEY]);
      await reboot(cluster, cluster.servers);
    }
    await cluster.remove(cluster.at(0), LONG_KEY, await cluster.read(cluster.at(0), LONG_KEY));
    await awaitCleanup(cluster);
    boundEmptyDisks(cluster);
    for (let i = 0; i < 100; i++) {
      await cluster.put(cluster.at(i), CART, await cluster.read(cluster.at(i), CART));
      // The pause lets the server that doesn't own the key hand it off, and delete its hint.
      if (i % 4 === 3) await cluster.sleep(500);
    }
  },
});

const oldTombstone = defineTest<Cluster>({
  id: 'dynamo/C/old-tombstone',
  title: 'An old tombstone reaches a server after its next write',
  about:
    'While two servers are away, another removes some keys, writes them again, and hands them off. The ' +
    'old tombstones may still reach it later. After the cleanup, its next writes must not reuse a dot.',
  points: 0.25,
  servers: 5,
  settings: ONE_COPY,
  async run(cluster) {
    const [writer, keys] = [cluster.at(0), keyNames(6)];
    const putAll = (): Promise<unknown> => Promise.all(keys.map((key) => cluster.put(writer, key)));
    await cluster.ready();
    await putAll();
    const reads = await Promise.all(keys.map((key) => cluster.read(writer, key)));
    cluster.split([cluster.at(3)], [cluster.at(4)]);
    cluster.expectAnswers([]);
    await Promise.all(keys.map((key, i) => cluster.remove(writer, key, reads[i])));
    await cluster.sleep(1000);
    await putAll();
    await cluster.sleep(1000);
    cluster.split([cluster.at(4)]);
    await cluster.sleep(1000);
    await awaitCleanup(cluster);
    await putAll();
    await cluster.settle(keys);
  },
});

const formerMember = defineTest<Cluster>({
  id: 'dynamo/C/former-member',
  title: 'The only member leaves',
  about:
    'An isolated member confirms that another server replaces it, and crashes. After the network heals, ' +
    "it must hand off its key. Once it's gone, the key is removed, and the tombstone must not wait for " +
    'it.',
  points: 0.25,
  servers: 2,
  settings: { ...ONE_COPY, members: ['n1'] },
  async run(cluster) {
    const [leaving, joining] = [cluster.at(0), cluster.at(1)];
    await cluster.ready();
    await cluster.put(leaving, LONG_KEY);
    isolateAll(cluster);
    cluster.world.useDisk(leaving, disk({ writeMs: [20, 20], survival: 0 }));
    await cluster.world.uncut(() => cluster.setMembers(leaving, [joining], 1));
    await reboot(cluster, [leaving]);
    await cluster.sleep(2000);
    await cluster.settle([]);
    cluster.retire(leaving);
    await cluster.settle([LONG_KEY]);
    await cluster.remove(joining, LONG_KEY, await cluster.read(joining, LONG_KEY));
    await awaitCleanup(cluster);
    boundEmptyDisks(cluster);
  },
});

const lateAcknowledgement = defineTest<Cluster>({
  id: 'dynamo/C/late-acknowledgement',
  title: 'An acknowledgement is older than a membership change',
  about:
    'A stand-in hands off its keys, and the reply is delayed. Meanwhile it joins, gets some keys back, and ' +
    "leaves again. The old reply doesn't prove that the owner still has those keys.",
  points: 0.25,
  servers: 3,
  settings: { ...ONE_COPY, members: ['n1', 'n2'] },
  async run(cluster) {
    const [writer, owner, spare, keys] = [cluster.at(0), cluster.at(1), cluster.at(2), keyNames(20)];
    const trap = new LinkTrap(
      { nth: 1, fault: 'late', lateMs: 450 },
      ({ from, to }) => from === owner && to === spare,
    );
    await cluster.ready();
    cluster.split([owner]);
    await Promise.all(keys.map((key) => cluster.put(writer, key)));
    cluster.split([spare]);
    await cluster.sleep(2000);
    cluster.network.use(compose(labrpc(), trap.model));
    cluster.network.heal();
    for (let reads = 0; reads < 100 && trap.hits.length === 0; reads++) await cluster.sleep(10);
    await cluster.setMembers(owner, cluster.servers, 1);
    await cluster.sleep(400);
    await cluster.world.uncut(() => cluster.setMembers(spare, [writer, owner], 2));
    await cluster.sleep(100);
    await cluster.settle([]);
    cluster.retire(spare);
    await cluster.settle(keys);
  },
});

const offered = defineTest<Cluster>({
  id: 'dynamo/C/offered-is-durable',
  title: 'Keys are durable before their hashes count as equal',
  about:
    "A server's disk stalls while it stores thirty keys, so its peer tries again. The server crashes, and " +
    'loses the keys. It must get them again.',
  points: 0.25,
  servers: 2,
  run: (cluster) => crashReceiver(cluster, keyNames(30)),
});

/** Tests of what must survive when a key moves to another server. */
export const handoffs = [counters, oldTombstone, formerMember, lateAcknowledgement, offered];
