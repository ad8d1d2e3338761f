import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { commit, playEach, SETTLE_MS, STAGED, standBy, timeOut, waitAtMost } from '../shared/staging.ts';
import type { Roles } from '../shared/staging.ts';
import { STORED_MS } from '../shared/timing.ts';

const SITUATION = 'a server learned a term from a reply before two candidates asked it';

export const learnedTerm = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/C/learned-term',
  title: 'A deposed leader supports a candidate, and restarts',
  about:
    'A leader learns of a newer term from a reply. Then it votes in that term, and restarts before a second ' +
    'candidate asks. The term and the vote change one at a time, and both must be stored (Raft §5.2).',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

async function play(cluster: Cluster, [voter, one, other]: Roles): Promise<void> {
  const { world, network } = cluster;
  const term = cluster.termOf(voter);
  await cluster.sleep(STORED_MS);
  const held = new Map<NodeId | undefined, (() => void)[]>([
    [one, []],
    [other, []],
  ]);
  let asking: NodeId | undefined;
  world.watch((arrival) => {
    // Some designs ask their peers before they raise their term.
    if (arrival.type !== 'request' || cluster.termOf(arrival.from ?? voter) <= term) return;
    if (![arrival.from, arrival.node].includes(voter)) arrival.hold();
    else if (arrival.from === asking) asking = undefined;
    else held.get(arrival.from)?.push(arrival.hold());
  });
  for (const candidate of [one, other]) await timeOut(cluster, candidate);
  network.block(one, other);
  network.block(other, one);
  // In Paxos, the two ballots differ, and only a promise for the higher one binds the voter.
  const [first, second] = cluster.termOf(one) >= cluster.termOf(other) ? [one, other] : [other, one];
  const hasLearned = (): boolean => cluster.termOf(voter) > term;
  if (await waitAtMost(cluster, hasLearned, MAX_HEARTBEAT_MS)) cluster.reached(SITUATION);
  await cluster.sleep(SETTLE_MS);
  // A second request could make the voter store everything.
  asking = first;
  held.get(first)?.pop()?.();
  await cluster.sleep(STORED_MS);
  await standBy(cluster, voter);
  for (const candidate of [second, first]) {
    for (const deliver of held.get(candidate) ?? []) deliver();
    held.delete(candidate);
    await cluster.sleep(STORED_MS);
    await commit(cluster, candidate, candidate, STORED_MS);
  }
}
