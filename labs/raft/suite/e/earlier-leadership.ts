import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { awaitLead, HASTY, PATIENT, reboot, recover } from '../shared/faults.ts';
import { CATCH_UP_MS } from '../shared/limits.ts';
import { lateReplies, reliable } from '../shared/networks.ts';
import { appliedUnlessElection } from '../shared/steps.ts';
import { STORED_MS } from '../shared/timing.ts';

/** The number of commands that one follower stores and that are later overwritten. */
const LOST = 8;
/** The delay of late acknowledgements. It is just under the default call timeout of one second. */
const LATE_MS = 900;
/** The leader receives its next command this many ms before the delayed acknowledgements arrive. */
const AHEAD_MS = 40;
const COMMIT_MS = 150;

/** Long enough for the leader to send heartbeats that refer to its last entry. */
const HEARTBEATS_MS = 250;

const SITUATION = 'a server led again, and entries were gone that it had had acknowledged';
const REPLACED = 'a server led again, and a follower had another entry in place of one that had matched';

export const earlierLeadership = defineTest<Cluster>({
  id: 'raft/E/earlier-leadership',
  title: "Acknowledgements from an earlier term don't count",
  about:
    'A leader replicates eight entries to one follower, which then crashes. The other three servers ' +
    'overwrite those entries. The first leader is re-elected, and its next command reaches only one ' +
    'other server. If the leader still counts the old acknowledgements, it will think that three of the ' +
    'five servers have the command, when only two do. The test then repeats the scenario, but delays the ' +
    'old acknowledgements until the new term (Raft §5.3; Figure 2: nextIndex and matchIndex are ' +
    "reinitialized after election). Finally, another leader overwrites one of a follower's entries, so " +
    "that follower's log no longer matches (AppendEntries rules 2 and 3).",
  points: 0.5,
  servers: 5,
  network: reliable,
  situations: { [SITUATION]: 'always', [REPLACED]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (const delayMs of [0, LATE_MS]) {
      await cluster.agree(`before ${delayMs}`, cluster.size, { retry: true });
      await leadAgain(cluster, delayMs);
      recover(cluster);
    }
    await cluster.agree('before the last round', cluster.size, { retry: true });
    await replaceAndLeadAgain(cluster);
    recover(cluster);
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/** The servers after the leader, in order. */
function othersThan(cluster: Cluster, leader: NodeId): [NodeId, NodeId, NodeId, NodeId] {
  const [follower, successor, near, far] = [1, 2, 3, 4].map((steps) => cluster.after(leader, steps));
  return [follower, successor, near, far] as [NodeId, NodeId, NodeId, NodeId];
}

async function leadAgain(cluster: Cluster, delayMs: number): Promise<void> {
  const { world, network } = cluster;
  const leader = await cluster.checkOneLeader();
  const [follower, successor, near, far] = othersThan(cluster, leader);
  const others = [successor, near, far];
  network.use(lateReplies(delayMs, { by: follower, to: leader }));
  network.partition([leader, follower], others);
  const from = world.now;
  for (let i = 0; i < LOST; i++) await cluster.start(leader, `lost ${i}`);
  reboot(cluster, PATIENT, near, far);
  reboot(cluster, HASTY, successor);
  await cluster.sleep(STORED_MS);
  cluster.crash(follower);

  await awaitLead(cluster, successor);
  const replacing = await cluster.start(successor, 'replaces them');
  world.bendClock(leader, { rate: HASTY });
  network.heal();
  if (replacing !== undefined)
    await appliedUnlessElection(cluster, [leader], replacing, { withinMs: CATCH_UP_MS });
  reboot(cluster, PATIENT, ...others);
  if (!(await awaitLead(cluster, leader))) return;
  cluster.reached(SITUATION);

  await cluster.sleep(from + delayMs - AHEAD_MS - world.now);
  cluster.disconnect(successor, far);
  const started = await cluster.start(leader, 'stored by two');
  await cluster.sleep(COMMIT_MS);
  if (started !== undefined) cluster.checkNotCommitted(started.index);
}

async function replaceAndLeadAgain(cluster: Cluster): Promise<void> {
  const { world, network } = cluster;
  const leader = await cluster.checkOneLeader();
  const [follower, successor, near, far] = othersThan(cluster, leader);
  network.partition([leader, follower], [successor, near, far]);
  await cluster.start(leader, 'matches');
  await cluster.sleep(HEARTBEATS_MS);
  cluster.crash(leader);
  reboot(cluster, PATIENT, near, far);
  reboot(cluster, HASTY, successor);
  await awaitLead(cluster, successor);

  // Two servers get the new entry. Only the follower survives, and it must not restart.
  network.partition([successor, follower], [leader, near, far]);
  world.bendClock(follower, { rate: PATIENT });
  await cluster.start(successor, 'replaces it');
  await cluster.sleep(HEARTBEATS_MS);
  cluster.crash(successor);
  network.heal();
  // With PreVote, servers with slow clocks would refuse to vote until long after the leader crashed. Restart them so
  // that they forget that leader.
  reboot(cluster, PATIENT, near, far);
  reboot(cluster, HASTY, leader);
  if (!(await awaitLead(cluster, leader))) return;
  cluster.reached(REPLACED);
  await cluster.agree('behind the first one', cluster.size - 1, { retry: true });
}
