import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import { PATIENCE_MS } from '@lockstep/lab-raft/limits';
import { AGREE_MS } from '@lockstep/lab-raft/numbers';
import { waitShortly } from '@lockstep/lab-raft/wait-shortly';
import { compose, uniformDelay } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const ROUNDS = 6;
/** A round trip takes long enough for the script to submit a command in the middle of it. */
const MESSAGE_MS = 3;
/** The slowest links that the handout allows. Two round trips outlast most election timeouts. */
const SLOW_MESSAGE_MS = 150;
const SITUATION = 'a new leader received a command as soon as it claimed to lead';

/** Unlike in `overruled`, only one command loses, so no command can outlive its predecessor. */
export const takeover = defineTest<Cluster>({
  id: 'takeover',
  title: "A new leader finishes its predecessor's work",
  about:
    'A disconnected leader accepts a command, while the others commit a different one. Then the new leader ' +
    'crashes and the old one returns. The next leader must keep the committed command. As soon as its ' +
    'status() says that it leads, its start() must accept a command and return the next index. ' +
    'In the last takeover, each message takes 150 ms, so a server must not give up between its phases.',
  points: 1,
  servers: 3,
  network: () => compose(reliable(), uniformDelay(MESSAGE_MS, MESSAGE_MS)),
  settings: { leaderMustAccept: true },
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const first = await cluster.checkOneLeader();
      cluster.disconnect(first);
      await cluster.start(first, `lost ${round}`);
      await cluster.agree(`kept ${round}`, 1, { retry: true });
      const second = await cluster.waitForLeader();
      const term = cluster.termOf(second);
      cluster.crash(second);
      cluster.connect(first);
      const successor = (): NodeId | undefined =>
        cluster.claimants().find((node) => cluster.termOf(node) > term);
      await waitShortly(cluster, () => successor() !== undefined, AGREE_MS);
      const third = successor();
      if (third !== undefined && (await cluster.start(third, `at once ${round}`)) !== undefined)
        cluster.reached(SITUATION);
      await cluster.agree(`after ${round}`, cluster.size - 1, { retry: true });
      cluster.restart(second);
    }
    await takeOverSlowly(cluster);
  },
});

async function takeOverSlowly(cluster: Cluster): Promise<void> {
  await cluster.agree('before the links slow down');
  const leader = await cluster.checkOneLeader();
  // Without an unfinished command, a design may skip phase 2.
  cluster.disconnect(cluster.after(leader, 1));
  await cluster.agree('unfinished', 1);
  cluster.crash(leader);
  cluster.connect(cluster.after(leader, 1));
  cluster.network.use(compose(reliable(), uniformDelay(SLOW_MESSAGE_MS, SLOW_MESSAGE_MS)));
  await cluster.agree('on slow links', 1, { withinMs: PATIENCE_MS });
}
