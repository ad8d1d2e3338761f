import { msg } from '@lockstep/sentences';
import type { NodeId } from '@lockstep/api';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { MAX_TIMEOUT_MS, MIN_CALL_TIMEOUT_MS } from '../shared/limits.ts';
import { noRequestsAcross, reliable } from '../shared/networks.ts';

/** As late as a reply can be without a timeout. */
const LATE_MS = MIN_CALL_TIMEOUT_MS - 20;
/** For each round, how many replies of each voter are on time. PreVote and Zab need two round trips to elect. */
const PROMPT_REPLIES = [0, 1, 0, 1];
const SITUATION = 'a reply reached a candidate that had asked again';

export const staleReplies = defineTest<Cluster>({
  id: 'raft/A/stale-replies',
  title: 'Votes arrive after their election is over',
  about:
    'A candidate asks for votes, but the replies take almost a second. Meanwhile it starts another ' +
    "election, and those requests are lost. The old votes don't count in the new term (Raft §5.2).",
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (const promptReplies of PROMPT_REPLIES) {
      const candidate = cluster.after(await cluster.checkOneLeader(), 1);
      let isDelayed = false;
      cluster.network.use(delayingVotes(candidate, promptReplies, () => (isDelayed = true)));
      const hasAsked = await waitShortly(cluster, () => isDelayed, 2 * MAX_TIMEOUT_MS);
      // A new election needn't change the term: Zab and PreVote ask around first.
      let hasAskedAgain = false;
      cluster.network.use(losingRequests(candidate, () => (hasAskedAgain = true)));
      await cluster.sleep(LATE_MS);
      if (hasAsked && hasAskedAgain) cluster.reached(SITUATION);
      await cluster.sleep(MIN_CALL_TIMEOUT_MS - LATE_MS);
      cluster.network.use(reliable());
      // The candidate's higher term deposes the leader. That election shouldn't use up the next round's deadline.
      await cluster.sleep(MAX_TIMEOUT_MS);
    }
    await cluster.checkOneLeader();
  },
});

function losingRequests(candidate: NodeId, onRequest: () => void): NetworkModel {
  const lossy = noRequestsAcross([candidate]);
  return {
    ...lossy,
    request(fate, draw) {
      lossy.request(fate, draw);
      if (draw.from === candidate) onRequest();
    },
  };
}

/** Keeps heartbeats from a server, so that it starts an election, and delays the replies to it. */
function delayingVotes(candidate: NodeId, promptReplies: number, onDelay: () => void): NetworkModel {
  const prompt = reliable();
  const replies = new Map<NodeId, number>();
  return {
    ...prompt,
    name: `requests to ${candidate} get lost, and replies to it are late`,
    effects: [msg`requests to ${candidate} are lost, and replies to it take up to ${LATE_MS} ms`],
    request(fate, draw) {
      prompt.request(fate, draw);
      if (draw.to === candidate) fate.lost = true;
    },
    reply(fate, draw) {
      prompt.reply(fate, draw);
      if (draw.to !== candidate) return;
      const earlier = replies.get(draw.from) ?? 0;
      replies.set(draw.from, earlier + 1);
      if (earlier < promptReplies) return;
      fate.delayUs += LATE_MS * 1000;
      onDelay();
    },
  };
}
