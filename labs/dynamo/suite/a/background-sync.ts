import { compose, labrpc, slowLinks } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SETTLE_MS, SLOW_OPERATIONS } from '../shared/limits.ts';
import { CART, keyNames } from '../shared/steps.ts';

/** The longest delay that the handout allows. */
const LINK_MS = 70;

const absent = defineTest<Cluster>({
  id: 'dynamo/A/absent-peer',
  title: 'A write reaches a peer that was away',
  about:
    'After an idle second, a server accepts a write while its peer is unreachable for two seconds. ' +
    'It must keep trying.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const writer = cluster.at(0);
    await cluster.ready();
    await cluster.sleep(1000);
    cluster.split([writer]);
    await cluster.put(writer, CART);
    await cluster.sleep(2000);
    await cluster.settle([]);
    cluster.split([writer]);
    await cluster.readEverywhere([CART]);
  },
});

const forwarded = defineTest<Cluster>({
  id: 'dynamo/A/forwarded',
  title: 'A server forwards the writes of another',
  about:
    'One server accepts a write, passes it to a second server, and goes down. The third server then ' +
    'returns. It must get the write from the second server.',
  points: 0,
  servers: 3,
  async run(cluster) {
    const [writer, relay, late] = [cluster.at(0), cluster.at(1), cluster.at(2)];
    const { world } = cluster;
    await cluster.ready();
    cluster.split([writer, relay]);
    await cluster.put(writer, CART);
    await world.uncut(async () => {
      await world.sleep(SETTLE_MS);
      cluster.retire(writer);
      await cluster.settle([]);
    });
    cluster.split([relay], [late]);
    await cluster.readEverywhere([CART]);
  },
});

const slow = defineTest<Cluster>({
  id: 'dynamo/A/slow-links',
  title: 'Replicas converge over slow links',
  about:
    'Every message takes 70 ms, and nothing is lost. If your calls time out before a reply can arrive, ' +
    'the servers may never converge.',
  points: 0,
  servers: 2,
  async run(cluster) {
    const { network, servers, world } = cluster;
    await cluster.ready();
    cluster.split([cluster.at(0)]);
    for (const server of servers) await cluster.put(server, CART);
    await world.uncut(async () => {
      network.use(compose(labrpc(), slowLinks([cluster.at(0)], LINK_MS)));
      network.heal();
      await world.sleep(SETTLE_MS + SLOW_OPERATIONS * 2 * LINK_MS);
    });
    cluster.split([cluster.at(0)]);
    await cluster.readEverywhere([CART]);
  },
});

const changedInFlight = defineTest<Cluster>({
  id: 'dynamo/A/changed-in-flight',
  title: 'A key changes while it is being sent',
  about:
    'Clients write each key twice, and the links are slow. Some keys change while their first state is ' +
    "on its way to the other server. The acknowledgement of that state doesn't cover the second write, " +
    'so the key must be sent again.',
  points: 1,
  servers: 2,
  network: () => compose(labrpc(), slowLinks(['n1'], LINK_MS)),
  async run(cluster) {
    const [writer, keys] = [cluster.at(0), keyNames(30)];
    await cluster.ready();
    await Promise.all(keys.map((key) => cluster.put(writer, key)));
    // Whenever the server sends these keys, one of them changes within the round trip.
    for (const key of keys) {
      await cluster.put(writer, key);
      await cluster.world.sleep(LINK_MS);
    }
    await cluster.settle([]);
    cluster.split([writer]);
    await cluster.readEverywhere(keys);
  },
});

const unsent = defineTest<Cluster>({
  id: 'dynamo/A/unsent-at-a-crash',
  title: 'A server crashes before it can pass a write on',
  about:
    'An isolated server accepts a write, and restarts. After the partition heals, the other server must ' +
    'still get that write.',
  points: 1,
  servers: 2,
  async run(cluster) {
    const writer = cluster.at(0);
    await cluster.ready();
    cluster.split([writer]);
    await cluster.put(writer, CART);
    cluster.crash(writer);
    cluster.restart(writer);
    await cluster.world.sleep(SETTLE_MS);
    await cluster.settle([]);
    cluster.split([writer]);
    await cluster.readEverywhere([CART]);
  },
});

/** Tests of how changes spread. Where a test has no points, the general tests carry them. */
export const backgroundSync = [absent, forwarded, slow, changedInFlight, unsent];
