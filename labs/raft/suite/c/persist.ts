import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { drawVoters, voteRounds } from '../../src/vote-rounds.ts';
import { reliable } from '../shared/networks.ts';

export const persist1 = defineTest<Cluster>({
  id: 'raft/C/persist-1',
  title: 'Basic persistence',
  about:
    'First all servers crash and restart, then the leader, then a follower. The cluster commits commands ' +
    'between the crashes. Committed entries must survive every restart, and new entries must follow them ' +
    '(Raft §5.2, Figure 2: persistent state).',
  points: 2,
  servers: 3,
  course: ['TestPersist12C', 'TestPersist13C'],
  network: reliable,
  situations: { 'committed entries survived a crash of all servers': 'always' },
  async run(cluster) {
    const first = await cluster.agree('11', cluster.size, { retry: true });
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    const second = await cluster.agree('12', cluster.size, { retry: true });
    if (second > first) cluster.reached('committed entries survived a crash of all servers');

    const leader = await cluster.checkOneLeader();
    cluster.crash(leader);
    cluster.restart(leader);
    await cluster.agree('13', cluster.size, { retry: true });

    const next = await cluster.checkOneLeader();
    cluster.crash(next);
    const missed = await cluster.agree('14', cluster.size - 1, { retry: true });
    cluster.restart(next);
    await cluster.waitFor(missed, cluster.size);

    const follower = cluster.after(await cluster.checkOneLeader(), 1);
    cluster.crash(follower);
    await cluster.agree('15', cluster.size - 1, { retry: true });
    cluster.restart(follower);
    await cluster.agree('16', cluster.size, { retry: true });
  },
});

const PERSIST_ROUNDS = 5;

export const persist2 = defineTest<Cluster>({
  id: 'raft/C/persist-2',
  title: 'More persistence',
  about:
    'In each of five rounds, two of five servers crash. The other three commit a command and crash too. ' +
    'Then the two servers that crashed first restart, along with one of the other three. Only that ' +
    'server has the committed entry, so only it may win the election (Raft §5.4.1).',
  points: 2,
  servers: 5,
  course: ['TestPersist22C', 'TestPersist23C'],
  network: reliable,
  situations: { 'two servers that had missed an entry restarted before one that has it': 'always' },
  async run(cluster) {
    for (let round = 1; round <= PERSIST_ROUNDS; round++) {
      await cluster.agree(`${10 * round}`, cluster.size, { retry: true });
      const leader = await cluster.checkOneLeader();
      const [a, b, c, d] = [1, 2, 3, 4].map((steps) => cluster.after(leader, steps));
      if (a === undefined || b === undefined || c === undefined || d === undefined) return;

      cluster.crash(a, b);
      const missed = await cluster.agree(`${10 * round + 1}`, 3, { retry: true });
      const hadMissed = !cluster.appliedBy(missed).some((node) => node === a || node === b);
      cluster.crash(leader, c, d);
      cluster.restart(a, b);
      await cluster.sleep(ELECTION_MS);
      cluster.restart(c);
      const next = await cluster.agree(`${10 * round + 2}`, 3, { retry: true });
      if (hadMissed && next > missed) {
        cluster.reached('two servers that had missed an entry restarted before one that has it');
      }
      cluster.restart(d, leader);
    }
    await cluster.agree('1000', cluster.size, { retry: true });
  },
});

export const persist3 = defineTest<Cluster>({
  id: 'raft/C/persist-3',
  title: 'The leader and a follower crash while the third server is disconnected',
  about:
    'The leader and one follower commit a command while the third server is disconnected. Both crash. ' +
    'The leader then restarts and is connected to the third server. The command is now only on the ' +
    "leader's disk, and it must survive (Raft §5.4).",
  points: 1,
  servers: 3,
  course: ['TestPersist32C', 'TestPersist33C'],
  network: reliable,
  situations: { 'a committed entry was left on one disk of the majority': 'always' },
  async run(cluster) {
    await cluster.agree('101', cluster.size, { retry: true });
    const leader = await cluster.checkOneLeader();
    const follower = cluster.after(leader, 1);
    const stranger = cluster.after(leader, 2);
    cluster.disconnect(stranger);
    const committed = await cluster.agree('102', 2, { retry: true });
    if (!cluster.appliedBy(committed).includes(stranger)) {
      cluster.reached('a committed entry was left on one disk of the majority');
    }

    cluster.crash(leader, follower);
    cluster.connect(stranger);
    cluster.restart(leader);
    await cluster.agree('103', 2, { retry: true });
    cluster.restart(follower);
    await cluster.agree('104', cluster.size, { retry: true });
  },
});

export const persistVote = defineTest<Cluster, number[]>({
  id: 'raft/C/persist-vote',
  title: 'A vote survives a crash',
  about:
    "All three servers restart, and two of them can't reach each other. The third server votes for one " +
    'of the two, then crashes and restarts. The other candidate now asks for its vote in the same term. ' +
    'If the restarted server votes again, the term has two leaders (Raft §5.2; Figure 2: votedFor is ' +
    'persistent state).',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { 'a voter crashed and restarted in the term of its vote': 'always' },
  avoidable: true,
  plan: drawVoters,
  run: (cluster, voters) =>
    voteRounds(cluster, voters, { situation: 'a voter crashed and restarted in the term of its vote' }),
});
