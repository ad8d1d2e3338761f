import { shardOf } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { GroupMachine } from '../src/machine.ts';

const shard = shardOf('x');
const WRONG_GROUP = { kind: 'wrong-group' };

/** Writes x. Each value has a clerk of its own, so a second call with the same value is a retry. */
function put(group: GroupMachine, value: string, version: number) {
  return group.apply({
    kind: 'put-if',
    key: 'x',
    value,
    version,
    clerk: value,
    sequence: 0,
    settledBelow: 0,
  });
}

function freeze(group: GroupMachine, number: number): unknown {
  const reply = group.apply({ kind: 'freeze', shard, number });
  if (reply.kind !== 'frozen') throw new Error(`the group answered ${reply.kind}`);
  return reply.data;
}

/** Runs all three steps, and returns the data that moved. */
function move(from: GroupMachine, to: GroupMachine, number: number): unknown {
  const data = freeze(from, number);
  to.apply({ kind: 'install', shard, number, data });
  from.apply({ kind: 'delete', shard, number });
  return data;
}

/** Returns two groups. The first one owns x, which holds "old" at version 1. */
function twoGroups(): [GroupMachine, GroupMachine] {
  const first = new GroupMachine([shard, shardOf('y')]);
  put(first, 'old', 0);
  return [first, new GroupMachine([])];
}

/** Returns the first group after a restart from its snapshot. */
function restarted(first: GroupMachine): GroupMachine {
  const machine = new GroupMachine([shard, shardOf('y')]);
  machine.restore(structuredClone(first.snapshot()));
  return machine;
}

describe('a group', () => {
  it('serves only its own shards', () => {
    const [first, second] = twoGroups();
    expect(first.get('x')).toEqual({ kind: 'entry', entry: { value: 'old', version: 1 } });
    expect(second.get('x')).toEqual(WRONG_GROUP);
    expect(put(second, 'new', 0)).toEqual(WRONG_GROUP);
  });

  it('rejects reads and writes of a frozen shard, and keeps serving the others', () => {
    const [first] = twoGroups();
    freeze(first, 2);
    expect(first.get('x')).toEqual(WRONG_GROUP);
    expect(put(first, 'new', 1)).toEqual(WRONG_GROUP);
    expect(first.get('y').kind).toBe('entry');
  });

  it('returns the same data for a repeated freeze', () => {
    const [first] = twoGroups();
    expect(freeze(first, 2)).toEqual(freeze(first, 2));
  });

  it("returns a write's first result when it's retried at the shard's next owner", () => {
    const [first, second] = twoGroups();
    move(first, second, 2);
    put(second, 'new', 1);
    expect(put(second, 'old', 0)).toEqual({ kind: 'written', version: 1 });
    expect(second.get('x')).toMatchObject({ entry: { value: 'new', version: 2 } });
  });

  it('keeps the writes since an install when that install is repeated', () => {
    const [first, second] = twoGroups();
    const data = move(first, second, 2);
    put(second, 'new', 1);
    second.apply({ kind: 'install', shard, number: 2, data });
    expect(second.get('x')).toMatchObject({ entry: { value: 'new' } });
  });

  it('has nothing to hand out once it has deleted a shard', () => {
    const [first, second] = twoGroups();
    move(first, second, 2);
    expect(first.apply({ kind: 'freeze', shard, number: 2 })).toEqual({ kind: 'over' });
  });

  it("doesn't let a late install bring back a shard that has moved on", () => {
    const [first, second] = twoGroups();
    const data = move(first, second, 2);
    move(second, first, 3);
    second.apply({ kind: 'install', shard, number: 2, data });
    expect(second.get('x')).toEqual(WRONG_GROUP);
  });

  it.each(['freeze', 'delete'] as const)('ignores a late %s for a shard that has come back', (kind) => {
    const [first, second] = twoGroups();
    move(first, second, 2);
    move(second, first, 3);
    first.apply({ kind, shard, number: 2 });
    expect(first.get('x')).toMatchObject({ entry: { value: 'old' } });
  });

  it('ignores a late delete for a shard that a later move has frozen', () => {
    const [first, second] = twoGroups();
    move(first, second, 2);
    move(second, first, 3);
    const data = freeze(first, 4);
    first.apply({ kind: 'delete', shard, number: 2 });
    expect(freeze(first, 4)).toEqual(data);
  });
});

describe("a group's snapshot", () => {
  it('keeps a frozen shard frozen', () => {
    const [first] = twoGroups();
    const data = freeze(first, 2);
    const again = restarted(first);
    expect(again.get('x')).toEqual(WRONG_GROUP);
    expect(freeze(again, 2)).toEqual(data);
  });

  it("has none of a deleted shard's data, and overrides the first shards", () => {
    const [first, second] = twoGroups();
    move(first, second, 2);
    expect(JSON.stringify(first.snapshot())).not.toContain('old');
    expect(restarted(first).get('x')).toEqual(WRONG_GROUP);
  });

  it("keeps a deleted shard's number", () => {
    const [first, second] = twoGroups();
    move(first, second, 2);
    const data = move(second, first, 3);
    move(first, second, 4);
    const again = restarted(first);
    again.apply({ kind: 'install', shard, number: 3, data });
    expect(again.get('x')).toEqual(WRONG_GROUP);
  });
});
