import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { CART, crashReceiver, reboot } from '../shared/steps.ts';

const acknowledged = defineTest<Cluster>({
  id: 'dynamo/A/acknowledged-is-durable',
  title: "A peer's write is durable before it's acknowledged",
  about:
    "A server's disk stalls while it stores a peer's key. The server crashes, and loses the key. It must " +
    'get the key again.',
  points: 0.25,
  servers: 2,
  run: (cluster) => crashReceiver(cluster, [CART]),
});

const changed = defineTest<Cluster>({
  id: 'dynamo/A/changed-during-the-wait',
  title: 'A key changes while a read waits for the disk',
  about:
    'A read waits for a slow write, and a second write arrives. The server crashes when only the first is ' +
    'durable. If a client or a peer has seen the second write, its dot must not be used again.',
  points: 0.25,
  servers: 2,
  async run(cluster) {
    const { world } = cluster;
    const writer = cluster.at(0);
    await cluster.ready();
    cluster.waitLimits = { withinMs: SETTLE_MS, everyMs: 10 };
    world.useDisk(writer, disk({ writeMs: [1000, 1000], survival: 0 }));
    const first = cluster.put(writer, CART);
    await world.sleep(100);
    const looking = cluster.read(writer, CART);
    await world.sleep(600);
    const second = cluster.put(writer, CART);
    await world.sleep(600);
    cluster.crash(writer);
    const [read] = await Promise.all([looking, first, second]);
    cluster.split([writer]);
    world.useDisk(writer, disk());
    await reboot(cluster, [writer]);
    await cluster.put(writer, CART);
    await cluster.put(writer, CART, read);
    await cluster.settle([CART]);
  },
});

/** Tests of what a server may reveal while a write is in flight. */
export const stalledDisks = [acknowledged, changed];
