import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { reliable } from '../shared/networks.ts';

const TRUNCATION_ROUNDS = 3;

export const truncation = defineTest<Cluster>({
  id: 'raft/E/truncation',
  title: 'Truncated entries stay truncated',
  about:
    'A leader and one follower are cut off while they hold three uncommitted entries. The old leader ' +
    'rejoins, and a new leader overwrites those entries with one of its own. The old leader helps to ' +
    'commit that entry and then crashes. If it reloads the old entries from disk, it will vote for the ' +
    'outdated follower, and the committed entry will be lost (Raft §5.3, §5.4.1).',
  points: 1,
  servers: 5,
  network: reliable,
  situations: {
    'an overwritten server and the one that shares its old entries were left to elect': 'always',
  },
  avoidable: true,
  async run(cluster) {
    for (let round = 0; round < TRUNCATION_ROUNDS; round++) await truncationRound(cluster, round);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

async function truncationRound(cluster: Cluster, round: number): Promise<void> {
  await cluster.agree(`first ${round}`, cluster.size, { retry: true });
  const old = await cluster.checkOneLeader();
  const partner = cluster.after(old, 1);
  const others = [2, 3, 4].map((steps) => cluster.after(old, steps));
  cluster.network.partition([old, partner], others);
  const lost = [];
  for (const operation of ['x', 'y', 'z']) lost.push(await cluster.start(old, `${operation} ${round}`));
  await cluster.sleep(150);
  // The partner keeps the old entries and stays down until the end.
  cluster.crash(partner);
  await cluster.sleep(2 * ELECTION_MS);
  const successor = others.find((node) => cluster.world.driver(node)?.status.isLeader === true);
  const idle = others.find((node) => node !== successor);
  if (successor === undefined || idle === undefined) return healAll(cluster);

  // Commit one entry on the new leader, one of its followers and the old leader.
  cluster.network.heal();
  cluster.disconnect(idle);
  const index = await cluster.agree(`replaces x ${round}`, 3, { retry: true });
  const rest = others.filter((node) => node !== idle);
  cluster.crash(old, ...rest);
  cluster.restart(old, partner);
  cluster.connect(idle);
  if (lost.some((start) => start?.index === index))
    cluster.reached('an overwritten server and the one that shares its old entries were left to elect');
  await cluster.agree(`goes on ${round}`, 3, { retry: true });
  healAll(cluster);
}

function healAll(cluster: Cluster): void {
  cluster.network.heal();
  cluster.restart(...cluster.servers);
}
