import type { KvClerk, NodeId } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { CART_TEST, fillCarts } from '@lockstep/test-harness/services';
import type { CartPlan } from '@lockstep/test-harness/services';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import { ELECTION_MS } from '../suite/shared/choices.ts';
import { SETTLE_MS } from '../suite/shared/limits.ts';
import type { StartedTask, Cluster } from './cluster.ts';

/*
 * The runs for `lockstep demo`. Each uses as few clients and operations as it needs to show one thing. They aren't
 * part of any suite and earn no points. A correct store passes them all.
 */

const KEY = 'x';

/** A client's operations. */
type Work = (clerk: KvClerk) => Promise<unknown>;

function begins(cluster: Cluster, client: NodeId, what: Work): Promise<StartedTask> {
  return cluster.begin(client, 'an operation', async (machine) => void (await what(machine.makeClerk())));
}

async function does(cluster: Cluster, client: NodeId, what: Work): Promise<void> {
  await cluster.ended(
    [await begins(cluster, client, what)],
    SETTLE_MS,
    'a majority of the servers was reachable',
  );
}

/** Isolates one client with the leader, and lets the other servers elect a new one. */
async function leftWithOldLeader(cluster: Cluster): Promise<{ inside: NodeId; outside: NodeId }> {
  const [inside, outside] = [cluster.client(0), cluster.client(1)];
  const leader = await cluster.waitForLeader();
  await does(cluster, outside, (clerk) => clerk.put(KEY, 'old'));
  const others = cluster.servers.filter((server) => server !== leader);
  cluster.cut([leader, inside], others);
  cluster.cut([outside], [leader]);
  return { inside, outside };
}

const cutInTwo = defineTest<Cluster>({
  id: 'kv/Z/cut-in-two',
  title: 'A partitioned network',
  about:
    'One client is left with the old leader, and the other with a majority that keeps working. The old ' +
    "leader can't know what the majority has written since.",
  points: 0,
  servers: 3,
  network: () => labrpc(),
  settings: { clients: 2 },
  async run(cluster) {
    const { inside, outside } = await leftWithOldLeader(cluster);
    await does(cluster, outside, (clerk) => clerk.put(KEY, 'new'));
    const read = await begins(cluster, inside, (clerk) => clerk.get(KEY));
    await cluster.sleep(ELECTION_MS);
    cluster.network.heal();
    await cluster.ended([read], SETTLE_MS, 'the network had healed');
  },
});

const lostWrite = defineTest<Cluster>({
  id: 'kv/Z/lost-write',
  title: 'A write on the minority side',
  about:
    'A client is left with the old leader, and writes. That server can store the write, but must discard ' +
    'it when it reconnects to the others.',
  points: 0,
  servers: 3,
  network: () => labrpc(),
  settings: { clients: 2 },
  async run(cluster) {
    const { inside, outside } = await leftWithOldLeader(cluster);
    const write = await begins(cluster, inside, (clerk) => clerk.put(KEY, 'mine'));
    await does(cluster, outside, (clerk) => clerk.get(KEY));
    cluster.network.heal();
    await cluster.ended([write], SETTLE_MS, 'the network had healed');
    await does(cluster, outside, (clerk) => clerk.get(KEY));
  },
});

const ownWrite = defineTest<Cluster>({
  id: 'kv/Z/own-write',
  title: 'A client and two servers',
  about: 'A client writes, loses its connection to that server, and reads the value back from another one.',
  points: 0,
  servers: 3,
  network: () => labrpc(),
  async run(cluster) {
    const client = cluster.client(0);
    const leader = await cluster.waitForLeader();
    const [behind = leader, ...others] = cluster.servers.filter((server) => server !== leader);
    cluster.cut([behind], [leader, ...others, client]);
    await does(cluster, client, (clerk) => clerk.put(KEY, 'mine'));
    cluster.network.heal();
    cluster.cut([behind, client], [leader, ...others]);
    const read = await begins(cluster, client, (clerk) => clerk.get(KEY));
    await cluster.sleep(ELECTION_MS / 2);
    cluster.network.heal();
    await cluster.ended([read], SETTLE_MS, 'the network had healed');
  },
});

/** Drops only the second reply. The first one establishes the client's session. */
function losingOneAnswer(): NetworkModel {
  const prompt = labrpc();
  let answers = 0;
  return {
    ...prompt,
    name: 'the second answer is lost',
    reply(fate, draw) {
      prompt.reply(fate, draw);
      if (++answers !== 2) return;
      fate.lost = true;
      fate.failAfterUs = 100_000;
    },
  };
}

const lostAnswer = defineTest<Cluster>({
  id: 'kv/Z/lost-answer',
  title: 'A lost reply',
  about:
    'A client appends to a key. The server executes the append, but the reply is lost, so the client ' +
    'retries.',
  points: 0,
  servers: 1,
  network: losingOneAnswer,
  settings: { isAlone: true },
  async run(cluster) {
    await does(cluster, cluster.client(0), async (clerk) => {
      await clerk.append(KEY, cluster.token());
      await clerk.get(KEY);
    });
  },
});

const carts = defineTest<Cluster, CartPlan>({
  ...CART_TEST,
  id: 'kv/Z/carts',
  settings: { clients: CART_TEST.servers },
  async run(cluster, plan) {
    await cluster.waitForLeader();
    await fillCarts(
      cluster.world,
      cluster,
      (machine) => {
        const clerk = machine.makeClerk();
        return {
          read: async (cart) => {
            const { value, version } = await clerk.get(cart);
            return { values: [value], version };
          },
          write: async (cart, value, { version }) => (await clerk.putIf(cart, value, version)) !== undefined,
        };
      },
      plan,
    );
  },
});

export default definePart<Cluster>({
  id: 'Z',
  title: 'Demonstrations',
  tests: [cutInTwo, lostWrite, ownWrite, lostAnswer, carts],
});
