import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import { labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';

const ROUNDS = 6;
/** Long enough for a command to reach the others and their disks, and short enough to come before most heartbeats. */
const STORED_MS = 5;

const prompt = (): NetworkModel => labrpc({ longDelays: true });

/** Requests of one server get lost. */
function losingRequestsOf(node: NodeId): NetworkModel {
  const { request, ...rest } = prompt();
  return {
    ...rest,
    name: `requests of ${node} get lost`,
    request(fate, draw) {
      request(fate, draw);
      if (draw.from === node) fate.lost = true;
    },
  };
}

/** One server hears no answers, so it does not learn that something has to be sent again. */
function losingRepliesTo(node: NodeId): NetworkModel {
  const { reply, ...rest } = prompt();
  return {
    ...rest,
    name: `replies to ${node} get lost`,
    reply(fate, draw) {
      reply(fate, draw);
      if (draw.to === node) fate.lost = true;
    },
  };
}

/** The case with which the Zab paper begins: it is what a replicated log owes beyond agreement. */
export const order = defineTest<Cluster>({
  id: 'order',
  title: 'A second command without the first',
  about:
    'A leader takes two commands. What it sends of the first gets lost, the second arrives, and the leader dies. ' +
    'Its successor finds the second one alone. A service that relies on the first must not see it, least of all at ' +
    'another index than start() has answered; and the log has to go on behind the gap.',
  points: 3,
  servers: 3,
  network: prompt,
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
      cluster.network.use(prompt());
      if (first !== undefined && second !== undefined)
        cluster.reached('a leader died whose second command had arrived without its first');
      await cluster.agree(`after ${round}`, cluster.size - 1, { retry: true });
      cluster.restart(leader);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
