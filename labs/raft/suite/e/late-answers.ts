import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { notApplied } from '../../src/timeouts.ts';
import { say } from '../../src/words.ts';
import { lateReplies, reliable } from '../shared/networks.ts';
import { HEARD_MS } from '../shared/timing.ts';

const LARGE_COMMANDS = 30;
const LARGE_CHARACTERS = 1000;
/** A reply with this delay arrives long after everything has been replicated. */
const LATE_MS = 600;

export const lateAnswers = defineTest<Cluster>({
  id: 'raft/E/late-answers',
  title: 'Replies arrive out of order',
  about:
    "A follower is missing thirty commands. The follower's first rejections reach the new leader 600 ms " +
    'late, when the follower has already caught up. The test then delays acknowledgements in the same ' +
    'way. A leader that trusts these stale replies sends everything again (Raft §5.3; Figure 2: ' +
    'matchIndex increases monotonically).',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'late answers came after the follower was up to date': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const follower = cluster.after(await cluster.checkOneLeader(), 1);
    await overtakenRefusals(cluster, follower);
    const isOvertaken = await overtakenAcknowledgements(cluster);
    if (isOvertaken) cluster.reached('late answers came after the follower was up to date');
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function overtakenRefusals(cluster: Cluster, follower: NodeId): Promise<void> {
  cluster.crash(follower);
  await agreeOnLarge(cluster, cluster.size - 1);
  cluster.crash(...cluster.servers);
  cluster.network.use(lateReplies(LATE_MS, { by: follower }));
  cluster.restart(...cluster.servers);
  await cluster.waitForLeader();
  await cluster.sleep(HEARD_MS);
  cluster.network.use(reliable());
  await cluster.agree('up to date', cluster.size, { retry: true });
  await listen(cluster, 'bytes sent after late rejections');
}

/** Returns true if the follower had applied all commands while its late replies could still be in flight. */
async function overtakenAcknowledgements(cluster: Cluster): Promise<boolean> {
  const leader = await cluster.checkOneLeader();
  cluster.network.use(lateReplies(LATE_MS, { by: cluster.after(leader, 1) }));
  await cluster.start(leader, 'acknowledged late');
  await cluster.sleep(HEARD_MS);
  cluster.network.use(reliable());
  const lastReplyMs = cluster.world.now + LATE_MS;
  await agreeOnLarge(cluster, cluster.size);
  const isOvertaken = cluster.world.now < lastReplyMs;
  await listen(cluster, 'bytes sent after late replies');
  return isOvertaken;
}

/** Commits thirty large commands. */
async function agreeOnLarge(cluster: Cluster, expected: number): Promise<void> {
  const leader = await cluster.checkOneLeader();
  let last: Start | undefined;
  for (let i = 0; i < LARGE_COMMANDS; i++) {
    last = (await cluster.start(leader, `${i % 10}`.repeat(LARGE_CHARACTERS))) ?? last;
  }
  const [from, index] = [cluster.world.now, last?.index ?? 0];
  await cluster.world.until(() => cluster.appliedBy(index).length >= expected, {
    withinMs: 2 * ELECTION_MS,
    everyMs: 1,
    violation: () =>
      notApplied(
        cluster,
        { what: say('servers to apply', { count: expected, what: say('index', { index }) }), index },
        from,
      ),
  });
}

/**
 * Checks that the leader doesn't resend the commands. Heartbeats alone add up to far less than half the size of the
 * commands.
 */
async function listen(cluster: Cluster, name: string): Promise<void> {
  const before = cluster.world.counters().bytes;
  await cluster.sleep(2 * LATE_MS);
  const used = cluster.world.counters().bytes - before;
  cluster.world.bound(name, used, { atMost: (LARGE_COMMANDS * LARGE_CHARACTERS) / 2, of: 'bytes' });
}
