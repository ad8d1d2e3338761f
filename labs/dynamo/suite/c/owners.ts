import { uniformDelay } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { boundDisks, boundEmptyDisks } from '../shared/costs.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import {
  awaitCleanup,
  CART,
  isolateAll,
  fill,
  healDuring,
  keyNames,
  LONG_KEY,
  ONE_COPY,
  THREE_COPIES,
} from '../shared/steps.ts';

/** The values are so large that metadata hardly counts. */
const FEW = { keys: keyNames(6), valueBytes: 4000 };

/** Waits until the replicas have converged, and then until extra copies must be gone. */
async function awaitHandoff(cluster: Cluster): Promise<void> {
  await cluster.settle([]);
  await cluster.world.uncut(() => cluster.sleep(SETTLE_MS));
}

const placed = defineTest<Cluster>({
  id: 'dynamo/C/owners',
  title: 'Keys go only to their owners',
  about:
    'Clients write a few keys, and all six servers restart. Each key belongs on three servers, and the ' +
    "limit leaves room for the writer's copy. Then clients remove the keys, and the tombstones must " +
    'disappear.',
  points: 0,
  servers: 6,
  settings: { ...THREE_COPIES, quorum: 1, valueBytes: FEW.valueBytes },
  async run(cluster) {
    const [writer, keys] = [cluster.at(0), [...FEW.keys.slice(1), LONG_KEY]];
    await cluster.ready();
    for (const key of keys) await cluster.put(writer, key);
    cluster.crash(...cluster.servers);
    await awaitHandoff(cluster);
    boundDisks(cluster, FEW);
    for (const key of keys) await cluster.remove(writer, key, await cluster.read(writer, key));
    await awaitCleanup(cluster);
    boundEmptyDisks(cluster);
  },
});

const readAnywhere = defineTest<Cluster>({
  id: 'dynamo/C/read-anywhere',
  title: 'Any server can read any key',
  about:
    'One of three servers owns a key, and all three must return it. Reads that start during a partition ' +
    'must finish once it has healed.',
  points: 0,
  servers: 3,
  settings: ONE_COPY,
  async run(cluster) {
    await cluster.ready();
    await cluster.put(cluster.at(0), CART);
    await cluster.settle([CART]);
    for (const server of cluster.servers.slice(1)) {
      isolateAll(cluster);
      await healDuring(cluster, server, () => cluster.read(server, CART));
    }
  },
});

const hints = defineTest<Cluster>({
  id: 'dynamo/C/hints',
  title: 'A hint stays until its owners have it, and no longer',
  about:
    'Isolated servers accept large values, and restart before they can hand them off. No value ' +
    'may be lost. After clients have replaced them with smaller values, no disk may still hold a large ' +
    'one.',
  points: 0.25,
  servers: 6,
  settings: { ...THREE_COPIES, quorum: 1 },
  async run(cluster) {
    const { valueBytes, keys } = FEW;
    await cluster.ready();
    // A server that is still comparing its keys after the boot wouldn't try to send its hints.
    await cluster.sleep(1000);
    isolateAll(cluster);
    cluster.expectAnswers([]);
    const largeBytes = 2 * keys.length * valueBytes;
    await Promise.all(keys.map((key, i) => cluster.put(cluster.at(i), key, undefined, largeBytes)));
    await cluster.sleep(2000);
    cluster.crash(...cluster.servers);
    await cluster.settle(keys);
    for (const key of keys)
      await cluster.put(cluster.at(5), key, await cluster.read(cluster.at(5), key), valueBytes);
    await awaitHandoff(cluster);
    boundDisks(cluster, FEW);
  },
});

const distinct = defineTest<Cluster>({
  id: 'dynamo/C/distinct-owners',
  title: "A key's owners are different servers",
  about:
    'Each key belongs on three of four servers. Together, the disks must hold three copies of every ' +
    'value.',
  points: 0.25,
  servers: 4,
  settings: { ...THREE_COPIES, quorum: 1, valueBytes: FEW.valueBytes },
  async run(cluster) {
    const { world, servers } = cluster;
    const [size, { copies }] = [FEW.keys.length * FEW.valueBytes, THREE_COPIES];
    await cluster.ready();
    await fill(cluster, FEW.keys);
    await cluster.settle([]);
    const total = servers.reduce((sum, server) => sum + world.diskBytes(server), 0);
    const held = Math.floor((10 * total) / size) / 10;
    if (held < copies)
      world.fail(broken('replication/too few', { total, size, copies, held }, { kind: 'liveness' }));
  },
});

const noQuorum = defineTest<Cluster>({
  id: 'dynamo/C/no-quorum',
  title: 'A request waits until there is a quorum',
  about:
    'The quorum is three, but one of the three servers is cut off. Another replies so slowly that it may ' +
    'be asked twice. A write and a read must wait until the network heals.',
  points: 0.25,
  servers: 3,
  settings: { copies: 3, quorum: 3, tracesCausality: true },
  async run(cluster) {
    const server = cluster.at(0);
    await cluster.ready();
    cluster.network.use(uniformDelay(70, 70));
    cluster.split([cluster.at(2)]);
    await healDuring(cluster, server, () =>
      Promise.all([cluster.put(server, CART), cluster.read(server, CART)]),
    );
  },
});

/** Tests of how a server works with a key's owners. */
export const owners = [placed, readAnywhere, hints, distinct, noQuorum];
