import { beforeEach, describe, expect, it } from 'vitest';
import { RSM_TESTS } from '../src/labs/kv/rsm/tests.ts';
import { AS_IN_2026, RSM } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const TESTS = RSM_TESTS.map(({ id }) => id.slice('kv/'.length));
const IGNORES_KILL: Edit = ['defer close(r.killed)', '', RSM];

it("the example's rsm passes without a store and with global ids, and only its Raft is killed", async () => {
  const rows = await rowsIn('kv', TESTS, [
    ['func StartKVServer', 'func unused', 'kvraft1/server.go'],
    ['func MakeRSM', 'func (r *RSM) Kill() { panic(1) }\nfunc MakeRSM', RSM],
    ['"math/rand"', '"sync/atomic"', RSM],
    ['type RSM struct', 'var ids = &struct{ last atomic.Int64 }{}\ntype RSM struct', RSM],
    ['rand.Int63()', 'ids.last.Add(1)', RSM],
  ]);
  expect(outcomes(rows)).toEqual(TESTS.map(() => 'pass'));
});

it('the report on a Submit that waits too long shows where it waits, and names a global map', async () => {
  const rows = await rowsIn(
    'kv',
    ['R/leader-partition', 'R/restart-submit'],
    [
      IGNORES_KILL,
      ['100 * time.Millisecond', '4 * time.Second', RSM],
      ['type RSM struct', 'var booted = map[int]bool{}\ntype RSM struct', RSM],
      [
        'labgob.Register(Op{})',
        'labgob.Register(Op{}); booted[me] = true; if len(booted) > 9 { return nil }',
        RSM,
      ],
    ],
  );
  const stack = expect.stringContaining('rsm.(*RSM).Submit (kvraft1/rsm/rsm.go:');
  expect(rows.map(({ verdict }) => verdict)).toMatchObject([
    { property: 'progress', stack, doubt: { message: expect.stringContaining('rsm.booted') } },
    { property: 'shutdown', stack },
  ]);
});

it('the report names a follower that skips DoOp, and the page shows its rsm', async () => {
  const edits: Edit[] = [
    ['waiting sync.Map', 'waiting sync.Map\nskipped int', RSM],
    ['result := m', 'if _, ok := r.waiting.Load(op.ID); !ok { r.skipped++; continue }\nresult := m', RSM],
  ];
  const [row] = await rowsIn('kv', ['R/basic'], edits, undefined, {
    record: true,
    recordLines: true,
    inspect: true,
  });
  expect(row?.verdict).toMatchObject({ message: expect.stringContaining('Every server must call DoOp') });
  expect(row?.states?.map((change) => change.slice(3, 5))).toContainEqual([
    'fields/service.rsm.skipped',
    '1',
  ]);
});

describe('an rsm', { tags: 'full' }, () => {
  it('of 2026 may ignore Kill', async () => {
    expect(outcomes(await rowsIn('kv', ['R/restart-submit'], [...AS_IN_2026, IGNORES_KILL]))).toEqual([
      'pass',
    ]);
  });

  it.each([
    ['waits forever', '(pollInterval):', '', 'Submit missed its result'],
    ['times out', '(pollInterval):', 'started--', 'Submit missed its result'],
    ['gives up at once', 'r.raft.Start(op)', 'return rpc.ErrWrongLeader, nil', 'so may its retry'],
  ])('that misses its result and %s is told why it fails', async (_, place, line, text) => {
    const edits: Edit[] = [
      ['r.waiting.Store(op.ID, done)', '', RSM],
      [place, `${place}\n${line}`, RSM],
    ];
    const [row] = await rowsIn('kv', ['R/basic'], edits, undefined, {
      record: true,
      recordLines: true,
      inspect: true,
    });
    expect(JSON.stringify(row?.verdict)).toContain(text);
  });

  it.each([
    ['passes its own wrapper to DoOp', 'basic', 'type rsm.Op', 'DoOp(op.Request)', 'DoOp(op)'],
    ['returns its own wrapper', 'basic', 'Return the result', 'rpc.OK, result', 'rpc.OK, Op{0, result}'],
    [
      'executes a request twice',
      'basic',
      'reached 2',
      'result := m',
      'machine.DoOp(op.Request)\nresult := m',
    ],
    ['has the same id for all requests', 'restart', 'another Inc', 'rand.Int63()', 'rand.Int63n(1)'],
    [
      'waits through a new term',
      'basic',
      'has seen a new term',
      'r.raft.Start(op)',
      'r.raft.Start(op); <-done',
    ],
    ['never succeeds', 'shutdown', 'No server has returned OK', 'r.raft.Start(op)', '0, 0, false'],
    [
      'gives up in a partition',
      'leader-partition',
      'gave up',
      '(pollInterval):',
      '(5 * pollInterval):\nstarted--',
    ],
    ['never takes a snapshot', 'snapshot', 'the limit is 2000', 'maxRaftState > 0', 'false'],
    ['ignores its snapshot at boot', 'snapshot', 'another Inc', 'disk.SnapshotSize() > 0', 'false'],
    ['restores an empty snapshot', 'basic', 'Restore with 0 bytes', 'disk.SnapshotSize() > 0', 'true'],
  ])('fails if it %s', async (_, test, message, from, to) => {
    const [row] = await rowsIn('kv', [`R/${test}`], [[from, to, RSM]]);
    expect(row?.verdict).toMatchObject({ message: expect.stringContaining(message) });
  });
});
