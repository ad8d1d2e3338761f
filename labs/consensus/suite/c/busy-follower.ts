import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_BLOCKING_CALL_MS, MIN_CALL_TIMEOUT_MS } from '@lockstep/lab-raft/limits';
import { continueWith, playEach, SETTLE_MS, STAGED, stallDisk, vary } from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

/** Commands arrive at this interval, from before the call's timeout until after the end of the write. */
const STEP_MS = 100;
const STEPS = 4;
const SITUATION = 'a leader accepted commands while its only follower was writing';

/** A leader with one call in flight sends more only after that call has timed out. */
export const busyFollower = defineTest<Cluster>({
  ...STAGED,
  id: 'busy-follower',
  title: "A reply doesn't confirm writes that began later",
  about:
    "A follower's write takes so long that the leader sends more commands meanwhile. When that write " +
    "finishes, the next one hasn't. The replies that were waiting must confirm only what is on disk, so " +
    'compute a reply before you wait for the write.',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) =>
    playEach(cluster, [...vary(play, [MIN_CALL_TIMEOUT_MS, MAX_BLOCKING_CALL_MS]), bunchRequests]),
});

async function play(cluster: Cluster, [leader, slow, other]: Roles, callTimeoutMs: number): Promise<void> {
  await cluster.sleep(SETTLE_MS);
  stallDisk(cluster, slow, callTimeoutMs + 2 * STEP_MS);
  await cluster.start(leader, 'being written');
  // Until now, the other follower's replies keep the leader from stepping down.
  await cluster.sleep(callTimeoutMs - STEP_MS);
  cluster.crash(other);
  for (let step = 0; step < STEPS; step++) {
    const started = await cluster.start(leader, `meanwhile ${step}`);
    if (started !== undefined && cluster.world.isWriting?.(slow) === true) cluster.reached(SITUATION);
    await cluster.sleep(STEP_MS);
  }
  await continueWith(cluster, other, slow);
}

/** If writes take turns, a heartbeat waits for the second one, and only a third batch comes too late for it. */
async function bunchRequests(cluster: Cluster, [leader, slow, other]: Roles): Promise<void> {
  const batches: (() => void)[] = [];
  let batchKind: string | undefined;
  let heartbeat: (() => void) | undefined;
  await cluster.sleep(SETTLE_MS);
  cluster.world.watch((arrival) => {
    if (arrival.type !== 'request' || arrival.node !== slow) return;
    batchKind ??= arrival.kind;
    if (arrival.kind === batchKind) batches.push(arrival.hold());
    else heartbeat = arrival.hold();
  });
  for (const operation of ['x', 'y']) {
    await cluster.start(leader, operation);
    await cluster.sleep(MIN_CALL_TIMEOUT_MS + SETTLE_MS);
  }
  cluster.crash(other);
  await cluster.start(leader, 'z');
  await cluster.sleep(SETTLE_MS);

  stallDisk(cluster, slow, SETTLE_MS);
  cluster.world.watch(undefined);
  for (const deliver of [batches[0], heartbeat, batches[1]]) deliver?.();
  await cluster.sleep(1.5 * SETTLE_MS);
  batches.at(-1)?.();
  await cluster.sleep(2 * SETTLE_MS);
}
