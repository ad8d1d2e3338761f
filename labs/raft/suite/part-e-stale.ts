import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Start } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { say } from '../src/words.ts';
import { lateReplies, reliable } from './networks.ts';

/** Blocks all messages to `node`. It can still send. */
function deafen(cluster: Cluster, node: NodeId): void {
  for (const other of cluster.servers) if (other !== node) cluster.network.block(other, node);
}

/** Waits until one of `nodes` is the leader of a term higher than `term`. */
function waitForSuccessor(cluster: Cluster, nodes: readonly NodeId[], term: number): Promise<NodeId> {
  const from = cluster.world.now;
  return cluster.world.until(
    () => cluster.claimants().find((node) => nodes.includes(node) && cluster.termOf(node) > term),
    {
      withinMs: 5 * ELECTION_MS,
      violation: () => cluster.liveness('leader election', say('one to lead', { nodes }), from),
    },
  );
}

const deafCandidate = defineTest<Cluster>({
  id: 'raft/E/deaf-candidate',
  title: 'A candidate that can never win',
  about:
    'A server with an outdated log can send but not receive, so it keeps asking for votes. No server may ' +
    'vote for it. Rejecting a vote request must not reset the election timer. The other four servers ' +
    'must still replace a failed leader and commit commands (Raft §5.2, §5.4.1).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'an outdated server campaigned while the others elected a leader': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const deaf = cluster.after(await cluster.checkOneLeader(), 1);
    cluster.disconnect(deaf);
    await cluster.agree('missed', cluster.size - 1, { retry: true });
    // After the restart, the deaf server doesn't know of a leader, so it starts an election at its first timeout.
    cluster.crash(...cluster.servers);
    deafen(cluster, deaf);
    cluster.restart(...cluster.servers);
    for (let round = 0; round < 3; round++) {
      const leader = await electedAmong(cluster, deaf);
      cluster.crash(leader);
      await electedAmong(cluster, deaf);
      cluster.restart(leader);
    }
    cluster.reached('an outdated server campaigned while the others elected a leader');
    await cluster.agree('disturbed', cluster.size - 1, { retry: true });
    cluster.network.heal();
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

function electedAmong(cluster: Cluster, deaf: NodeId): Promise<NodeId> {
  const others = cluster.servers.filter((node) => node !== deaf);
  return waitForSuccessor(cluster, others, Math.max(...others.map((node) => cluster.termOf(node))) - 1);
}

const staleLeader = defineTest<Cluster>({
  id: 'raft/E/stale-leader',
  title: 'A deposed leader keeps sending heartbeats',
  about:
    'The leader is disconnected and replaced. Then the old leader can send messages again, but still ' +
    "can't receive any. Later the new leader crashes. The old leader's heartbeats carry an outdated " +
    'term, so they must not stop the others from electing another leader (Raft §5.1, §5.2).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'a leader was elected while a deposed one could be heard': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let round = 0; round < 3; round++) {
      const old = await cluster.checkOneLeader();
      const others = cluster.servers.filter((node) => node !== old);
      cluster.disconnect(old);
      const successor = await waitForSuccessor(cluster, others, cluster.termOf(old));
      await cluster.agree(`without ${round}`, 4, { retry: true });
      const term = cluster.termOf(successor);
      deafen(cluster, old);
      cluster.connect(old);
      cluster.crash(successor);
      const rest = others.filter((node) => node !== successor);
      await waitForSuccessor(cluster, rest, term);
      cluster.reached('a leader was elected while a deposed one could be heard');
      cluster.network.heal();
      cluster.restart(successor);
      await cluster.agree(`after ${round}`, cluster.size, { retry: true });
    }
  },
});

const laterTerm = defineTest<Cluster>({
  id: 'raft/E/later-term',
  title: 'A leader sees a higher term in a reply',
  about:
    'The leader is disconnected and replaced. When it returns, it can reach the followers but not the ' +
    'new leader. The followers reject its heartbeats with a higher term, and that reply alone must make ' +
    'it step down (Raft §5.1; Figure 2, all servers: RPC request or response).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a deposed leader could reach nobody but followers of its successor': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let round = 0; round < 3; round++) {
      const old = await cluster.checkOneLeader();
      const term = cluster.termOf(old);
      const others = cluster.servers.filter((node) => node !== old);
      cluster.disconnect(old);
      const successor = await waitForSuccessor(cluster, others, term);
      await cluster.agree(`without ${round}`, 2, { retry: true });
      cluster.network.block(old, successor);
      cluster.network.block(successor, old);
      cluster.connect(old);
      await steppedDown(cluster, old, term);
      cluster.reached('a deposed leader could reach nobody but followers of its successor');
      cluster.network.heal();
      await cluster.agree(`after ${round}`, cluster.size, { retry: true });
    }
  },
});

