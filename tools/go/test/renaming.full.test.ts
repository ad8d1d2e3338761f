import { beforeEach, expect, it } from 'vitest';
import { OLD_GROUP, RSM, SHARDS_IN_2024 } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';
import { EARLIER_COURSE, renaming } from './renaming.ts';

beforeEach(needGo);

const COUNTED_CLERKS: Edit[] = [
  ['"math/rand"', '"sync/atomic"', OLD_GROUP],
  ['rand.Int63()}\n}', 'clerks.Add(1)}\n}\nvar clerks atomic.Int64', OLD_GROUP],
];

it.each<[lab: string, expected: Record<string, string>, edits: Edit[], alsoKept?: string]>([
  ['mapreduce', { 'A/crash': 'pass', 'B/late-map': 'pass' }, []],
  [
    'raft',
    { 'A/re-election': 'pass', 'D/snapshot-init': 'pass', 'E/lost-writes': 'pass', 'C/persist-1': 'pass' },
    [],
  ],
  [
    'kv',
    {
      'A/lock-in-doubt': 'pass',
      'B/minority': 'pass',
      'C/snapshot-size': 'pass',
      'C/recover': 'linearizability',
    },
    [['disk.SnapshotSize() > 0', 'false', RSM]],
  ],
  [
    'shardkv',
    { 'A/restart': 'pass', 'C/race-lost-replies': 'pass', 'C/late-at-each-call': 'linearizability' },
    [['args.Num == shard.Num', 'true', 'shardkv1/shardgrp/server.go']],
  ],
  [
    'shardkv',
    { 'A/basic': 'pass', 'B/retries': 'pass' },
    [...SHARDS_IN_2024, ...COUNTED_CLERKS],
    EARLIER_COURSE,
  ],
])("%s gets %j, whatever the student's own identifiers are", async (lab, expected, edits, alsoKept) => {
  for (const all of [edits, [...edits, ...(await renaming(edits, alsoKept))]])
    expect(outcomes(await rowsIn(lab, Object.keys(expected), all))).toEqual(Object.values(expected));
});
