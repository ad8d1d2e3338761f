import { NO_GROUP, SHARDS } from '@lockstep/api';
import type { GroupId, NodeId, ShardConfiguration } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { AdminRequest } from '../src/seen.ts';
import { say } from '../src/words.ts';

/** Checks that a configuration follows from the previous one by an operation. Returns what's wrong, if anything. */
export function describeInvalidChange(
  before: ShardConfiguration,
  after: ShardConfiguration,
  made: Exclude<AdminRequest, { op: 'query' }>,
): Sentence | undefined {
  const complaint = complaintAboutGroups(groupsAfter(before, made), after.groups);
  if (complaint !== undefined) return complaint;
  return made.op === 'move'
    ? complaintAboutMove(before, after, made)
    : (complaintAboutBalance(after) ?? complaintAboutTransfers(before, after));
}

type Groups = Readonly<Record<string, readonly NodeId[]>>;

function groupsAfter(
  { groups }: ShardConfiguration,
  made: Exclude<AdminRequest, { op: 'query' }>,
): ReadonlyMap<string, readonly NodeId[]> {
  const expected = new Map(Object.entries(groups));
  if (made.op === 'join') {
    for (const [id, servers] of Object.entries(made.groups)) expected.set(id, servers);
  }
  if (made.op === 'leave') for (const id of made.groups) expected.delete(`${id}`);
  return expected;
}

function complaintAboutGroups(
  expected: ReadonlyMap<string, readonly NodeId[]>,
  found: Groups,
): Sentence | undefined {
  for (const id of Object.keys(found)) if (!expected.has(id)) return say('past group', { group: id });
  for (const [id, servers] of expected) {
    const given = found[id];
    if (given === undefined) return say('lacking group', { group: id });
    if (given.join(' ') !== servers.join(' ')) {
      return say('other servers', { given, group: id, joined: servers });
    }
  }
  return undefined;
}

function complaintAboutMove(
  before: ShardConfiguration,
  after: ShardConfiguration,
  { shard, group }: { readonly shard: number; readonly group: GroupId },
): Sentence | undefined {
  for (const [place, owner] of after.shards.entries()) {
    const expected = place === shard ? group : before.shards[place];
    if (owner !== expected)
      return say('moved elsewhere', { shard: place, group: owner, expected: expected ?? '' });
  }
  return undefined;
}

/** Counts each group's shards. */
function countsOf({ shards, groups }: ShardConfiguration): Map<GroupId, number> {
  const counts = new Map(Object.keys(groups).map((id) => [Number(id), 0]));
  for (const owner of shards) {
    const count = counts.get(owner);
    if (count !== undefined) counts.set(owner, count + 1);
  }
  return counts;
}

function complaintAboutBalance(after: ShardConfiguration): Sentence | undefined {
  const counts = countsOf(after);
  for (const [shard, owner] of after.shards.entries()) {
    if (counts.size === 0 ? owner !== NO_GROUP : !counts.has(owner)) {
      return say('foreign group', { shard, group: owner });
    }
  }
  if (counts.size === 0) return undefined;
  const [most, fewest] = [Math.max(...counts.values()), Math.min(...counts.values())];
  return most - fewest > 1 ? say('unbalanced', { most, fewest }) : undefined;
}

/**
 * Returns the minimum number of shards that must move. A shard must move if its group has left, or if its group has
 * more than its share. If the shards don't divide evenly, the extra ones go to the groups that already have the most.
 */
function fewestTransfers(before: ShardConfiguration, after: ShardConfiguration): number {
  const stayed = countsOf({ ...before, groups: after.groups });
  if (stayed.size === 0) return before.shards.filter((owner) => owner !== NO_GROUP).length;
  const counts = [...stayed.values()].toSorted((one, other) => other - one);
  const share = Math.floor(SHARDS / counts.length);
  const larger = SHARDS % counts.length;
  const above = counts.map((count, place) => Math.max(0, count - share - (place < larger ? 1 : 0)));
  const homeless = SHARDS - counts.reduce((sum, count) => sum + count, 0);
  return above.reduce((sum, count) => sum + count, homeless);
}

function complaintAboutTransfers(
  before: ShardConfiguration,
  after: ShardConfiguration,
): Sentence | undefined {
  const moved = after.shards.filter((owner, shard) => owner !== before.shards[shard]).length;
  const fewest = fewestTransfers(before, after);
  return moved > fewest ? say('needless moves', { moved, fewest }) : undefined;
}
