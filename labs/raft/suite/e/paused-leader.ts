import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { notApplied } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { AGREE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { REPLICATED_MS } from '../shared/timing.ts';

export const pausedLeader = defineTest<Cluster>({
  id: 'raft/E/paused-leader',
  title: 'A paused leader wakes up',
  about:
    'The leader pauses for two seconds with commands in flight, like a machine that is swapping or being ' +
    'migrated. It wakes up to a backlog of messages, after the others have elected a new leader. The old ' +
    'leader still thinks that it is in charge, and must not cause any damage (Raft §5.1, §5.4).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'a leader woke up in the term of its successor': 'always' },
  async run(cluster) {
    for (let round = 0; round < 3; round++) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      const leader = await cluster.checkOneLeader();
      const started = [0, 1, 2].map((n) => cluster.start(leader, `under way ${round}.${n}`));
      await cluster.sleep(0.05);
      cluster.world.pause(leader);
      await cluster.sleep(2 * ELECTION_MS);
      await agreeAmong(cluster, leader, round);
      cluster.world.resume(leader);
      await Promise.all(started);
      await cluster.agree(`after ${round}`, cluster.size, { retry: true });
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Commits a command on the running servers, without calling the paused one. */
async function agreeAmong(cluster: Cluster, asleep: NodeId, round: number): Promise<void> {
  const from = cluster.world.now;
  const indexes: number[] = [];
  while (cluster.world.now - from < AGREE_MS) {
    const successor = cluster.claimants().find((node) => node !== asleep);
    const started =
      successor === undefined ? undefined : await cluster.start(successor, `meanwhile ${round}`);
    if (started !== undefined) indexes.push(started.index);
    await cluster.sleep(REPLICATED_MS);
    // Followers may learn of a commit only with the next message, so earlier commands count too.
    if (indexes.every((index) => cluster.appliedBy(index).length < cluster.size - 1)) continue;
    cluster.reached('a leader woke up in the term of its successor');
    return;
  }
  const needed = cluster.servers.filter((node) => node !== asleep);
  const what = say('to commit', { count: needed.length, nodes: needed, command: `"meanwhile ${round}"` });
  cluster.world.fail(notApplied(cluster, { what, index: indexes[0], needed }, from));
}
