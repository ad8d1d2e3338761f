import type { Cluster } from '@lockstep/lab-raft/cluster';
import { AGREE_MS } from '@lockstep/lab-raft/limits';
import { returnCheaply } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

/** Together, these commands are several times the traffic that catching up may cost. */
const COMMANDS = 20;
const CHARACTERS = 10_000;
/** Enough to store an uncommitted command, which the next leader must replace. */
const STORED_MS = 20;

/** The tests of any scale check the same limit, but only with the seeds that draw a long log. */
export const onlyMissing = defineTest<Cluster>({
  id: 'only-missing',
  title: 'A new leader sends only what a follower lacks',
  about:
    'Three servers commit 200 kB of commands. The leader then pauses or crashes, and misses an election and ' +
    'one small command. When it returns, the new leader must not send it the old commands again. Paxos may ' +
    'do so after a crash, because a restarted server can forget which values were chosen.',
  points: 1,
  servers: 3,
  network: reliable,
  async run(cluster) {
    for (let i = 0; i < COMMANDS; i++) await cluster.agree(`${i} `.padEnd(CHARACTERS, 'x'));
    for (const how of ['down', 'paused', 'down', 'paused'] as const) {
      const leader = await cluster.checkOneLeader();
      cluster.disconnect(leader);
      await cluster.start(leader, 'lost');
      await cluster.sleep(STORED_MS);
      await returnCheaply(cluster, leader, how, AGREE_MS);
    }
  },
});
