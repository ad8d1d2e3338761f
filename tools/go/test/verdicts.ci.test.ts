import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { adviceFor } from '../src/advice.ts';
import { findToolchain } from '../src/build/toolchain.ts';
import { AS_IN_2016, AS_IN_2021, AS_IN_2026, RSM } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, rowsOf, type Edit } from './example.ts';
import { currentTable, PINNED_GO, TABLE } from './pinned.ts';
import { SKELETON, UP_TO_A, UP_TO_B, UP_TO_C } from './unfinished.ts';

beforeEach(needGo);

it('the example passes in both labs, with its pinned trace hashes', async (context) => {
  const table = await currentTable();
  context.skip(findToolchain().version !== PINNED_GO, `It passes, but the hashes are for ${PINNED_GO}`);
  expect(table, 'npm run hashes -- go').toBe(readFileSync(TABLE, 'utf8'));
});

/** What the code does, the outcome of each test, and the edits. */
type Case = [what: string, expected: Record<string, string>, ...edits: Edit[]];

const check =
  (lab: string) =>
  async (...[, expected, ...edits]: Case): Promise<void> => {
    expect(outcomes(await rowsIn(lab, Object.keys(expected), edits))).toEqual(Object.values(expected));
  };

const UNEVEN = 'E/uneven-snapshot-worlds';
const REVERSED =
  'func reversed(data []byte) []byte { data = slices.Clone(data); slices.Reverse(data); return data }';
const NO_OP = 'r.log = append(r.log, Entry{Term: r.currentTerm}); r.save()';
const DECODES_SNAPSHOT = `if decoder := labgob.NewDecoder(bytes.NewBuffer(r.snapshot)); len(r.snapshot) > 0 {
  var commands []any
  r.lastIncludedIndex = 0
  decoder.Decode(&r.lastIncludedIndex)
  decoder.Decode(&commands)
  _ = commands[r.lastIncludedIndex]
}`;

describe('a Raft', () => {
  it.each<Case>([
    [
      'is the skeleton',
      { 'A/re-election': 'not implemented', 'E/first-entry': 'not implemented' },
      ...SKELETON,
    ],
    [
      'only elects',
      { 'A/re-election': 'pass', 'B/outdated-candidate': 'agreement', 'C/persist-vote': 'agreement' },
      ...UP_TO_A,
    ],
    ['saves nothing', { 'B/rejoin': 'pass', 'C/persist-vote': 'commitment needs a majority' }, ...UP_TO_B],
    [
      'takes no snapshots',
      {
        'C/persist-1': 'pass',
        'D/snapshot-basic': 'bytes of Raft state on disk',
        'D/snapshot-init': 'snapshot kept',
      },
      ...UP_TO_C,
    ],
    [
      'acknowledges entries that begin inside its snapshot',
      { [UNEVEN]: 'leader completeness' },
      [
        'prev := args.PrevLogIndex\n',
        'prev := args.PrevLogIndex\nif prev < r.lastIncludedIndex { reply.Success = true; return }\n',
      ],
    ],
    [
      'holds its lock while it delivers a snapshot',
      { [UNEVEN]: 'no deadlock' },
      ['type Raft struct {', 'var out chan raftapi.ApplyMsg\ntype Raft struct {'],
      ['go r.tick()', 'out = applyCh; go r.tick()'],
      [
        'index, args.Data\n',
        'index, args.Data\nr.save(); r.lastApplied = index\n' +
          'out <- raftapi.ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotIndex: index}\n',
      ],
    ],
    [
      'blocks in Start, and then returns false for a command that commits',
      { 'B/fail-agree': 'pass' },
      [
        'return r.last(), r.currentTerm',
        'if r.isLeader && r.last() == 1 {\nr.mu.Unlock(); time.Sleep(time.Millisecond); r.mu.Lock()\n' +
          'return 1, r.currentTerm, false\n}\nreturn r.last(), r.currentTerm',
      ],
    ],
    [
      'appends a no-op as a new leader, and decodes its snapshot',
      {
        'B/basic-agree': 'contract',
        'B/rejoin': 'pass',
        'C/reliable-churn': 'contract',
        'D/snapshot-init': 'pass',
        'E/first-entry': 'pass',
      },
      ['r.isLeader, r.beatAt = true,', `${NO_OP}\nr.isLeader, r.beatAt = true,`],
      ['r.commitIndex, r.lastApplied =', `${DECODES_SNAPSHOT}\nr.commitIndex, r.lastApplied =`],
    ],
    [
      'is from 2016, has a leader in term 0, and persists lastApplied',
      { 'A/initial-election': 'pass', 'C/persist-1': 'pass' },
      ...AS_IN_2016,
      ['&r.log}', '&r.log, &r.lastApplied}'],
      ['encoder.Encode(r.log)', 'encoder.Encode(r.log); encoder.Encode(r.lastApplied)'],
      ['r.commitIndex, r.lastApplied =', '_, _ ='],
      ['votedFor: -1,', 'currentTerm: -1, votedFor: -1,'],
    ],
    [
      'is from 2021, and stores snapshots in its own format',
      { 'D/snapshot-init': 'pass' },
      ...AS_IN_2021,
      ['func Make(', `${REVERSED}\nfunc Make(`],
      ['Bytes(), r.snapshot', 'Bytes(), reversed(r.snapshot)'],
      ['disk.ReadSnapshot()', 'reversed(disk.ReadSnapshot())'],
    ],
  ])('that %s gets %j', check('raft'));

  it("gets only advice for a stall under our own faults, and for an election that MIT's test allows", async () => {
    const resign = 'time.AfterFunc(2*time.Second, func() { r.isLeader = false })';
    const rows = await rowsOf(
      ['A/initial-election', 'B/outdated-candidate'],
      ['go r.tick()', `${resign}; go r.tick()`],
      // Every request for a vote now postpones the election, even one that is rejected.
      ['own := r.termAt', 'r.postpone(); own := r.termAt'],
    );
    const advice = expect.arrayContaining([{ name: expect.stringMatching(/^advice: leader/), value: 1 }]);
    expect(rows).toMatchObject([0, 1].map(() => ({ verdict: { status: 'pass' }, bounds: advice })));
    expect(
      rows.map(({ test, bounds }) => adviceFor(test, bounds.at(-1)?.name.slice('advice: '.length) ?? '')),
    ).toEqual([
      expect.stringContaining('Send heartbeats'),
      expect.stringContaining('Reset the election timer'),
    ]);
  });
});

