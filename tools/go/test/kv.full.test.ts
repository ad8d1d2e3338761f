import { beforeEach, describe, expect, it } from 'vitest';
import { AS_IN_2024, AS_IN_2026, OLD_STORE, RSM } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const [CLERK, SERVER] = ['kvraft1/client.go', 'kvraft1/server.go'];
const TESTS = ['B/unreliable', 'B/speed', 'B/minority', 'C/snapshot-size', 'C/unreliable-recover'];

type Bug = [what: string, test: string, property: string, ...edits: Edit[]];

describe('a kvraft of 2025', () => {
  it('passes if it is correct, and has the same trace hash when a run is repeated', async () => {
    const rows = await rowsIn('kv', [...TESTS, 'B/unreliable'], []);
    expect(new Set(outcomes(rows))).toEqual(new Set(['pass']));
    expect(rows.at(-1)?.traceHash).toBe(rows[0]?.traceHash);
  });

  it.each([
    [6000, 'pass'],
    [1000, 'no crash'],
  ])('whose clerk panics after %i ms in one of our own tests gets "%s"', async (ms, outcome) => {
    const patience = `defer time.AfterFunc(${ms}*time.Millisecond, func() { panic("no reply") }).Stop()`;
    // The test's own keys get no answer, but the check without faults does.
    const rows = await rowsIn(
      'kv',
      ['B/leads-again'],
      [['args := rpc.PutArgs', `${patience}\nif key == "k2" { select {} }\nargs := rpc.PutArgs`, CLERK]],
    );
    expect(outcomes(rows)).toEqual([outcome]);
  });

  it("passes if it lets Raft's state grow to seven times maxraftstate, which MIT allows", async () => {
    const late: Edit = ['disk, maxRaftState, s)', 'disk, 7*maxRaftState, s)', SERVER];
    expect(outcomes(await rowsIn('kv', ['C/snapshot-size'], [late]))).toEqual(['pass']);
  });

  it('fails if it waits for 15 times maxraftstate, because PersistBytes counts as the limit does', async () => {
    const late: Edit = ['disk, maxRaftState, s)', 'disk, 15*maxRaftState, s)', SERVER];
    expect(outcomes(await rowsIn('kv', ['C/snapshot-size'], [late]))).toEqual(['log size']);
  });

  it.each([
    ['2025', 'pass'],
    ['2026', 'no crash'],
  ])(
    'that numbers its commands with a global counter gets, by the rules of %s: %s',
    async (year, outcome) => {
      const counter: Edit[] = [
        ['"math/rand"', '"sync/atomic"', RSM],
        ['rand.Int63()', 'serial.Add(1)', RSM],
        ['type RSM struct', 'var serial atomic.Int64\ntype RSM struct', RSM],
        [
          'op := message.Command.(Op)',
          'op := message.Command.(Op)\nif op.ID == r.first { panic("same id") }',
          RSM,
        ],
        ['result := machine', 'if r.first == 0 { r.first = op.ID }\nresult := machine', RSM],
        ['waiting sync.Map', 'waiting sync.Map\nfirst int64', RSM],
        ['s.rsm.Raft()}', 's.rsm.Raft().(tester.IService)}', SERVER],
      ];
      expect(outcomes(await rowsIn('kv', ['B/power-failure'], counter, year))).toEqual([outcome]);
    },
  );

  it.each([
    ['2025', 'pass'],
    ['2026', 'speed'],
  ])('with one slow Put gets, by the rules of %s: %s', async (year, outcome) => {
    const slow: Edit = [
      'args := rpc',
      'if version == 9 { time.Sleep(600 * time.Millisecond) }\nargs := rpc',
      CLERK,
    ];
    const edits = [slow, ...(year === '2026' ? AS_IN_2026 : [])];
    expect(outcomes(await rowsIn('kv', ['B/speed'], edits, year))).toEqual([outcome]);
  });

  it.each<Bug>([
    ['never returns ErrMaybe', 'B/unreliable', 'linearizability', ['rpc.ErrMaybe', 'reply.Err', CLERK]],
    [
      'returns ErrMaybe instead of retrying',
      'B/unreliable',
      'contract',
      ['c.tryNext()\n\t\t} else', 'return rpc.ErrMaybe\n} else', CLERK],
    ],
    [
      'reads without the log',
      'B/deposed-leader',
      'linearizability',
      ['s.rsm.Submit(*args)', 'rpc.Err(rpc.OK), s.DoOp(*args)', SERVER],
    ],
    [
      'ignores its snapshot at boot',
      'C/recover',
      'linearizability',
      ['disk.SnapshotSize() > 0', 'false', RSM],
    ],
    [
      'returns ErrNoKey for an old version',
      'B/basic',
      'contract',
      ['rpc.ErrVersion', 'rpc.ErrNoKey', SERVER],
    ],
    ['never takes a snapshot', 'C/snapshot-size', 'log size', ['maxRaftState > 0', 'false', RSM]],
    ['takes -1 for a size', 'B/basic', 'snapshot size', ['maxRaftState > 0', 'true', RSM]],
    [
      'notices a lost leadership only after ten seconds',
      'B/minority',
      'progress',
      ['100 * time.Millisecond', '10 * time.Second', RSM],
    ],
    [
      "is too slow for MIT's 120 s",
      'C/snapshot-size',
      'progress',
      ['return rpc.OK, result', 'time.Sleep(200 * time.Millisecond); return rpc.OK, result', RSM],
    ],
    ['waits for the next heartbeat', 'B/speed', 'speed', ['r.save()\n\t\tr.beatAt = time.Now()', 'r.save()']],
  ])('fails if it %s', async (_, test, property, ...edits) => {
    expect(outcomes(await rowsIn('kv', [test], edits))).toEqual([property]);
  });

  // A clerk retries only with a seed that elects another server than the one that it asks first.
  it('fails with one of the usual seeds if it returns ErrMaybe after any retry', async () => {
    const bug: Edit = ['isRetry && reply.Err == rpc.ErrVersion', 'isRetry', CLERK];
    const runs = [1, 2, 3, 4, 5].map((seed) => `B/basic ${seed}`);
    expect(outcomes(await rowsIn('kv', runs, [bug]))).toContain('contract');
  });
});

describe('a kvraft of 2024', () => {
  it("passes if it is correct, even with a global counter for its clerks' ids", async () => {
    const counter: Edit[] = [
      ['"math/rand"\n', '"sync/atomic"\n', OLD_STORE],
      ['rand.Int63()}\n}', 'clerks.Add(1)}\n}\nvar clerks atomic.Int64', OLD_STORE],
    ];
    expect(outcomes(await rowsIn('kv', TESTS, [...AS_IN_2024, ...counter]))).toEqual(TESTS.map(() => 'pass'));
  });

  it.each<Bug>([
    ['executes a retry again', 'B/unreliable', 'exactly once', ['Number > s', 'Number >= s', OLD_STORE]],
    [
      'leaves its clerks out of the snapshot',
      'C/sessions',
      'exactly once',
      ['encoder.Encode(s.latest)', '', OLD_STORE],
    ],
  ])('fails if it %s', async (_, test, property, ...edits) => {
    expect(outcomes(await rowsIn('kv', [test], [...AS_IN_2024, ...edits]))).toEqual([property]);
  });
});
