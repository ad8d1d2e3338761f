import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { retentiveDisk } from '../shared/disks.ts';
import { awaitLead, HASTY, PATIENT, reboot, recover } from '../shared/faults.ts';
import { CATCH_UP_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { appliedUnlessElection } from '../shared/steps.ts';
import { HEARD_MS, STORED_MS } from '../shared/timing.ts';

/** A follower needs at most this many sends and writes to replace its entries and reply. */
const REPLACING_EFFECTS = [1, 2, 3, 4, 5];

export const logInPieces = defineTest<Cluster>({
  id: 'raft/E/log-in-pieces',
  title: 'Conflicting entries are replaced atomically',
  about:
    'A leader and one follower are cut off while they hold three uncommitted entries. A new leader ' +
    "overwrites those entries with a single entry, which it can't commit without the old leader's " +
    'acknowledgement. The old leader crashes while it updates its log, and each round picks a different ' +
    'crash point. On its disk, the new entry must not be followed by any of the old entries. Otherwise ' +
    'it will vote for the outdated follower, and the committed entry will be lost (Raft §5.3, §5.4.1).',
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: { 'a server crashed again and again while the end of its log was replaced': 'always' },
  avoidable: true,
  async run(cluster) {
    const { world, network } = cluster;
    await cluster.agree('first', cluster.size, { retry: true });
    const old = await cluster.checkOneLeader();
    const [partner, successor, other, idle] = [1, 2, 3, 4].map((steps) => cluster.after(old, steps)) as [
      NodeId,
      NodeId,
      NodeId,
      NodeId,
    ];
    network.partition([old, partner], [successor, other, idle]);
    for (const operation of ['x', 'y', 'z']) await cluster.start(old, operation);
    await cluster.sleep(STORED_MS);
    cluster.crash(old, partner);
    reboot(cluster, PATIENT, other, idle);
    reboot(cluster, HASTY, successor);
    await awaitLead(cluster, successor);

    cluster.disconnect(idle);
    const replacing = await cluster.start(successor, 'replaces x');
    network.heal();
    cluster.disconnect(idle);
    world.bendClock(old, { rate: PATIENT });
    world.useDisk(old, retentiveDisk());
    let interruptions = 0;
    for (const effects of REPLACING_EFFECTS) {
      cluster.restart(old);
      world.crashAfterEffects(old, effects);
      if (await waitShortly(cluster, () => !world.isUp(old), HEARD_MS)) interruptions++;
      cluster.crash(old);
    }
    if (replacing !== undefined && interruptions > 1)
      cluster.reached('a server crashed again and again while the end of its log was replaced');
    cluster.restart(old);
    if (replacing !== undefined)
      await appliedUnlessElection(cluster, [old], replacing, { withinMs: CATCH_UP_MS });

    // The partner times out first. Its log ends with the commands x, y and z.
    cluster.crash(old, successor, other);
    cluster.connect(idle);
    reboot(cluster, HASTY, partner);
    reboot(cluster, PATIENT, old);
    await cluster.sleep(ELECTION_MS);
    world.bendClock(partner, { rate: 1 });
    reboot(cluster, 1, old, idle);
    await cluster.agree('goes on', 3, { retry: true });
    recover(cluster);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});
