import { describeFailure, LineIndex } from '@lockstep/test-harness/trace';
import { beforeEach, describe, expect, it } from 'vitest';
import { yearNamed } from '../src/years.ts';
import { describeParts } from '../src/labs/shardkv/suite/index.ts';
import { OLD_CONTROLLER, OLD_GROUP, RSM, SHARDS_IN_2024 } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

const [CLERK, GROUP] = ['shardkv1/client.go', 'shardkv1/shardgrp/server.go'];
const CALLER = 'shardkv1/shardgrp/client.go';
const CONTROLLER = 'shardkv1/shardctrler/controller.go';
const UNREGISTERED: Edit = [', shardctrler.Config{}} {', '} {', OLD_GROUP];
const MOVE = 'c.Shards[request.Shard] = request.Gid';

/** A mistake, the outcomes of some tests, and the edits that plant it. */
type Bug = [what: string, expected: Record<string, string>, ...edits: Edit[]];

async function expectOutcomes(expected: Record<string, string>, edits: readonly Edit[]): Promise<void> {
  const rows = await rowsIn('shardkv', Object.keys(expected), edits);
  const hasAdvice = (i: number) => rows[i]?.bounds.some(({ name }) => name.startsWith('advice'));
  expect(outcomes(rows).map((one, i) => (hasAdvice(i) ? 'advice' : one))).toEqual(Object.values(expected));
}

function allPass(year: number): Record<string, string> {
  const tests = describeParts(yearNamed(year)).flatMap((part) => part.tests);
  return Object.fromEntries(tests.map(({ id }) => [id.replace('shardkv/', ''), 'pass']));
}

