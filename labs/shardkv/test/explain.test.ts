import { SHARDS, type ShardConfiguration } from '@lockstep/api';
import type { Fact, FailedRun } from '@lockstep/test-harness/explain';
import { describe, expect, it } from 'vitest';
import { ShardRun } from '../explain/configurations.ts';
import { stuckMove } from '../explain/stuck-move.ts';
import type { ShardObservation } from '../src/seen.ts';

/** Group 1 starts with all shards. Group 2 gets shards 1 and 2, and then group 3 gets shard 2. */
const [FIRST, SECOND, THIRD] = [[], [1, 2, 2], [1, 2, 3]].map((owners, i): ShardConfiguration => ({
  number: i + 1,
  shards: Array.from({ length: SHARDS }, (_, shard) => owners[shard] ?? 1),
  groups: {},
}));

/** Says what holds up group `id`, given the logs of groups 1, 2 and 3. */
function holdUp(id: number, ...logs: unknown[][]): string | undefined {
  const stamp = { atMs: 1, event: 1 };
  const replies = [FIRST, SECOND, THIRD].map((value) => ({
    kind: 'replied',
    ...stamp,
    node: 'n1',
    value,
    call: {},
  }));
  const entries = logs.flatMap((log, group) =>
    log.map((command, i) => ({ kind: 'applied', ...stamp, node: `g${group + 1}a`, index: i + 1, command })),
  );
  const facts = [...replies, ...entries] as Fact<ShardObservation>[];
  const store = new ShardRun({
    facts,
    servers: ['n1'],
    settings: {},
  } as unknown as FailedRun<ShardObservation>);
  const group = store.groupNumbered(id);
  const stuck = group && stuckMove(store, group);
  return stuck && `group ${stuck.group.id} waits for the move of shard ${stuck.move.shard}`;
}

describe('the handover that holds up a group', () => {
  const both = [FIRST, SECOND];

  it("is that of the first shard which hasn't arrived", () => {
    expect(holdUp(2, both, [...both, { shard: 1 }])).toBe('group 2 waits for the move of shard 2');
  });

  it("is the sender's, if the sender is in an older configuration", () => {
    expect(holdUp(3, both, both, [...both, THIRD])).toBe('group 2 waits for the move of shard 1');
  });

  it("doesn't exist once all shards have arrived", () => {
    expect(holdUp(2, both, [...both, { shard: 1 }, { shard: 2 }])).toBeUndefined();
  });
});
