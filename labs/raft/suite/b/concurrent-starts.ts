import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';

const CONCURRENT_STARTS = 5;
const TRIES = 5;
const BETWEEN_TRIES_MS = 3000;

export const concurrentStarts = defineTest<Cluster>({
  id: 'raft/B/concurrent-starts',
  title: 'Concurrent starts',
  about:
    'The leader receives five commands at the same time. Unless the leader changes, all three servers ' +
    'must apply each command at the index that the leader gave it (Raft §5.3).',
  points: 2,
  servers: 3,
  course: ['TestConcurrentStarts2B', 'TestConcurrentStarts3B'],
  network: reliable,
  situations: { 'commands were started side by side in one term': 'always' },
  async run(cluster) {
    for (let attempt = 0; attempt < TRIES; attempt++) {
      if (attempt > 0) await cluster.sleep(BETWEEN_TRIES_MS);
      if (await startSideBySide(cluster)) {
        cluster.reached('commands were started side by side in one term');
        return;
      }
    }
    cluster.notLive(
      'leader stability',
      'a leader that stays in its term while five commands are agreed on',
      0,
    );
  },
});

/** Returns false if the term changed, in which case commands may be lost. */
async function startSideBySide(cluster: Cluster): Promise<boolean> {
  const leader = await cluster.checkOneLeader();
  const first = await cluster.start(leader, '1');
  if (first === undefined) return false;
  const starts: Start[] = [];
  await cluster.together(
    Array.from({ length: CONCURRENT_STARTS }, (_, i) => async () => {
      const accepted = await cluster.start(leader, `${100 + i}`);
      if (accepted?.term === first.term) starts.push(accepted);
    }),
  );
  if (starts.length < CONCURRENT_STARTS) return false;
  for (const { index, command } of starts) {
    const applied = await cluster.waitFor(index, cluster.size, first.term);
    // If another command was applied at this index, the term must have changed.
    if (applied !== command) return false;
  }
  return true;
}
