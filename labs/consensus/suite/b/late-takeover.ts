import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_TIMEOUT_MS } from '@lockstep/lab-raft/limits';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

/** For each round, how many requests are on time. Designs differ in which request carries the new leader's log. */
const PROMPT_REQUESTS = [1, 2, 3, 1, 2, 3];
const SITUATION = "a follower received a leader's first requests after it had timed out";

/** Unlike in `repeated`, the follower has never seen these requests, and may have moved on to a later term. */
export const lateTakeover = defineTest<Cluster>({
  id: 'late-takeover',
  title: "A new leader's first messages arrive late",
  about:
    "A new leader's requests to one follower are delayed, and the leader commits a command without it. The " +
    'follower times out and tries to lead. Then the leader crashes, and its old requests arrive. The follower ' +
    'must reject every request from a lower ballot or epoch, or its outdated log may look like the latest.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (const promptRequests of PROMPT_REQUESTS) {
      await cluster.agree('before');
      const follower = await cluster.checkOneLeader();
      cluster.crash(follower);
      cluster.restart(follower);
      const late: (() => void)[] = [];
      let requests = 0;
      cluster.world.watch((arrival) => {
        if (arrival.type !== 'request') return;
        if (arrival.from === follower) arrival.hold();
        else if (arrival.node === follower && ++requests > promptRequests) late.push(arrival.hold());
      });
      await cluster.agree('kept', cluster.size - 1);
      await cluster.sleep(MAX_TIMEOUT_MS);
      const leader = await cluster.waitForLeader();
      cluster.world.watch(undefined);
      for (const deliver of late) deliver();
      cluster.crash(leader);
      if (late.length > 0) cluster.reached(SITUATION);
      await cluster.agree('after');
      cluster.restart(leader);
    }
  },
});
