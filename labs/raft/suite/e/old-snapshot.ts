import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { reliable } from '../shared/networks.ts';
import { agreeOnMany, sendSnapshot } from '../shared/snapshots.ts';

const ECHO_MS = 2000;
/** Too few entries for the server to take its own snapshot. */
const FEW = 3;

const NEWER = 'a snapshot came again when the server had newer ones';
const LONGER = 'a snapshot came again when the server had none later, and a log behind it';

export const oldSnapshot = defineTest<Cluster>({
  id: 'raft/E/old-snapshot',
  title: 'An old snapshot arrives again',
  about:
    'A server misses forty entries and receives a snapshot. The cluster then commits more entries, ' +
    'sometimes enough for new snapshots. Two seconds later, the same InstallSnapshot arrives again. The ' +
    'duplicate must have no effect. In particular, it must not erase entries that only this server and ' +
    'the leader have (Raft §7; Figure 13, receiver rules 5 to 8).',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { [NEWER]: 'always', [LONGER]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (let i = 0; i < SNAPSHOT_INTERVAL + 2; i++)
      await cluster.agree(`${i}`, cluster.size, { retry: true });
    for (let round = 0; round < 4; round++) await echoRound(cluster, round);
  },
});

async function echoRound(cluster: Cluster, round: number): Promise<void> {
  const { world } = cluster;
  const behind = cluster.after(await cluster.checkOneLeader(), 1 + (round % 2));
  const snapshot = (): number => world.driver(behind)?.service.snapshotIndex ?? 0;
  const from = await sendSnapshot(cluster, behind, ECHO_MS);
  const installed = snapshot();
  const leader = await cluster.checkOneLeader();
  const third = cluster.servers.find((server) => server !== leader && server !== behind) ?? '';
  // In every other round, only the leader and the lagging server get the new entries.
  const isNeeded = round % 2 === 1;
  if (isNeeded) cluster.crash(third);
  const present = isNeeded ? cluster.size - 1 : cluster.size;
  await agreeOnMany(cluster, round < 2 ? SNAPSHOT_INTERVAL + 5 : FEW, present);
  if (world.now < from + ECHO_MS) cluster.reached(snapshot() > installed ? NEWER : LONGER);
  await cluster.sleep(ECHO_MS);
  if (isNeeded) {
    cluster.crash(leader);
    cluster.restart(third);
    await cluster.agree(`after ${round}`, present, { retry: true });
    cluster.restart(leader);
  }
  await cluster.agree(`all of ${round}`, cluster.size, { retry: true });
}
