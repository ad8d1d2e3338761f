import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';
import { REPLICATED_MS } from '../shared/timing.ts';

const TRIES = 5;

export const figure8Exact = defineTest<Cluster>({
  id: 'raft/E/figure-8-exact',
  title: 'Figure 8, step by step',
  about:
    'This test builds the exact scenario from the paper. A leader replicates an entry to one follower, ' +
    'and the next leader accepts a different entry and crashes. The first leader is re-elected and ' +
    'copies its old entry to a majority, without adding one from its new term. Then the second leader ' +
    'returns and overwrites the old entry. So the first leader must not commit that entry just ' +
    'because a majority has it (Raft §5.4.2, Figure 8).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: { 'an entry of an old term lay on a majority, and was then overwritten': 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.agree('first', cluster.size, { retry: true });
    for (let tries = 0; tries < TRIES && !(await figure8Once(cluster)); tries++) restartAll(cluster);
    restartAll(cluster);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Makes one attempt. Returns false if a server lost its leadership at the wrong moment. */
async function figure8Once(cluster: Cluster): Promise<boolean> {
  // (a) S1 is the leader and replicates an entry to S2 only.
  const s1 = await cluster.checkOneLeader();
  const s2 = cluster.after(s1, 1);
  const others = [2, 3, 4].map((steps) => cluster.after(s1, steps));
  cluster.network.partition([s1, s2], others);
  if ((await cluster.start(s1, 'old term')) === undefined) return false;
  await cluster.sleep(REPLICATED_MS);
  // (b) S1 crashes. S3 and S4 elect S5, which accepts another entry but can't replicate it.
  cluster.crash(s1, s2);
  const s5 = await cluster.waitForLeader();
  const [s3, s4] = others.filter((node) => node !== s5);
  if (s3 === undefined || s4 === undefined) return false;
  cluster.network.partition([s5], [s3, s4]);
  const alone = await cluster.start(s5, 'overwrites');
  await cluster.sleep(REPLICATED_MS);
  cluster.crash(s5, s4);
  if (alone === undefined) return false;
  // (c) S1 or S2 becomes leader and replicates the old entry to S3. A majority now has it.
  cluster.network.heal();
  cluster.restart(s1, s2);
  await cluster.waitForLeader();
  await cluster.sleep(ELECTION_MS);
  // (d) Both crash. S3 and S4 elect S5, whose last term is higher. Its entry replaces the old one.
  cluster.crash(s1, s2);
  cluster.restart(s4, s5);
  await cluster.agree('new term', 3, { retry: true });
  cluster.reached('an entry of an old term lay on a majority, and was then overwritten');
  return true;
}

function restartAll(cluster: Cluster): void {
  cluster.network.heal();
  cluster.restart(...cluster.servers);
}
