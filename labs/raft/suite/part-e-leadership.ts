import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { awaitLead, HASTY, PATIENT, reboot, recover } from './faults.ts';
import { lateReplies, reliable } from './networks.ts';

/** Commands that one follower stores, and then loses. */
const LOST = 8;
const STORED_MS = 30;
/** When late acknowledgements come: before a call has waited for a second, which is how long it waits by itself. */
const LATE_MS = 900;
/** So long before that moment the leader gets a command that only two servers can store. */
const AHEAD_MS = 40;
const COMMIT_MS = 150;

/** Heartbeats come meanwhile, behind the last entry of the log. */
const HEARTBEATS_MS = 250;

const SITUATION = 'a server led again, and entries were gone that it had had acknowledged';
const REPLACED = 'a server led again, and a follower had another entry in place of one that had matched';

const earlierLeadership = defineTest<Cluster>({
  id: 'raft/E/earlier-leadership',
  title: 'What was acknowledged to an earlier leadership',
  about:
    'A leader and one follower are cut off with eight commands; the follower has them on disk, and crashes. The ' +
    'others replace them by one. Then the same server leads again, and takes a command that only one other can ' +
    'store. What the follower acknowledged in the earlier term is lost: counted now, it makes two copies of five ' +
    'pass for three. The same again with acknowledgements that come when the later term has begun (Raft §5.3; ' +
    'Figure 2: nextIndex and matchIndex are reinitialized after election). At last a follower has an entry of that ' +
    'server, and gets another one in its place, from a leader that crashes: what matched before does so no more ' +
    '(AppendEntries rules 2 and 3).',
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
  if (replacing !== undefined) await cluster.untilApplied(leader, replacing.index, { withinMs: ELECTION_MS });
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

  // Two of five have what replaces the entry, and only the follower is left of them, which must not restart.
  network.partition([successor, follower], [leader, near, far]);
  world.bendClock(follower, { rate: PATIENT });
  await cluster.start(successor, 'replaces it');
  await cluster.sleep(HEARTBEATS_MS);
  cluster.crash(successor);
  network.heal();
  // They may have heard the leader that has just died, and PreVote keeps them to it for a while of their slow clocks.
  reboot(cluster, PATIENT, near, far);
  reboot(cluster, HASTY, leader);
  if (!(await awaitLead(cluster, leader))) return;
  cluster.reached(REPLACED);
  await cluster.agree('behind the first one', cluster.size - 1, { retry: true });
}

export const leaderships = [earlierLeadership];
