import { msg } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 6;
/** Long enough for a command to reach the other disks, but short enough that usually no heartbeat is sent meanwhile. */
const STORED_MS = 5;

/** Drops all requests from one server. */
function losingRequestsOf(node: NodeId): NetworkModel {
  const { request, ...rest } = reliable();
  return {
    ...rest,
    name: `requests of ${node} get lost`,
    effects: [msg`all requests from ${node} are lost`],
    request(fate, draw) {
      request(fate, draw);
      if (draw.from === node) fate.lost = true;
    },
  };
}

/** Drops all replies to one server, so it never learns that it has to resend something. */
function losingRepliesTo(node: NodeId): NetworkModel {
  const { reply, ...rest } = reliable();
  return {
    ...rest,
    name: `replies to ${node} get lost`,
    effects: [msg`all replies to ${node} are lost`],
    reply(fate, draw) {
      reply(fate, draw);
      if (draw.to === node) fate.lost = true;
    },
  };
}

/** The opening example of the Zab paper: servers must agree on the commands and also preserve their order. */
export const order = defineTest<Cluster>({
  id: 'order',
  title: 'The second command arrives without the first',
  about:
    'The leader accepts two commands. The first command is lost in the network, but the second arrives. ' +
    'Then the leader crashes. The next leader finds only the second command. It must not apply the ' +
    'second command without the first. A command may be applied only at the index that start() returned. ' +
    'The cluster must still commit new commands after the gap.',
  points: 1.5,
  servers: 3,
  network: reliable,
  situations: { 'a leader died whose second command had arrived without its first': 'always' },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const leader = await cluster.checkOneLeader();
      cluster.network.use(losingRequestsOf(leader));
      const first = await cluster.start(leader, `first ${round}`);
      cluster.network.use(losingRepliesTo(leader));
      const second = await cluster.start(leader, `second ${round}`);
      await cluster.sleep(STORED_MS);
      cluster.crash(leader);
      cluster.network.use(reliable());
      if (first !== undefined && second !== undefined)
        cluster.reached('a leader died whose second command had arrived without its first');
      await cluster.agree(`after ${round}`, cluster.size - 1, { retry: true });
      cluster.restart(leader);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
