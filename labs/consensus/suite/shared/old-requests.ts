import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_BLOCKING_CALL_MS, MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import { SNAPSHOT_INTERVAL } from '@lockstep/lab-raft/service';
import {
  commit,
  continueWith,
  elect,
  passSnapshot,
  playEach,
  regroup,
  SETTLE_MS,
  STAGED,
  standBy,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = 'a follower received old requests before it knew that its last command was committed';

/** Unlike in `repeated`, the duplicates carry commands, and no later request repairs the damage. */
export const oldRequests = defineTest<Cluster>({
  ...STAGED,
  id: 'old-requests',
  title: "An old request doesn't remove newer commands",
  about:
    'A leader commits commands with the help of one follower. Then both crash. The follower restarts, and ' +
    'receives duplicates of earlier requests. It must still have every command that it has acknowledged.',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

export const oldSnapshot = defineTest<Cluster, unknown>({
  ...oldRequests,
  id: 'old-snapshot',
  title: "An old snapshot doesn't remove newer commands",
  about:
    'Like B/old-requests, but the follower had fallen behind, so one of the duplicates carries a snapshot. ' +
    'Whether the follower installs or ignores it, it must keep the commands after it.',
  settings: { snapshots: true },
  run: (cluster) => playEach(cluster, [overtakeSnapshot, play]),
});

async function play(cluster: Cluster, roles: Roles): Promise<void> {
  const [leader, follower, absent] = roles;
  const copies: (() => void)[] = [];
  cluster.world.watch((arrival) => {
    if (arrival.type === 'request' && arrival.node === follower) copies.push(arrival.copy());
  });
  // Some of the requests are from an earlier term of the same leader.
  for (let term = 0; term < 2; term++) {
    await standBy(cluster, leader, follower);
    await elect(cluster, leader);
  }
  await cluster.sleep(SETTLE_MS);
  cluster.network.partition([leader, absent]);
  await passSnapshot(cluster, leader);
  cluster.network.partition([leader, follower]);
  await commit(cluster, leader, 'earlier');
  cluster.world.watch(undefined);
  await commitAndRepeat(cluster, roles, copies);
}

/** The leader falls back on its snapshot, but the follower gets the commands, and takes no snapshot of its own. */
async function overtakeSnapshot(cluster: Cluster, roles: Roles): Promise<void> {
  const { world } = cluster;
  const [leader, follower, absent] = roles;
  world.driver(follower)?.service.stall();
  const applied = (): number => world.driver(leader)?.service.lastApplied ?? 0;
  for (let i = 0; i < SNAPSHOT_INTERVAL && (applied() + 2) % SNAPSHOT_INTERVAL !== 0; i++) {
    await commit(cluster, leader, `covered ${i}`);
  }
  await cluster.sleep(SETTLE_MS);

  // Requests that look like those of an idle leader get through.
  const heartbeats = new Set<string>();
  const copies = new Map<string, () => void>();
  let isIdle = true;
  world.watch((arrival) => {
    if (arrival.type !== 'request' || arrival.node !== follower) return;
    if (isIdle) heartbeats.add(arrival.kind);
    if (heartbeats.has(arrival.kind)) return;
    copies.set(arrival.kind, arrival.copy());
    arrival.hold();
  });
  await waitAtMost(cluster, () => heartbeats.size > 0, MAX_HEARTBEAT_MS);
  isIdle = false;
  await commit(cluster, leader, 'the last one covered');
  await waitAtMost(cluster, () => copies.size > 1, MAX_BLOCKING_CALL_MS + MAX_HEARTBEAT_MS);
  world.watch(undefined);
  const [command, ...snapshots] = copies.values();
  command?.();
  await cluster.sleep(MAX_HEARTBEAT_MS);
  cluster.crash(absent);
  await commitAndRepeat(cluster, roles, snapshots);
}

/** Commits a command that survives only through the follower, and then delivers the old requests. */
async function commitAndRepeat(
  cluster: Cluster,
  [leader, follower, absent]: Roles,
  copies: readonly (() => void)[],
): Promise<void> {
  if (await commit(cluster, leader, 'kept')) cluster.reached(SITUATION);
  // In a restart, the follower may forget which commands are committed.
  await regroup(cluster, follower);
  for (const deliver of copies) deliver();
  await cluster.sleep(SETTLE_MS);
  await continueWith(cluster, absent, follower);
}
