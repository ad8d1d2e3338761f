import type { NodeId } from '@lockstep/api';
import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { ELECTION_MS } from '../../shared/choices.ts';
import { LEADER_MS } from '../../shared/limits.ts';
import { inParallel, QUIET_MS, WORKING_DRIFT } from '../stage.ts';
import type { Stage, Step } from '../stage.ts';

const LATE_MS = 200;
/** With this many new clerks, one of them probably tries the new leader first. */
const WRITERS = 3;

/** A way to cut a leader off from the majority that could lead it to overestimate its lease. */
type Cut = (stage: Stage, leader: NodeId, followers: readonly NodeId[]) => Promise<readonly NodeId[]>;

/** Partitions the leader with as many followers as it can have without a majority. */
const keepsMinority: Cut = ({ cluster }, leader, followers) => {
  const kept = Math.floor((followers.length - 2) / 2);
  cluster.cut([leader, ...followers.slice(0, kept)], followers.slice(kept));
  return Promise.resolve(followers.slice(kept));
};

/** Replies still reach the leader long after its last request got through. */
const lateReplies: Cut = async ({ cluster }, leader, followers) => {
  cluster.network.use(compose(labrpc(), ...followers.map((one) => slowDirection(one, leader, LATE_MS))));
  await cluster.sleep(QUIET_MS);
  for (const follower of followers) cluster.network.block(leader, follower);
  await cluster.sleep(LATE_MS + 1);
  cluster.cut([leader], followers);
  return followers;
};

/** A candidate asks for votes right after the leader's last heartbeat. The voters may have restarted since. */
function earlyCandidate(restarts: boolean): Cut {
  return async ({ cluster }, leader, followers) => {
    const voters = followers.slice(1);
    cluster.cut(followers.slice(0, 1), [leader, ...voters]);
    await cluster.sleep(ELECTION_MS / 2 + QUIET_MS);
    cluster.network.heal();
    cluster.cut([leader], followers);
    if (restarts) cluster.crash(...voters);
    cluster.restart(...voters);
    return followers;
  };
}

const CUTS = [keepsMinority, lateReplies, earlyCandidate(false), earlyCandidate(true)];

/** Replaces leaders. As soon as the new leader has a write, a client of the old leader reads the key. */
export const manyHandovers: Step = async (stage, count, { variation }) => {
  const { cluster, one, two } = stage;
  const { world, servers } = cluster;
  if (servers.length < 3) return;
  const drift = Math.min(stage.settings.clockDriftBound ?? 0, WORKING_DRIFT);
  for (let i = 0; i < count; i++) {
    const key = stage.freshKey();
    stage.repair();
    // A leader that was cut off has to learn of its successor first.
    await cluster.sleep(QUIET_MS);
    await stage.warmUp();
    const leader = await cluster.waitForLeader();
    const followers = servers.filter((server) => server !== leader);
    for (const server of servers)
      world.bendClock(server, { rate: server === leader ? 1 - drift : 1 + drift });
    stage.boundSnapshots();
    const majority = await (CUTS[(variation + i) % CUTS.length] ?? keepsMinority)(stage, leader, followers);
    cluster.cut([one], [leader]);
    cluster.cut([two], majority);
    await cluster.waitForLeader(majority);
    const before = cluster.returnedOf(one);
    const writing = await cluster.begin(one, 'appends at the new leader', (machine) =>
      inParallel(WRITERS, WRITERS, () => stage.append(machine, key, machine.makeClerk())),
    );
    const latest = world.now + LEADER_MS;
    while (cluster.returnedOf(one) === before && !cluster.hasEnded(writing) && world.now < latest)
      await cluster.sleep(5);
    const reading = await cluster.begin(two, 'a get at the old leader', async (machine) => {
      await stage.clerk(machine).get(key);
    });
    await cluster.sleep(5);
    for (const server of servers) world.bendClock(server, { rate: 1 });
    stage.repair();
    await stage.finish([writing, reading], 'a new leader');
  }
};
