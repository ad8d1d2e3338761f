import type { NodeId } from '@lockstep/api';
import { compose, promptDisk, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { retentiveDisk } from '../shared/disks.ts';
import { HASTY, isolate, PATIENT, recover } from '../shared/faults.ts';
import { reliable } from '../shared/networks.ts';

/** Each case sets how many sends and writes a voter makes before it crashes, and why it moves to a new term. */
const DEPARTURES = [
  { effects: 1, by: 'message' },
  { effects: 2, by: 'message' },
  { effects: 1, by: 'timeout' },
] as const;

type Departure = (typeof DEPARTURES)[number];
/** The delay of the rival's requests. The others elect a leader and restart in the meantime. */
const LATE_MS = 2 * ELECTION_MS;
const SETTLED_MS = 5;

export const voteAndTerm = defineTest<Cluster>({
  id: 'raft/E/vote-and-term',
  title: 'Term and vote are written atomically',
  about:
    'Two of five servers vote for a leader and then move on to a higher term. Both crash while they are ' +
    "saving the new term. Then a rival candidate's delayed vote request from the old term arrives. A " +
    'voter may have cleared its vote on disk without saving the new term. If so, it votes twice, and the ' +
    'old term gets two leaders (Raft §5.2, Figure 2: persistent state).',
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: { 'two voters crashed when they left their term, and were asked again': 'always' },
  avoidable: true,
  async run(cluster) {
    for (const [round, departure] of DEPARTURES.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      await rivalRound(cluster, round, departure);
      recover(cluster);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function rivalRound(cluster: Cluster, round: number, { effects, by }: Departure): Promise<void> {
  const { world, network } = cluster;
  const [outdated, rival, favourite, ...voters] = [0, 1, 2, 3, 4].map((place) =>
    cluster.at(place + round),
  ) as [NodeId, NodeId, NodeId, ...NodeId[]];
  // The isolated server keeps raising its term while its log falls behind.
  isolate(cluster, outdated);
  world.bendClock(outdated, { rate: 2 });
  await cluster.agree(`missed ${round}`, cluster.size - 1, { retry: true });
  const before = Math.max(
    ...cluster.servers.filter((node) => node !== outdated).map((node) => cluster.termOf(node)),
  );

  if (by === 'timeout') cluster.crash(outdated);

  // The rival becomes a candidate once, in the next term, and its requests are delayed.
  cluster.crash(...cluster.servers.filter((node) => node !== outdated));
  isolate(cluster, rival);
  for (const voter of voters) {
    network.unblock(rival, voter);
    network.unblock(voter, rival);
  }
  network.use(compose(reliable(), ...voters.map((voter) => slowDirection(rival, voter, LATE_MS))));
  const from = world.now;
  cluster.restart(rival);
  await cluster.sleep(1);
  world.bendClock(rival, { rate: PATIENT });
  await waitShortly(cluster, () => cluster.termOf(rival) > before, ELECTION_MS);

  // The favourite is elected in the same term.
  for (const voter of voters) world.bendClock(voter, { rate: PATIENT });
  world.bendClock(favourite, { rate: HASTY });
  cluster.restart(favourite, ...voters);
  // Voting has reset their election timers. If they should time out next, restore their clocks to normal speed.
  if (by === 'timeout') {
    await cluster.sleep(1);
    for (const voter of voters) world.bendClock(voter, { rate: 1 });
  }
  await waitShortly(cluster, () => cluster.claimants().includes(favourite), ELECTION_MS);
  cluster.crash(favourite);
  // Let the messages that it has already sent be answered first.
  await cluster.sleep(SETTLED_MS);

  // Each voter either learns the outdated server's term or starts a new term itself. It crashes during that change.
  if (by === 'message')
    await waitShortly(cluster, () => cluster.termOf(outdated) > cluster.termOf(rival), ELECTION_MS);
  for (const voter of voters) {
    world.useDisk(voter, retentiveDisk());
    world.crashAfterEffects(voter, effects);
    if (by === 'message') network.unblock(outdated, voter);
  }
  const haveCrashed = await waitShortly(
    cluster,
    () => voters.every((voter) => !world.isUp(voter)),
    ELECTION_MS,
  );
  cluster.crash(outdated, ...voters);
  for (const voter of voters) {
    world.useDisk(voter, promptDisk());
    world.bendClock(voter, { rate: PATIENT });
  }
  cluster.restart(...voters);
  if (haveCrashed) cluster.reached('two voters crashed when they left their term, and were asked again');
  await cluster.sleep(from + LATE_MS + ELECTION_MS - world.now);
}
