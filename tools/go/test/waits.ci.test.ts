import { describeFailure, LineIndex } from '@lockstep/test-harness/trace';
import { beforeEach, expect, it } from 'vitest';
import { RSM } from './earlier-years.ts';
import { needGo, outcomes, rowsIn, type Edit } from './example.ts';

beforeEach(needGo);

/** Only some seeds pause at the fatal moment, and each change to the program's code decides anew which ones. */
async function firstFailureOf(edits: readonly Edit[]) {
  const recorded = { record: true, recordLines: true, inspect: true };
  for (let seed = 1; seed <= 10; seed++) {
    const [row] = await rowsIn('raft', [`C/unreliable-agree ${seed}`], edits, undefined, recorded);
    if (row?.verdict.status === 'fail') return row;
  }
  return undefined;
}

it('a handler that never returns stalls its clerk, and the report quotes the line that waits', async () => {
  const stuck: Edit[] = [
    ['waiting sync.Map', 'waiting sync.Map\nanswers int', RSM],
    ['return rpc.OK, result', 'if r.answers++; r.answers == 8 {\n<-done\n}\nreturn rpc.OK, result', RSM],
  ];
  const recorded = { record: true, recordLines: true, inspect: true };
  const [row] = await rowsIn('kv', ['B/basic'], stuck, undefined, recorded);
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  expect(row.verdict.stack).toMatch(/\[chan receive\]\n {2}at rsm\.\(\*RSM\)\.Submit/);
  expect(describeFailure({ verdict: row.verdict }).summary).toMatch(/handler of \w+ hasn't returned/);
});

it('a stall lists a wait for a timer, but not the goroutines that an election left behind', async () => {
  const leak = 'if method == "RequestVote" {\ndefer func() { make(chan bool) <- true }()\n}\n';
  const edits: Edit[] = [
    ['if !r.peers[peer].Call(', `${leak}if !r.peers[peer].Call(`],
    ['applyCh <- message', 'if message.CommandIndex == 3 {\n<-time.After(time.Hour)\n}\napplyCh <- message'],
  ];
  const recorded = { record: true, recordLines: true, inspect: true };
  const [row] = await rowsIn('raft', ['B/basic-agree'], edits, undefined, recorded);
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  const texts = describeFailure({ verdict: row.verdict })
    .rows.map(({ text }) => text)
    .join('\n');
  expect(texts).toContain('for a ticker or a timer');
  expect(texts).not.toContain('to send on a channel');
});

it('if Start unlocks before it reads the index, the report names our pause and quotes the second Lock', async () => {
  const edit: Edit = [
    'return r.last(), r.cur',
    'r.mu.Unlock()\nr.mu.Lock() // again\nreturn r.last(), r.cur',
  ];
  const row = await firstFailureOf([edit]);
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  const { rows } = describeFailure({ verdict: row.verdict });
  const pause = rows.find(({ text }) => text.startsWith('Lockstep paused'));
  expect(new LineIndex(row.lines).textOf(pause?.line ?? 0)).toContain('// again');
  expect(rows.map(({ text }) => text).join()).toContain('go test rarely shows this');
});

it('if two goroutines take two locks in opposite orders, the report names our pause between them', async () => {
  const edits: Edit[] = [
    ['type Entry', 'var other sync.Mutex\ntype Entry'],
    [
      'r.mu.Lock()\n\t\tdefer r.mu.Unlock()',
      'other.Lock()\nr.mu.Lock() // second\nother.Unlock()\ndefer r.mu.Unlock()',
    ],
    ['r.log = append(r.log, E', 'other.Lock() // second\nother.Unlock()\nr.log = append(r.log, E'],
  ];
  const row = await firstFailureOf(edits);
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  const { summary, rows } = describeFailure({ verdict: row.verdict });
  expect(summary).toContain('2 goroutines wait for each other');
  const pause = rows.find(({ text }) => text.startsWith('Lockstep paused'));
  expect(new LineIndex(row.lines).textOf(pause?.line ?? 0)).toContain('// second');
});

it("a report lists the waits although an init function can't do without one of the solution's files", async () => {
  const edits: Edit[] = [
    ['"math/rand"', '"math/rand"\n"os"'],
    ['type Entry', 'func init() { if _, err := os.Stat("raft.go"); err != nil { panic(err) } }\ntype Entry'],
    ['applyCh <- message', 'if message.CommandIndex == 3 {\n<-time.After(time.Hour)\n}\napplyCh <- message'],
  ];
  const recorded = { record: true, recordLines: true, inspect: true };
  const [row] = await rowsIn('raft', ['B/basic-agree'], edits, undefined, recorded);
  if (row?.verdict.status !== 'fail') throw new Error("The run didn't fail.");
  const { rows } = describeFailure({ verdict: row.verdict });
  expect(rows.map(({ text }) => text).join()).toContain('for a ticker or a timer');
});

it('a recorded run passes although an init function would panic outside a run', async () => {
  const edit: Edit = ['', 'package mr\nimport "os"\nvar argument = os.Args[1]', 'mr/argument.go'];
  const recorded = { record: true, recordLines: true, inspect: true };
  const rows = await rowsIn('mapreduce', ['A/word-count'], [edit], undefined, recorded);
  expect(outcomes(rows)).toEqual(['pass']);
});
