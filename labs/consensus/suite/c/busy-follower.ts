import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_BLOCKING_CALL_MS, MIN_CALL_TIMEOUT_MS } from '@lockstep/lab-raft/limits';
import { defineTest } from '@lockstep/test-harness/suite';
import { continueWith, playEach, SETTLE_MS, STAGED, stallDisk, vary } from '../shared/staging.ts';
import type { Roles } from '../shared/staging.ts';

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
  run: (cluster) => playEach(cluster, vary(play, [MIN_CALL_TIMEOUT_MS, MAX_BLOCKING_CALL_MS])),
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