describe('a sharded store of 2025', () => {
  it('passes if it is correct', () => expectOutcomes(allPass(2025), []));

  it('is told if it erases its snapshot', async () => {
    const erases: Edit = [
      'r.disk.Save(',
      'if len(r.log) > 2 { r.disk.Save(state.Bytes(), nil); return }\nr.disk.Save(',
    ];
    const [row] = await rowsIn('shardkv', ['A/delete'], [erases]);
    expect(row?.verdict).toMatchObject({ message: expect.stringContaining('erased it') });
  });

  it.each<Bug>([
    [
      'has no ChangeConfigTo yet',
      { 'A/one-group': 'pass', 'A/join': 'not implemented' },
      ['if c.write("next"', 'if false && c.write("next"', CONTROLLER],
    ],
    [
      'has no recovery yet',
      {
        'B/recovery': 'configurations',
        'B/crash-at-each-call': 'configurations',
        'C/late-at-each-call': 'configurations',
      },
      ['c.finish(c.read("next"))', '', CONTROLLER],
    ],
    [
      'waits eight seconds before it tries a group again',
      { 'B/group-down': 'progress' },
      ['import (', 'import ("time"', CALLER],
      ['return Reply{Err:', 'time.Sleep(8 * time.Second); return Reply{Err:', CALLER],
    ],
    ['keeps moved shards', { 'A/delete': 'snapshot size' }, ['shard.Entries = nil', '', GROUP]],
    [
      'deletes moved shards, but remembers its replies',
      { 'A/delete': 'pass' },
      ['IsServed bool', 'IsServed bool\nReplies []Entry', GROUP],
      ['args.Num, true, ', 'args.Num, true, nil, ', GROUP],
      ['Entries[key]; ok {', 'Entries[key]; ok {\nshard.Replies = append(shard.Replies, entry)', GROUP],
    ],
    [
      'forgets its attempts at the old owner',
      { 'A/lost-reply': 'linearizability' },
      ['(isRetry || hasRetried)', '!isRetry && hasRetried', CLERK],
    ],
    [
      'installs a shard again',
      { 'B/crash-at-each-call': 'linearizability' },
      ['args.Num > shard.Num', 'args.Num >= shard.Num', GROUP],
    ],
    [
      'obeys a late DeleteShard',
      { 'C/late-at-each-call': 'linearizability' },
      ['args.Num == shard.Num', 'true', GROUP],
    ],
    ...[
      ["its shards' numbers", 'progress', 'shard.Num = 0'],
      [
        'the numbers of deleted shards',
        'linearizability',
        'if !shard.IsServed && shard.Entries == nil { shard.Num = 0 }',
      ],
      [
        'that a shard is frozen',
        'linearizability',
        'shard.IsServed = shard.IsServed || len(shard.Entries) > 0',
      ],
      ['the data of a frozen shard', 'linearizability', 'if !shard.IsServed { shard.Entries = nil }'],
    ].map(([what, outcome = '', code]): Bug => [
      `leaves out of its snapshots ${what}`,
      { 'C/move-worlds': outcome },
      ['panic(err)\n\t}', `panic(err)\n}\nfor i := range s.shards { shard := &s.shards[i]; ${code} }`, GROUP],
    ]),
    [
      'decodes a snapshot into its old state, except at boot',
      { 'C/move-worlds': 'linearizability' },
      ['s.shards = nil', 'if s.rsm == nil { s.shards = nil }', GROUP],
    ],
    [
      'checks the owner of a Put outside the log',
      { 'C/move-worlds': 'linearizability' },
      ['found := shard.get(', 'found := (&Shard{IsServed: true, Entries: shard.Entries}).get(', GROUP],
      [
        '{ s.submit(*args, reply) }\nfunc (s *KVServer) Freeze',
        `{
          if _, leads := s.rsm.Raft().GetState(); leads && !s.shards[shardcfg.Key2Shard(args.Key)].IsServed {
            reply.Err = rpc.ErrWrongGroup
          } else { s.submit(*args, reply) }
        }
        func (s *KVServer) Freeze`,
        GROUP,
      ],
    ],
    [
      'makes no map for a shard that arrives empty',
      { 'A/join': 'pass', 'C/move-worlds': 'no crash' },
      ['if shard.Entries == nil {', 'if shard.Entries == nil && shard.Num == 0 {', GROUP],
    ],
    [
      'retries a move only every 2 s',
      { 'B/group-down': 'progress' },
      ['50 * time.Millisecond', '2 * time.Second', CONTROLLER],
    ],
    [
      "panics in Kill, which only the counterparts of MIT's tests call",
      { 'A/one-group': 'no crash', 'A/lost-reply': 'pass' },
      ['{}\nfunc (s *KVServer) Get', '{ panic("killed") }\nfunc (s *KVServer) Get', GROUP],
    ],
    [
      'takes ErrMaybe for a win',
      { 'C/race': 'pass', 'C/race-lost-replies': 'progress' },
      ['winner := c.read("next")', 'winner := wanted', CONTROLLER],
    ],
  ])('earns only what it does if it %s', (_, expected, ...edits) => expectOutcomes(expected, edits));

  it.each([
    ['2025', true],
    ['2026', false],
  ])(
    'that registers a type after reading its disk can restart by the rules of %s: %s',
    async (year, passes) => {
      const late: Edit[] = [
        ['rpc.PutArgs{}, Freeze', 'Freeze', GROUP],
        ['return []tester', 'labgob.Register(rpc.PutArgs{})\nreturn []tester', GROUP],
        ['s.rsm.Raft()}', 's.rsm.Raft().(tester.IService)}', GROUP],
      ];
      const rows = await rowsIn('shardkv', ['A/one-group', 'A/restart'], late, year);
      expect(outcomes(rows).map((one) => one === 'pass')).toEqual([true, passes]);
    },
  );

  it.each([
    [true, 'pass'],
    [false, 'contract'],
  ])('whose GetClerk returns %s gets, by the rules of 2026: %s', async (isFound, outcome) => {
    const methods = `func (c *Clerk) GetClerk(tester.Tgid) (*Clerk, bool) { return c, ${isFound} }
      func (c *Clerk) Leader() int { return 2 }`;
    const edits: Edit[] = [
      ['func MakeClerk', `${methods}\nfunc MakeClerk`, CLERK],
      ['s.rsm.Raft()}', 's.rsm.Raft().(tester.IService)}', GROUP],
    ];
    expect(outcomes(await rowsIn('shardkv', ['A/one-group'], edits, '2026'))).toEqual([outcome]);
  });

  it("that turns a clerk away is reported with a stuck goroutine, but no group's idle loop", async () => {
    const edits: Edit[] = [
      ['winner := c.read("next")', 'winner := wanted', CONTROLLER],
      ['go r.tick()', 'go r.tick()\nif me == 0 {\ngo func() { make(chan int) <- 1 }()\n}'],
    ];
    const recorded = { record: true, recordLines: true, inspect: true };
    const [row] = await rowsIn('shardkv', ['C/race-lost-replies'], edits, undefined, recorded);
    if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
    const { rows } = describeFailure({ verdict: row.verdict });
    const quoted = rows.map(({ line = 0 }) => new LineIndex(row.lines).textOf(line).trim());
    expect(quoted).toContain('go func() { make(chan int) <- 1 }()');
    expect(quoted).not.toContain('for message := range applyCh {');
  });
});

