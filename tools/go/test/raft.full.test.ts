import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { englishOutcome } from '../../../test-harness/runner/test/english-outcome.ts';
import { AS_IN_2020, AS_IN_2024 } from './earlier-years.ts';
import { built, needGo, outcomes, PACKAGE, placeOf, rowsOf, type Edit } from './example.ts';

beforeEach(needGo);

const seeds = (test: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${test} ${i + 1}`);

const START = 'func (r *Raft) Start(command any) (int, int, bool) {\n';
const EMPTY_CALL =
  'r.peers[(r.me+1)%len(r.peers)].Call("Raft.RequestVote", &RequestVoteArgs{Term: -1}, &RequestVoteReply{})';
const VOTE = 'own := r.termAt(r.last())';
const inVote = (code: string): Edit => [VOTE, `${code}\n${VOTE}`];

describe('a correct Raft in Go', () => {
  it('passes, and has the same trace hash when a run is repeated', async () => {
    const rows = await rowsOf(['C/persist-1', 'D/snapshot-install-crash', 'C/persist-1']);
    expect(outcomes(rows)).toEqual(['pass', 'pass', 'pass']);
    expect(rows[2]?.traceHash).toBe(rows[0]?.traceHash);
  });

  it.each<[string, string[], ...Edit[]]>([
    [
      'waits for another goroutine in a busy loop',
      ['B/basic-agree'],
      ['r.committed.Wait()', 'r.mu.Unlock(); r.mu.Lock()'],
    ],
    [
      'waits for the clock in a busy loop',
      ['B/basic-agree'],
      inVote('for from := time.Now(); time.Since(from) < time.Millisecond; {\n}'),
    ],
    [
      'sleeps in Start',
      ['B/concurrent-starts', 'B/rejoin', 'C/persist-1'],
      [START, `${START}time.Sleep(3 * time.Millisecond)\n`],
    ],
    [
      'expects nil from an empty Persister in 2020',
      ['A/initial-election'],
      ...AS_IN_2020,
      inVote('if r.disk.ReadSnapshot() != nil { panic("not nil") }'),
    ],
    [
      'expects no nil from an empty Persister in 2024',
      ['A/initial-election'],
      ...AS_IN_2024,
      inVote('if r.disk.ReadSnapshot() == nil { panic("nil") }'),
    ],
    [
      'saves through a method that it has added to the Persister of 2025',
      ['C/persist-1'],
      [
        '',
        'package tester\nfunc (p *Persister) Keep(a, b []byte) { p.raftstate = a }\n',
        'tester1/persister.go',
      ],
      ['disk.Save(', 'disk.Keep('],
    ],
    [
      'has one of its own methods in persister.go',
      ['A/initial-election'],
      ...AS_IN_2024,
      [
        '',
        'package raft\nimport "sync"\ntype Persister struct{ mu sync.Mutex }\nfunc (r *Raft) note() {}\n',
        'raft1/persister.go',
      ],
      inVote('r.note()'),
    ],
    [
      'has log entries that only gob can encode',
      ['C/persist-1', 'D/snapshot-init'],
      ['type Entry struct {', 'type Entry struct {\nNext *Entry'],
      ['Entry{r.currentTerm, command}', 'Entry{nil, r.currentTerm, command}'],
    ],
    ['makes a call in Start', ['B/basic-agree', 'B/concurrent-starts'], [START, `${START}${EMPTY_CALL}\n`]],
    [
      'persists its role, and goes on leading after a restart',
      ['C/persist-1', 'C/persist-3'],
      ['&r.lastIncludedIndex, &r.log}', '&r.lastIncludedIndex, &r.log, &r.isLeader}'],
      ['encoder.Encode(r.log)', 'encoder.Encode(r.log)\nencoder.Encode(r.isLeader)'],
      [
        '\tgo r.tick()',
        'r.nextIndex, r.matchIndex = slices.Repeat([]int{r.last() + 1}, len(peers)), make([]int, len(peers))\n' +
          'go r.tick()',
      ],
    ],
  ])('passes if it %s', async (_, tests, ...edits) => {
    expect(outcomes(await rowsOf(tests, ...edits))).toEqual(tests.map(() => 'pass'));
  });

  it('gets only advice for a storm of messages, in a test that demands only safety', async () => {
    const storm = `for range 2 { go func() { for { ${EMPTY_CALL} } }() }`;
    const [row] = await rowsOf(['E/first-entry'], ['\tgo r.tick()', `${storm}\ngo r.tick()`]);
    expect(row).toMatchObject({ verdict: { status: 'pass' }, bounds: [{ name: 'advice: bounded work' }] });
  });
});

describe('a planted bug', () => {
  it.each<[string, string, string, Edit]>([
    [
      'forgets its vote',
      'C/persist-vote',
      'election safety',
      ['r.commitIndex, r.lastApplied =', 'r.votedFor = -1; r.commitIndex, r.lastApplied ='],
    ],
    [
      'saves the shortened log before the snapshot',
      'E/snapshot-in-pieces',
      'apply order',
      ['index, data\n', 'index, r.snapshot\nr.save()\nr.snapshot = data\n'],
    ],
    [
      'saves a conflicting entry before it cuts off the later ones',
      'E/log-in-pieces',
      'state machine safety',
      [
        'r.log = append(r.log[:index',
        'if index <= r.last() { r.log[index] = entry; r.save() }\nr.log = append(r.log[:index',
      ],
    ],
    [
      'lets a late snapshot replace a longer log',
      'E/overtaken-snapshot',
      'leader completeness',
      [
        'if index > r.last() || index > r.lastIncludedIndex',
        'if index > r.commitIndex || index > r.lastIncludedIndex',
      ],
    ],
    [
      'forgets its term',
      'C/persist-1',
      'term monotonicity',
      ['r.commitIndex, r.lastApplied =', 'r.currentTerm = 0; r.commitIndex, r.lastApplied ='],
    ],
    [
      'takes half for a majority',
      'E/even-cluster',
      'commitment needs a majority',
      ['sorted[(len(sorted)-1)/2]', 'sorted[len(sorted)/2]'],
    ],
    [
      "doesn't save new entries",
      'C/persist-1',
      'commitment needs a majority',
      ['args.Entries[i:]...)\n\t\t\tr.save()', 'args.Entries[i:]...)'],
    ],
    [
      'saves without the snapshot',
      'D/snapshot-init',
      'apply order',
      ['snapshot: disk.ReadSnapshot()', 'snapshot: nil'],
    ],
    [
      'never compacts its log',
      'D/snapshot-basic',
      'bytes of Raft state on disk',
      ['if index > r.lastIncludedIndex {', 'if r.snapshot = data; false {'],
    ],
  ])('is found if the Raft %s', async (_, test, property, edit) => {
    expect(outcomes(await rowsOf([test], edit))).toEqual([property]);
  });

  it('is found by the pauses before Lock if Start picks an index, unlocks, locks again and appends', async () => {
    const gap = (lock: string): Edit[] => [
      [
        '\tif r.isLeader {\n\t\tr.log =',
        `index := r.last() + 1\nr.mu.Unlock()\n${lock}\nif r.isLeader {\nr.log =`,
      ],
      ['return r.last(), r.currentTerm', 'return index, r.currentTerm'],
    ];
    const tests = seeds('C/unreliable-agree', 4);
    expect(outcomes(await rowsOf(tests, ...gap('r.mu.Lock()')))).toContain('validity');
    // The source pass doesn't recognize this way to lock.
    expect(outcomes(await rowsOf(tests, ...gap('lock := r.mu.Lock; lock()')))).toEqual(
      tests.map(() => 'pass'),
    );
  });
});

describe('a failure in Go', () => {
  it.each<[string, string, string, ...Edit[]]>([
    ['a panic', 'index out of range', '_ = r.log[len(r.peers)]'],
    ['log.Fatal', 'exit status 1: no vote', 'log.Fatal("no vote")', ['"bytes"', '"bytes"; "log"']],
    ['an endless counting loop', 'endless loop', 'for i := 0; i >= 0; i++ {}'],
    [
      'an endless recursion',
      'stack overflow',
      'var again func() int; again = func() int { return 1 + again() }; again()',
    ],
    [
      'too much memory',
      'out of memory',
      'for kept := [][]byte{}; r.me >= 0; { kept = append(kept, make([]byte, 1<<20)) }',
    ],
  ])('has the line of %s', async (_, message, code, ...edits) => {
    const [row] = await rowsOf(['A/initial-election'], inVote(code), ...edits);
    expect(row?.verdict).toMatchObject({
      property: 'no crash',
      message: expect.stringContaining(message),
      stack: expect.stringContaining(await placeOf(code, inVote(code))),
    });
  });

  it('has the line of a busy loop that holds the lock forever', async () => {
    const edit = inVote('for r.me >= 0 {}');
    const [row] = await rowsOf(['A/initial-election'], edit);
    const place = await placeOf('for r.me >= 0', edit);
    expect(row?.verdict).toMatchObject({
      stack: expect.stringContaining(`[busy loop]\n  at raft1.(*Raft).RequestVote ${place}`),
    });
  });

  it('shows both sides of the deadlock if the Raft holds its lock while it applies', async () => {
    const edit: Edit = ['r.mu.Unlock()\n\t\tapplyCh <- message\n\t\tr.mu.Lock()', 'applyCh <- message'];
    const [row] = await rowsOf(['D/snapshot-basic'], edit);
    const stack = row?.verdict.status === 'fail' ? row.verdict.stack : '';
    expect(stack).toContain(
      `[chan send]\n  at raft1.(*Raft).deliver ${await placeOf('applyCh <- message', edit)}`,
    );
    expect(stack).toContain('[sync.Mutex.Lock]\n  at raft1.(*Raft).Snapshot (');
  });

  it('is a deadlock if Start never returns', async () => {
    const [row] = await rowsOf(['B/basic-agree'], [START, `${START}make(chan bool) <- true\n`]);
    expect(row?.verdict).toMatchObject({
      message: 'Start() on s0 has been blocked for 15 s',
      stack: expect.stringContaining('(*Raft).Start'),
    });
  });

  it("is Go's own message for a compile error", async () => {
    expect(englishOutcome(await built(['r.postpone()', 'r.later()']))).toMatchObject({
      message: expect.stringMatching(/^raft1.raft.go:\d+:4: r.later undefined/),
    });
  });
});

describe('the package', () => {
  it('has Go code that is formatted and vetted', () => {
    expect(spawnSync('gofmt', ['-l', PACKAGE], { encoding: 'utf8' }).stdout).toBe('');
    const [cwd, env] = [join(PACKAGE, 'guest'), { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' }];
    const vetted = spawnSync('go', ['vet', './...'], { cwd, env, encoding: 'utf8' });
    expect([vetted.status, vetted.stderr]).toEqual([0, '']);
  });
});
