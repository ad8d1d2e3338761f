import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { MAX_BLOCKING_CALL_MS, MAX_HEARTBEAT_MS } from '../shared/limits.ts';
import { commit, continueWith, playEach, regroup, STAGED, vary, waitAtMost } from '../shared/staging.ts';
import type { Roles } from '../shared/staging.ts';
import { REPLICATED_MS, STORED_MS } from '../shared/timing.ts';

/** By then, a leader has given up on a call and made another. */
const RETRY_MS = MAX_BLOCKING_CALL_MS + MAX_HEARTBEAT_MS;
const SITUATION = 'a snapshot arrived after its follower had acknowledged a later command';

export const overtakenSnapshot = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/E/overtaken-snapshot',
  title: 'A late snapshot meets a longer log',
  about:
    "A follower's commands are delayed, so the leader sends it a snapshot. The commands arrive first, and " +
    "the follower helps to commit one that the snapshot doesn't cover. Then it restarts, and the snapshot " +
    'arrives. The follower must keep that command (Raft §7; Figure 13, receiver rule 6).',
  points: 0.5,
  servers: 3,
  settings: { snapshots: true },
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, vary(play, [true, false])),
});

/** In Paxos and Zab, a follower that misses the leader's snapshot gets one from its voter when it takes over. */
async function play(cluster: Cluster, roles: Roles, isDelivered: boolean): Promise<void> {
  const { world } = cluster;
  const [leader, follower, other] = roles;
  const applied = (): number => world.driver(leader)?.service.lastApplied ?? 0;
  for (let i = 0; i < SNAPSHOT_INTERVAL && (applied() + 3) % SNAPSHOT_INTERVAL !== 0; i++)
    await commit(cluster, leader, `${i}`);
  // With a snapshot of its own, the follower would ignore the leader's.
  world.driver(follower)?.service.stall();
  const snapshots = await overtake(cluster, roles, await learnKinds(cluster, leader));
  // In a restart, the follower may forget which commands are committed.
  await regroup(cluster, follower);
  if (isDelivered) for (const deliver of snapshots) deliver();
  await cluster.sleep(STORED_MS);
  await continueWith(cluster, follower, other);
}

/** A leader's kinds of requests, during normal operation and while it's idle. */
interface Kinds {
  readonly usual: ReadonlySet<string>;
  readonly idle: ReadonlySet<string>;
}

/** A design may set a flag in its heartbeats to probe a silent follower. That makes no snapshot of them. */
function withoutFlags(kind: string): string {
  return kind.replaceAll(/true|false/g, '');
}

/** Commits one command, and watches the requests. */
async function learnKinds(cluster: Cluster, leader: NodeId): Promise<Kinds> {
  const [usual, idle] = [new Set<string>(), new Set<string>()];
  await cluster.sleep(REPLICATED_MS);
  cluster.world.watch(({ type, from, kind }) => {
    if (type === 'request' && from === leader)
      for (const kinds of [usual, idle]) kinds.add(withoutFlags(kind));
  });
  await commit(cluster, leader, 'watched');
  await cluster.sleep(REPLICATED_MS);
  idle.clear();
  await waitAtMost(cluster, () => idle.size > 0, MAX_HEARTBEAT_MS);
  return { usual, idle };
}

/** Commits a snapshot's last command without the follower, and the next one with it. Returns the held snapshots. */
async function overtake(cluster: Cluster, [leader, , other]: Roles, kinds: Kinds): Promise<(() => void)[]> {
  const replies: (() => void)[] = [];
  const commands: (() => void)[] = [];
  const snapshots: (() => void)[] = [];
  // The script sees a held message again when it delivers it.
  let released = 0;
  let stage: 'covered' | 'kept' | 'compacted' | 'acknowledged' | 'resent' = 'covered';
  cluster.world.watch((arrival) => {
    const { type, from, node } = arrival;
    const kind = withoutFlags(arrival.kind);
    // The leader must send both commands before it commits the first.
    if (from === other && (stage === 'covered' || stage === 'kept')) replies.push(arrival.hold());
    if (type !== 'request' || from !== leader) return;
    if (kinds.idle.has(kind) && stage !== 'acknowledged') return;
    if (node === other) {
      if (stage !== 'covered') arrival.hold();
    } else if (!kinds.usual.has(kind)) {
      snapshots.push(arrival.copy());
      arrival.hold();
    } else if (stage !== 'resent' && released-- <= 0) commands.push(arrival.hold());
  });
  await cluster.start(leader, 'covered');
  await waitAtMost(cluster, () => commands.length > 0, MAX_HEARTBEAT_MS);
  await cluster.sleep(STORED_MS);
  stage = 'kept';
  const kept = await cluster.start(leader, 'kept');
  const isCommitted = (): boolean => kept !== undefined && cluster.appliedBy(kept.index).length > 0;
  await waitAtMost(cluster, () => commands.length > 1, REPLICATED_MS);
  stage = 'compacted';
  for (const deliver of replies) deliver();
  // A leader that pipelines, like etcd's, goes back only after a rejection or a failed call. It may see neither here.
  await waitAtMost(cluster, () => snapshots.length > 0, RETRY_MS);
  // No newer request gets through, so even a follower that stores its commit index stays behind the snapshot.
  stage = 'acknowledged';
  released = commands.length;
  for (const deliver of commands) deliver();
  await waitAtMost(cluster, isCommitted, STORED_MS);
  // A leader with one call in flight has yet to send the second command.
  stage = 'resent';
  if ((await waitAtMost(cluster, isCommitted, RETRY_MS)) && snapshots.length > 0) cluster.reached(SITUATION);
  return snapshots;
}
