import type { Row } from '@lockstep/test-harness/runner';
import { beforeEach, describe, expect, it } from 'vitest';
import { AS_IN_2026, OLD_CONTROLLER, OLD_GROUP, RSM, SHARDS_IN_2024 } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const CLERK = 'kvraft1/client.go';

/** Gives a package the function `is`, with which several habits share one build. */
function switchIn(folder: string, name: string): Edit {
  const source = `package ${name}\nimport "os"\nfunc is(habit string) bool { return os.Getenv("HABIT") == habit }\n`;
  return ['', source, `${folder}/habit.go`];
}

function doubts(rows: readonly Row[]): (string | undefined)[] {
  return rows.map(({ verdict }) => (verdict.status === 'fail' ? verdict.doubt?.message : undefined));
}

describe('a kvraft', () => {
  const edits: Edit[] = [
    ...AS_IN_2026,
    switchIn('kvraft1', 'kvraft'),
    switchIn('kvraft1/rsm', 'rsm'),
    [
      'defer close(r.killed)',
      `defer close(r.killed)
      if is("snapshots at nine times maxraftstate") { maxRaftState *= 9 }
      if is("snapshots at eight times maxraftstate") { maxRaftState *= 8 }`,
      RSM,
    ],
    [
      'r.raft.Snapshot(message.CommandIndex, machine.Snapshot())',
      `index, data := message.CommandIndex, machine.Snapshot()
      if is("snapshots a second late") {
        time.AfterFunc(time.Second, func() { r.raft.Snapshot(index, data) })
      } else { r.raft.Snapshot(index, data) }`,
      RSM,
    ],
    [
      'return rpc.OK, result',
      `if is("needs 130 ms for an operation") { time.Sleep(130 * time.Millisecond) }
      if is("needs 160 ms for an operation") { time.Sleep(160 * time.Millisecond) }
      if is("needs 4 s for an operation") { time.Sleep(4 * time.Second) }
      return rpc.OK, result`,
      RSM,
    ],
    [
      'args := rpc.PutArgs',
      `if is("once stalls for a minute") { time.Sleep(time.Until(began.Add(time.Minute))) }
      if is("stalls for good") { select {} }
      args := rpc.PutArgs`,
      CLERK,
    ],
    [
      'func MakeClerk(',
      `var began = time.Now()
      func (c *Clerk) Leader() int { if is("names no leader") { return -1 }; return c.leader }
      func MakeClerk(`,
      CLERK,
    ],
  ];
  // The example's ticker rounds each operation up to a multiple of 20 ms.
  const run = (habit: string, test: string) => rowsIn('kv', [test], edits, '2026', {}, [`HABIT=${habit}`]);

  it.each([
    ['snapshots at nine times maxraftstate', 'C/snapshot-size', 'log size'],
    ['snapshots at eight times maxraftstate', 'C/snapshot-size', 'pass'],
    ['snapshots a second late', 'C/snapshot-size', 'pass'],
    ['needs 130 ms for an operation', 'C/snapshot-size', 'pass'],
    ['needs 160 ms for an operation', 'C/snapshot-size', 'progress'],
    ['once stalls for a minute', 'B/basic', 'pass'],
    ['stalls for good', 'B/basic', 'progress'],
    ['names its leader', 'B/minority', 'pass'],
    ['names no leader', 'B/minority', 'contract'],
  ])('that %s gets, in %s and without a doubt: %s', async (habit, test, outcome) => {
    const rows = await run(habit, test);
    expect([outcomes(rows), doubts(rows)]).toEqual([[outcome], [undefined]]);
  });

  it("gets a doubt if it's still answering when one of our scripts runs out of time", async () => {
    const rows = await run('needs 4 s for an operation', 'C/lagging-server');
    expect(doubts(rows)).toEqual([expect.stringContaining('still answering')]);
  });
});

describe('a Raft', () => {
  const edits: Edit[] = [
    switchIn('raft1', 'raft'),
    [
      'go r.tick()',
      `go r.tick()
      time.AfterFunc(time.Second, func() {
        if is("ignores an error") { return }
        r.mu.Lock()
        for range 20 {
          if is("calls") {
            go r.peers[(me+1)%len(peers)].Call("Raft.RequestVote", &RequestVoteArgs{}, &RequestVoteReply{})
          }
          time.Sleep(time.Second)
        }
        r.mu.Unlock()
      })`,
    ],
    ['type Raft struct', 'type Note struct{ N int }\nvar note any = Note{1}\ntype Raft struct'],
    ['encoder.Encode(r.log)', 'encoder.Encode(r.log)\nencoder.Encode(&note)'],
    [
      'panic(err)\n\t\t\t}\n\t\t}\n\t}',
      'panic(err) } }\nvar saved any\nif decoder.Decode(&saved) != nil { r.log = r.log[:1] } }\nlabgob.Register(note)',
    ],
  ];

  it("gets a doubt if it ignores an error of Decode, for a type that MIT's process would have registered", async () => {
    const rows = await rowsIn('raft', ['C/persist-1'], edits, undefined, {}, ['HABIT=ignores an error']);
    expect(doubts(rows)).toEqual([expect.stringContaining('Call Register in an init function')]);
  });

  it.each([
    ['calls', expect.stringContaining('still sending RPCs')],
    ['is silent', undefined],
  ])(
    'that keeps its lock for 20 s has a doubt only if it sends RPCs meanwhile: %s',
    async (habit, doubt: unknown) => {
      const rows = await rowsIn('raft', ['A/initial-election'], edits, undefined, {}, [`HABIT=${habit}`]);
      expect([outcomes(rows), doubts(rows)]).toEqual([['no deadlock'], [doubt]]);
    },
  );
});

describe('a sharded store up to 2024', () => {
  const edits: Edit[] = [
    ...SHARDS_IN_2024,
    switchIn('shardctrler', 'shardctrler'),
    switchIn('shardkv', 'shardkv'),
    [
      'slices.Sort(gids)',
      `slices.Sort(gids)
      if is("deals the shards in turn") && len(gids) > 0 || is("prefers the latest of many groups") && len(gids) > 9 {
        if is("prefers the latest of many groups") { slices.Reverse(gids) }
        for shard := range c.Shards { c.Shards[shard] = gids[shard%len(gids)] }
        return
      }`,
      OLD_CONTROLLER,
    ],
    [
      'c.number++\n\tfor ; ; c.config',
      `c.number++
      if is("makes a new clerk wait 3 s") && c.number == 1 { time.Sleep(3 * time.Second) }
      for ; ; c.config`,
      OLD_GROUP,
    ],
  ];

  it.each([
    ['deals the shards in turn', '2023', 'A/minimal-transfers', 'pass'],
    ['deals the shards in turn', '2024', 'A/minimal-transfers', 'configurations'],
    ['prefers the latest of many groups', '2023', 'A/minimal-transfers', 'configurations'],
    ['is correct', '2024', 'A/minimal-transfers', 'pass'],
    ['is correct', '2024', 'B/static', 'pass'],
    ['makes a new clerk wait 3 s', '2024', 'B/static', 'progress'],
  ])('that %s gets, by the rules of %s, in %s: %s', async (habit, year, test, outcome) => {
    expect(outcomes(await rowsIn('shardkv', [test], edits, year, {}, [`HABIT=${habit}`]))).toEqual([outcome]);
  });
});
