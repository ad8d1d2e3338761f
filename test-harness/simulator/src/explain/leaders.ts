/*
 * What a leader could know about its own leadership when it served a read. A leader that is cut off doesn't notice
 * that another one has been elected, so it returns stale data unless it first checks with a majority (Raft §8).
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import type { ReturnedFact, Stamp } from '../trace/record.ts';
import { firstOfEach } from '../trace/groups.ts';
import { say } from './words.ts';
import { factsOf, roleAt, rolesOf, type Facts, type Role } from './facts.ts';

type Moment = Pick<Stamp, 'node' | 'atMs'>;

/** Returns the election in which another server of the group had won a later term than that of `sinceMs`. */
export function successorOf(
  run: Facts,
  group: readonly NodeId[],
  { node, atMs }: Moment,
  sinceMs = atMs,
): Role | undefined {
  const term = roleAt(run, node, sinceMs)?.term ?? Infinity;
  const roles = group.flatMap((server) => rolesOf(run).get(server) ?? []);
  roles.sort((a, b) => a.atMs - b.atMs);
  return roles.find((role) => role.isLeader && role.term > term && role.atMs <= atMs);
}

/** Says so if a server has a {@link successorOf successor}. */
export function describeDeposed(run: Facts, group: readonly NodeId[], at: Moment): Sentence[] {
  const successor = successorOf(run, group, at);
  if (successor === undefined) return [];
  const { node, atMs } = at;
  const term = roleAt(run, node, atMs)?.term ?? 0;
  const election = { other: successor.node, later: successor.term, at: formatMs(successor.atMs) };
  return [say('deposed', { node, term, ...election })];
}

/** Returns the reply that completed a server's latest majority. It proves leadership only as of its request. */
export function lastConfirmation(
  run: Facts,
  group: readonly NodeId[],
  { node, atMs }: Moment,
): ReturnedFact | undefined {
  const replies = factsOf(run, 'returned').filter((reply) => {
    const hasArrived = reply.node === node && reply.isInTime && reply.atMs <= atMs;
    return hasArrived && group.includes(reply.call.to);
  });
  replies.sort((a, b) => b.call.atMs - a.call.atMs);
  const latestOfEachPeer = firstOfEach(replies, ({ call }) => call.to);
  // The leader itself is part of its majority.
  const peersNeeded = Math.floor(group.length / 2);
  return latestOfEachPeer[peersNeeded - 1];
}
