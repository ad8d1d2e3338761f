import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { PATIENT, recover } from '../shared/faults.ts';
import { lateReplies, reliable } from '../shared/networks.ts';

/* A majority must be counted in servers. Code that counts replies may count one server several times. */

/**
 * Reply delays in ms. They are longer than the usual retry interval of 50 to 150 ms, and shorter than an election
 * timeout.
 */
const ANSWERS_MS = [130, 260, 400];
/** Long enough for several terms, so that the candidate has several chances to miscount its votes. */
const CAMPAIGN_MS = 2 * ELECTION_MS;

export const oneVoter = defineTest<Cluster>({
  id: 'raft/E/one-voter',
  title: 'Repeated replies from one server count once',
  about:
    'In a cluster of five, a candidate reaches only one voter. The replies are slow, so the candidate ' +
    'retries and receives the same vote several times. The duplicates count as only one vote, and a vote ' +
    "from another term doesn't count at all (Raft §5.2). Then a leader reaches only one follower, which " +
    "acknowledges the same entry several times. That isn't a majority either (§5.3).",
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: {
    'a candidate had one voter, which answered late': 'always',
    'a leader had one follower, which answered late': 'always',
  },
  avoidable: true,
  async run(cluster) {
    for (const [round, delayMs] of ANSWERS_MS.entries()) {
      await cluster.agree(`before ${round}`, cluster.size, { retry: true });
      await campaignWithOne(cluster, round, delayMs);
      recover(cluster);
      await cluster.agree(`between ${round}`, cluster.size, { retry: true });
      await commandWithOne(cluster, delayMs);
      recover(cluster);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/**
 * The candidate can reach one voter at first, and a different voter in later terms. It never reaches both in the same
 * term.
 */
async function campaignWithOne(cluster: Cluster, round: number, delayMs: number): Promise<void> {
  const [candidate, voter, later] = [0, 1, 2].map((place) => cluster.at(place + round)) as [
    NodeId,
    NodeId,
    NodeId,
  ];
  cluster.crash(...cluster.servers);
  cluster.network.use(lateReplies(delayMs, { by: voter }));
  for (const patient of [voter, later]) cluster.world.bendClock(patient, { rate: PATIENT });
  cluster.restart(candidate, voter);
  const callsBefore = cluster.world.counters(candidate).calls;
  await cluster.sleep(CAMPAIGN_MS);
  const hasAsked = cluster.world.counters(candidate).calls > callsBefore;
  cluster.crash(voter);
  cluster.restart(later);
  await cluster.sleep(ELECTION_MS);
  if (hasAsked) cluster.reached('a candidate had one voter, which answered late');
}

async function commandWithOne(cluster: Cluster, delayMs: number): Promise<void> {
  const leader = await cluster.checkOneLeader();
  const follower = cluster.after(leader, 1);
  cluster.network.use(lateReplies(delayMs, { by: follower }));
  cluster.disconnect(...cluster.servers.filter((node) => node !== leader && node !== follower));
  const started = await cluster.start(leader, 'stored by two');
  await cluster.sleep(ELECTION_MS);
  if (started === undefined) return;
  cluster.checkNotCommitted(started.index);
  cluster.reached('a leader had one follower, which answered late');
}
