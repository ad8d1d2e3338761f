import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  holdPromises,
  playEach,
  restartAfterCommand,
  SETTLE_MS,
  STAGED,
  stallDisk,
  standBy,
  vary,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { compose, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from '../shared/networks.ts';

const SITUATION = 'a server missed phase 1, helped to commit a command, and restarted';

/** A duplicate of a reply would get past the script, which holds back only the original. */
const REPEATED_REQUESTS = {
  ...repetition(1),
  effects: ['every request arrives twice'],
  reply: (): void => undefined,
};

/** A term binds a server whichever request carried it. */
export const keptBallot = defineTest<Cluster>({
  ...STAGED,
  id: 'kept-ballot',
  title: 'A restarted server still rejects the old leader',
  about:
    'A server learns of a higher ballot or epoch, replies, and restarts. Then the old leader sends it a ' +
    'command. The server must reject that command. So it must store the higher ballot or epoch before it ' +
    "replies, even if it missed phase 1 and only received the new leader's commands.",
  points: 1,
  servers: 5,
  situations: { [SITUATION]: 'always' },
  run: (cluster) =>
    playEach(cluster, [
      (_, roles) => restartAfterCommand(cluster, roles, SITUATION),
      ...vary(restartAfterPromise, [false, true]),
    ]),
});

/** Unlike in `stored-promise`, the voters have forgotten their leader, so they make a promise in any design. */
async function restartAfterPromise(
  cluster: Cluster,
  [old, candidate, , ...voters]: Roles,
  isRepeated: boolean,
): Promise<void> {
  const { network } = cluster;
  await cluster.sleep(SETTLE_MS);
  network.partition([old]);
  await standBy(cluster, ...voters);
  for (const voter of voters) stallDisk(cluster, voter, SETTLE_MS / 2);
  // A duplicate needs no write of its own, but its reply must wait for the original's.
  if (isRepeated) network.use(compose(reliable(), REPEATED_REQUESTS));
  const promises = await holdPromises(cluster, candidate, voters);
  network.use(reliable());
  await standBy(cluster, ...voters);
  network.partition([old, ...voters]);
  await commit(cluster, old, 'after the promise', 5 * SETTLE_MS);
  network.partition([candidate, ...voters]);
  for (const deliver of promises) deliver();
  await waitAtMost(cluster, () => cluster.claimants().includes(candidate), MAX_HEARTBEAT_MS);
  await commit(cluster, candidate, 'in its place');
}