describe('a store', () => {
  it.each<Case>([
    [
      'is from 2026, starts in term -1, and takes no snapshots',
      { 'B/leader-failure': 'pass', 'C/lagging-server': 'log size' },
      ...AS_IN_2026,
      ['votedFor: -1,', 'currentTerm: -1, votedFor: -1,'],
      ['maxRaftState > 0', 'false', RSM],
    ],
    [
      'ignores its snapshot at boot',
      { 'C/recover': 'linearizability' },
      ['disk.SnapshotSize() > 0', 'false', RSM],
    ],
    [
      "keeps its snapshot in Raft's state",
      { 'C/lagging-server': 'log size' },
      ['encoder.Encode(r.log)', 'encoder.Encode(r.log)\nencoder.Encode(r.snapshot)'],
    ],
    ["can't commit", { 'B/deposed-leader': 'progress' }, ...UP_TO_A],
    [
      "has the skeleton's clerk",
      { 'B/speed': 'not implemented' },
      ['for ; ; c.tryNext()', 'return "", 0, ""\nfor ; ; c.tryNext()', 'kvraft1/client.go'],
    ],
  ])('that %s gets %j', check('kv'));
});

it('a sharded store fails if the loser of two Puts gets ErrNoKey, as at MIT', async () => {
  const edit: Edit = ['return rpc.ErrVersion', 'return rpc.ErrNoKey', 'shardkv1/shardgrp/server.go'];
  expect(outcomes(await rowsIn('shardkv', ['A/clerks'], [edit]))).toEqual(['contract']);
});

describe("a demand of the skeleton's comments that MIT doesn't test", () => {
  const SERVER = 'kvraft1/server.go';

  it.each<[lab: string, test: string, advice: string[], ...edits: Edit[]]>([
    ['kv', 'C/snapshot-values', []],
    [
      'kv',
      'C/snapshot-values',
      ['Get returned OK', 'Put returned ErrVersion'],
      ['GetReply{Err: rpc.ErrNoKey}', 'GetReply{Err: rpc.OK}', SERVER],
      ['return rpc.ErrNoKey', 'return rpc.ErrVersion', SERVER],
    ],
  ])('passes %s/%s with the advice %j', async (lab, test, advice, ...edits) => {
    const rows = await rowsIn(lab, [test], edits);
    expect(outcomes(rows)).toEqual(['pass']);
    const given = rows.flatMap((row) =>
      row.bounds.map(({ name }) => adviceFor(row.test, name.slice('remark: '.length))),
    );
    expect(given.flatMap((text) => text?.split(' ', 3).join(' ') ?? []).toSorted()).toEqual(advice);
  });
});
