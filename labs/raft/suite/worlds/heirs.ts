/*
 * In most majorities, another server's timeout covers for a server that has lost its election timer. So these rounds
 * leave a majority in which only one server, the heir, has the whole log. If the heir never stands again, nobody wins.
 */
import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { SLOW_WRITE_MS, STORED_MS } from '../shared/timing.ts';
import type { SuccessorRound } from './quiet-plan.ts';

/** Gives the heir a role, and lets a server with a shorter log end its term. Returns the servers that stay away. */
export async function playSuccessorRound(
  cluster: Cluster,
  { role, news, delay }: SuccessorRound,
): Promise<NodeId[]> {
  const { world, draw } = cluster;
  await cluster.agree('together');
  const first = await cluster.waitForLeader();
  const stale = draw.sample(
    cluster.servers.filter((node) => node !== first),
    2,
  );
  cluster.disconnect(...stale);
  await cluster.agree('inherited', 3);
  const leader = await cluster.waitForLeader();
  const followers = cluster.connected.filter((node) => node !== leader);
  const heir = role === 'leader' ? leader : draw.pick(followers);
  const absent = cluster.connected.filter((node) => node !== heir);
  const rival = draw.pick(stale);
  // Two elections put the rival's term above any that the heir reaches below.
  await stand(cluster, rival);
  await stand(cluster, rival);
  if (role === 'voter') {
    cluster.disconnect(leader);
    for (const node of followers) if (node !== heir) await stand(cluster, node);
  }
  cluster.disconnect(...absent);
  if (delay === 'slow disk') cluster.slowDisk(heir, SLOW_WRITE_MS);
  if (role === 'candidate') world.timeOut(heir);
  if (delay === 'pause') world.pause(heir);
  cluster.connect(rival);
  if (news === 'request') world.timeOut(rival);
  await cluster.sleep(STORED_MS);
  return absent;
}

/** Makes a server start an election, and waits for the votes. */
async function stand(cluster: Cluster, node: NodeId): Promise<void> {
  cluster.world.timeOut(node);
  await cluster.sleep(STORED_MS);
}