/** Waits for a leader to step down from this term, and fails the run if it doesn't. */
export function steppedDown(cluster: Cluster, old: NodeId, term: number): Promise<boolean> {
  const from = cluster.world.now;
  const awaited = say('to give up', { node: old, term });
  return cluster.world.until(
    () => cluster.world.driver(old)?.status.isLeader !== true || cluster.termOf(old) > term,
    { withinMs: 5 * ELECTION_MS, violation: () => cluster.liveness('leader election', awaited, from) },
  );
}

const LARGE_COMMANDS = 30;
const LARGE_CHARACTERS = 1000;
/** A reply with this delay arrives long after everything has been replicated. */
const LATE_MS = 600;
/** The leader sends at least one heartbeat in this time. */
const WINDOW_MS = 150;

const lateAnswers = defineTest<Cluster>({
  id: 'raft/E/late-answers',
  title: 'Replies arrive out of order',
  about:
    "A follower is missing thirty commands. The follower's first rejections reach the new leader 600 ms " +
    'late, when the follower has already caught up. The test then delays acknowledgements in the same ' +
    'way. A leader that trusts these stale replies sends everything again (Raft §5.3; Figure 2: ' +
    'matchIndex increases monotonically).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'late answers came after the follower was up to date': 'always' },
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    const follower = cluster.after(await cluster.checkOneLeader(), 1);
    await overtakenRefusals(cluster, follower);
    await overtakenAcknowledgements(cluster);
    cluster.reached('late answers came after the follower was up to date');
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
  await cluster.sleep(WINDOW_MS);
  cluster.network.use(reliable());
  await cluster.agree('up to date', cluster.size, { retry: true });
  await listen(cluster, 'bytes after a follower has caught up, while late refusals come in');
}

async function overtakenAcknowledgements(cluster: Cluster): Promise<void> {
  const leader = await cluster.checkOneLeader();
  cluster.network.use(lateReplies(LATE_MS, { by: cluster.after(leader, 1) }));
  await cluster.start(leader, 'acknowledged late');
  await cluster.sleep(WINDOW_MS);
  cluster.network.use(reliable());
  await agreeOnLarge(cluster, cluster.size);
  await listen(cluster, 'bytes after thirty commands were acknowledged, while late acknowledgements come in');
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
      cluster.liveness(
        'agreement',
        say('servers to apply', { count: expected, what: say('index', { index }) }),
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

/** Shorter than any election timeout, so the follower doesn't start an election. */
const MISSED_MS = 40;
const BROUGHT_MS = 3 * ELECTION_MS;

const lastEntry = defineTest<Cluster>({
  id: 'raft/E/last-entry',
  title: 'A follower misses only the last entry',
  about:
    'A follower is disconnected for 40 ms, and misses one command. No further commands follow. The ' +
    "leader must notice that the entry didn't arrive and keep resending it (Raft §5.3: the leader " +
    'retries AppendEntries indefinitely).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a follower missed the last entry, and its leader went on leading': 'always' },
  avoidable: true,
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    for (let round = 0; round < 5; round++) {
      const leader = await cluster.checkOneLeader();
      const term = cluster.termOf(leader);
      const follower = cluster.after(leader, 1 + (round % 2));
      cluster.disconnect(follower);
      const started = await cluster.start(leader, `missed ${round}`);
      await cluster.sleep(MISSED_MS);
      cluster.connect(follower);
      const index = started?.index ?? 0;
      const isMissing = world.driver(follower)?.appliedAt(index) === undefined;
      for (const node of cluster.servers) await cluster.untilApplied(node, index, { withinMs: BROUGHT_MS });
      if (isMissing && cluster.termOf(leader) === term)
        cluster.reached('a follower missed the last entry, and its leader went on leading');
    }
  },
});

export const stale = [deafCandidate, staleLeader, laterTerm, lastEntry, lateAnswers];
