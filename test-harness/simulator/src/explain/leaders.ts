/* What a leader could know about its own leadership when it served a read. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import type { Returned, Stamp } from '../trace/record.ts';
import { groupBy } from '../trace/group-by.ts';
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
  const { term = Infinity } = roleAt(run, node, sinceMs) ?? {};
  return group
    .flatMap((one) => rolesOf(run).get(one) ?? [])
    .sort((a, b) => a.atMs - b.atMs)
    .find((role) => role.isLeader && role.term > term && role.atMs <= atMs);
}

/** Says so if a server has a {@link successorOf successor}. */
export function describeDeposed(run: Facts, group: readonly NodeId[], at: Moment): Sentence[] {
  const { node, atMs } = at;
  const { term = 0 } = roleAt(run, node, atMs) ?? {};
  const won = successorOf(run, group, at);
  if (won === undefined) return [];
  return [say('deposed', { node, term, other: won.node, later: won.term, at: formatMs(won.atMs) })];
}

/** Returns the reply that completed a server's latest majority. It proves leadership only as of its request. */
export function lastConfirmation(
  run: Facts,
  group: readonly NodeId[],
  { node, atMs }: Moment,
): Returned | undefined {
  const replies = factsOf(run, 'returned')
    .filter((one) => one.node === node && one.isInTime && one.atMs <= atMs && group.includes(one.call.to))
    .sort((a, b) => b.call.atMs - a.call.atMs);
  return groupBy(replies, ({ call }) => call.to)[Math.floor(group.length / 2) - 1]?.[0];
}
