import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { DOZEN_CALLS, FIRST_ELECTION_CALLS, IDLE_CALLS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

const STARTS = 10;
const TRIES = 5;
const BETWEEN_TRIES_MS = 3000;

export const count = defineTest<Cluster>({
  id: 'raft/B/count',
  title: 'RPC counts for an election, a commit and an idle period',
  about:
    `Three servers may make at most ${FIRST_ELECTION_CALLS} RPCs to elect the first leader, ${DOZEN_CALLS} to ` +
    `commit twelve commands, and ${2 * IDLE_CALLS} in an idle second. Send pending entries together, and send ` +
    'at most ten heartbeats a second (Raft §5.2, §5.3).',
  points: 1,
  servers: 3,
  course: ['TestCount2B', 'TestCount3B'],
  network: reliable,
  situations: { 'a dozen commands were agreed on in one term': 'always' },
  async run(cluster) {
    await cluster.checkOneLeader();
    cluster.world.bound('calls to elect the first leader', cluster.calls, {
      atLeast: 1,
      atMost: FIRST_ELECTION_CALLS,
      of: 'calls',
    });

    for (let attempt = 0; ; attempt++) {
      if (attempt === TRIES) {
        cluster.notLive(
          'leader stability',
          'a leader that stays in its term while a dozen commands are agreed on',
          0,
        );
      }
      if (attempt > 0) await cluster.sleep(BETWEEN_TRIES_MS);
      const used = await callsForManyStarts(cluster);
      if (used === undefined) continue;
      cluster.world.bound(`calls for ${STARTS + 2} commands`, used, { atMost: DOZEN_CALLS, of: 'calls' });
      break;
    }
    cluster.reached('a dozen commands were agreed on in one term');

    const before = cluster.calls;
    await cluster.sleep(ELECTION_MS);
    cluster.world.bound('calls in an idle second', cluster.calls - before, {
      atMost: IDLE_CALLS * (cluster.size - 1),
      of: 'calls',
    });
  },
});

/**
 * Starts twelve commands, and counts the calls until ten of them are applied. Returns `undefined` if the term
 * changed.
 */
async function callsForManyStarts(cluster: Cluster): Promise<number | undefined> {
  const leader = await cluster.checkOneLeader();
  const before = cluster.calls;
  const first = await cluster.start(leader, 'first');
  if (first === undefined) return undefined;
  const starts: Start[] = [];
  for (let i = 0; i <= STARTS; i++) {
    const accepted = await cluster.start(leader, `${i}`);
    if (accepted?.term !== first.term) return undefined;
    // The leader completeness judge checks that the indexes are consecutive.
    starts.push(accepted);
  }
  for (const { index, command } of [first, ...starts].slice(0, STARTS)) {
    const applied = await cluster.waitFor(index, cluster.size, first.term);
    if (applied !== command) return undefined;
  }
  return cluster.servers.some((node) => cluster.termOf(node) !== first.term)
    ? undefined
    : cluster.calls - before;
}
