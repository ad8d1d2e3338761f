import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { retentiveDisk } from '../shared/disks.ts';
import { reliable } from '../shared/networks.ts';
import { MISSED, PADDING } from '../shared/snapshots.ts';
import { HEARD_MS, STORED_MS } from '../shared/timing.ts';

/**
 * The crash points, counted in sends and writes. They cover all of a follower's work on the entry that triggers a
 * snapshot.
 */
const SNAPSHOT_EFFECTS = [1, 2, 3, 4, 5, 6];

export const snapshotInPieces = defineTest<Cluster>({
  id: 'raft/E/snapshot-in-pieces',
  title: 'A snapshot replaces the log atomically',
  about:
    'A follower crashes while it takes a snapshot, and each round picks a different crash point. Then it ' +
    "misses forty entries, and the test crashes it in the same way while it installs the leader's " +
    'snapshot. After every crash, its disk must hold either the old log or the new snapshot, not a mix ' +
    'of both (Raft §7).',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: {
    'a server crashed at each step of taking a snapshot': 'always',
    'a server crashed at each step of being sent a snapshot': 'always',
  },
  avoidable: true,
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    const victim = cluster.after(await cluster.checkOneLeader(), 1);
    // These count the crashes that interrupted the victim's work.
    let [taking, installing] = [0, 0];
    for (const effects of SNAPSHOT_EFFECTS) {
      await commitUpToSnapshot(cluster, victim);
      world.useDisk(victim, retentiveDisk());
      world.crashAfterEffects(victim, effects);
      await cluster.agree('behind it', 2, { retry: true });
      if (await waitShortly(cluster, () => !world.isUp(victim), HEARD_MS)) taking++;
      cluster.crash(victim);
      cluster.restart(victim);
      await cluster.agree(`after ${effects}`, cluster.size, { retry: true });
    }
    if (taking > 0) cluster.reached('a server crashed at each step of taking a snapshot');

    cluster.crash(victim);
    const leader = await cluster.checkOneLeader();
    for (let i = 0; i < MISSED; i++) await cluster.start(leader, 'x'.repeat(PADDING));
    await cluster.agree('missed', 2, { retry: true });
    for (const effects of SNAPSHOT_EFFECTS) {
      cluster.restart(victim);
      world.crashAfterEffects(victim, effects);
      if (await waitShortly(cluster, () => !world.isUp(victim), HEARD_MS)) installing++;
      cluster.crash(victim);
    }
    if (installing > 0) cluster.reached('a server crashed at each step of being sent a snapshot');
    cluster.restart(victim);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** Commits commands until the next one triggers a snapshot, and waits for the servers to go idle. */
async function commitUpToSnapshot(cluster: Cluster, follower: NodeId): Promise<void> {
  for (;;) {
    const leader = await cluster.waitForLeader();
    const started = await cluster.start(leader, 'x');
    if (started === undefined || (started.index + 2) % SNAPSHOT_INTERVAL !== 0) continue;
    await cluster.untilApplied(follower, started.index, { withinMs: 2 * ELECTION_MS });
    await cluster.sleep(STORED_MS);
    return;
  }
}