describe('a sharded store of 2024', () => {
  it("passes if it is correct, even with a global counter for its clerks' ids", () =>
    expectOutcomes(allPass(2024), [
      ...SHARDS_IN_2024,
      ['"math/rand"', '"sync/atomic"', OLD_GROUP],
      ['rand.Int63()}\n}', 'clerks.Add(1)}\n}\nvar clerks atomic.Int64', OLD_GROUP],
    ]));

  it.each([
    ['2016-2017', 'pass'],
    ['2018', 'no crash'],
  ])("whose controller can't lose its last group gets, by the rules of %s: %s", async (year, outcome) => {
    const divides: Edit = ['c.rebalance()', 'c.rebalance(); _ = NShards / len(c.Groups)', OLD_CONTROLLER];
    const rows = await rowsIn('shardkv', ['A/basic'], [...SHARDS_IN_2024, divides], year);
    expect(outcomes(rows)).toEqual([outcome]);
  });

  it('earns part A with only a controller', () =>
    expectOutcomes({ 'A/basic': 'pass', 'B/static': 'not implemented' }, SHARDS_IN_2024.slice(0, -1)));

  it.each<Bug>([
    [
      'shares a map between configurations',
      { 'A/historical': 'configurations' },
      ['c.Groups = maps.Clone(c.Groups)', '', OLD_CONTROLLER],
    ],
    [
      'rebalances in the order of a map',
      { 'A/same-on-all-servers': 'configurations' },
      ['slices.Sort(gids)', '', OLD_CONTROLLER],
    ],
    ['never registers a type', { 'B/static': 'no crash' }, UNREGISTERED],
    [
      'leaves it to the controller to register a type',
      { 'B/static': 'pass' },
      UNREGISTERED,
      ['labgob.Register(Request{})', 'labgob.Register(Request{}); labgob.Register(Config{})', OLD_CONTROLLER],
    ],
    [
      "registers a type in a helper package, on the controller's machines",
      { 'B/static': 'pass' },
      [
        '',
        'package wire\nimport "example/labgob"\ntype Note struct{ N int }\n' +
          'func Prepare() { labgob.Register(Note{}) }',
        'wire/wire.go',
      ],
      ['import (', 'import ("example/wire"', OLD_CONTROLLER],
      ['labgob.Register(', 'wire.Prepare(); labgob.Register(', OLD_CONTROLLER],
      ['import (', 'import ("example/wire"', OLD_GROUP],
      ['s.submit(next)', 's.submit(wire.Note{}); s.submit(next)', OLD_GROUP],
    ],
    ['ignores Move', { 'A/move': 'configurations' }, [MOVE, '', OLD_CONTROLLER]],
    [
      'undoes earlier Moves',
      { 'A/move': 'configurations' },
      [MOVE, `clear(c.Shards[:]); c.rebalance(); ${MOVE}`, OLD_CONTROLLER],
    ],
    [
      'keeps the balance in a Move, by a trade',
      { 'A/move': 'pass' },
      [
        MOVE,
        'for i := NShards - 1; i >= 0; i-- {\n' +
          `if c.Shards[i] == request.Gid { c.Shards[i] = c.Shards[request.Shard]; break }\n}\n${MOVE}`,
        OLD_CONTROLLER,
      ],
    ],
    [
      "looks up a shard's next owner in the latest configuration",
      { 'B/join-leave': 'pass', 'B/interrupted-moves': 'progress' },
      [
        'range backlog.outgoing {',
        'range backlog.outgoing {\nbacklog.config.Groups = controller.Query(-1).Groups',
        OLD_GROUP,
      ],
    ],
    [
      'leaves its table of duplicates behind',
      { 'B/retries': 'exactly once' },
      ['maps.Copy(own.Latest, given.Latest)', '', OLD_GROUP],
    ],
    [
      'reads without the log',
      { 'B/deposed-owner': 'exactly once' },
      [
        '*reply = s.submit(*request)',
        'if _, leads := s.rf.GetState(); leads && request.Method == "Get" { *reply = ' +
          's.DoOp(*request).(Reply) } else { *reply = s.submit(*request) }',
        OLD_GROUP,
      ],
    ],
    [
      'repeats a retried change',
      { 'A/look-ahead': 'pass', 'A/change-worlds': 'configurations' },
      ['request.Number > s.latest[request.Clerk]', 'request.Number > 0', OLD_CONTROLLER],
    ],
    [
      'leaves its table of duplicates out of snapshots',
      { 'B/handover-worlds 2': 'linearizability' },
      [
        'panic(err)\n\t}',
        'panic(err)\n}\nfor _, shard := range s.state.Held { clear(shard.Latest) }',
        OLD_GROUP,
      ],
    ],
    [
      'takes a Put for an Append',
      { 'B/handover-worlds 2': 'linearizability' },
      ['delete(shard.Values, request.Key)', '', OLD_GROUP],
    ],
    [
      'installs a shard again',
      { 'B/handover-worlds 2': 'linearizability' },
      ['!ok && command.Num == config.Num', '(ok || !ok) && command.Num == config.Num', OLD_GROUP],
    ],
    ['replaces its state with a snapshot', { 'B/deposed-owner': 'pass' }],
    [
      'decodes a snapshot into its old maps',
      { 'B/deposed-owner': 'progress' },
      ['s.state = State{}', '', OLD_GROUP],
    ],
    [
      'takes at most one snapshot a second',
      { 'B/snapshots': 'pass' },
      ['waiting sync.Map', 'waiting sync.Map\nlookedAt time.Time', RSM],
      ['maxRaftState > 0 &&', 'maxRaftState > 0 && time.Since(r.lookedAt) > time.Second &&', RSM],
      ['r.raft.Snapshot(', 'r.lookedAt = time.Now(); r.raft.Snapshot(', RSM],
    ],
    [
      'takes no snapshots yet',
      { 'B/snapshots': 'snapshot kept', 'B/challenge-deletion': 'advice' },
      ['maxRaftState > 0', 'false', RSM],
    ],
  ])('earns only what it does if it %s', (_, expected, ...edits) =>
    expectOutcomes(expected, [...SHARDS_IN_2024, ...edits]),
  );
});
