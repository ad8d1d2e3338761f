import { msg } from '@lockstep/sentences';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import { LEADER_MS } from '@lockstep/lab-raft/limits';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 4;
/** Duplicates arrive after a leader's first messages, but before a heartbeat can repair the damage. */
const AGAIN_MS = 40;
const POLL_MS = 0.5;

/** Delivers every request twice. */
function twice(): NetworkModel {
  const { request, ...rest } = reliable();
  return {
    ...rest,
    name: `requests come again after ${AGAIN_MS} ms`,
    effects: [msg`every request arrives again ${AGAIN_MS} ms later`],
    request(fate, draw) {
      request(fate, draw);
      fate.copies.push(fate.delayUs + AGAIN_MS * 1000);
    },
  };
}

/** A duplicate of a message that was already handled must change nothing. */
export const repeated = defineTest<Cluster>({
  id: 'repeated',
  title: "A new leader's first message arrives twice",
  about:
    'A new leader commits a command with the help of its only follower. Then the follower receives a ' +
    "duplicate of the leader's first message, and the leader crashes. The follower now has the only copy " +
    'of the command, and must not have dropped it.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a new leader committed a command before its first message came again': 'always' },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const old = await cluster.checkOneLeader();
      cluster.network.use(twice());
      cluster.crash(old);
      const crashedMs = cluster.world.now;
      const leader = await cluster.world.until(() => cluster.claimants()[0], {
        withinMs: LEADER_MS,
        everyMs: POLL_MS,
        violation: () => cluster.liveness('leader election', 'another leader', crashedMs),
      });
      cluster.network.use(reliable());
      const from = cluster.world.now;
      const kept = await cluster.start(leader, `kept ${round}`);
      if (kept !== undefined)
        await cluster.untilApplied(leader, kept.index, { withinMs: LEADER_MS, everyMs: POLL_MS });
      if (cluster.world.now - from < AGAIN_MS)
        cluster.reached('a new leader committed a command before its first message came again');
      await cluster.sleep(Math.max(0, from + AGAIN_MS + 1 - cluster.world.now));
      cluster.crash(leader);
      cluster.restart(old);
      await cluster.agree(`after ${round}`, cluster.size - 1, { retry: true });
      cluster.restart(leader);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
