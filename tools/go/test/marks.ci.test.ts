import type { Host } from '@lockstep/api';
import { printsIn, type CodeReporter, type SourcePlace } from '@lockstep/test-harness/trace';
import { beforeEach, describe, expect, it } from 'vitest';
import { Instance } from '../src/run/instance.ts';
import { INPUT } from '../src/run/protocol.ts';
import { built, needGo, planted, rowsIn, type Edit } from './example.ts';

/** Each line of a handler, and what a recorded run should say about it. */
const LINES: readonly (readonly [code: string, ...notes: string[]])[] = [
  ['r.currentTerm = 5', 'currentTerm 0 → 5'],
  ['r.isLeader, r.me = true, r.me', 'isLeader false → true'],
  ['r.log = append(r.log, Entry{1, "a"})', 'len(log) 1 → 2', 'log[1] none → {Term: 1, Command: "a"}'],
  ['alias := &r.log[1]'],
  ['alias.Term++', 'log[1] {Term: 1, Command: "a"} → {Term: 2, Command: "a"}'],
  ['alias.Command = "b"', 'log[1] {Term: 2, Command: "a"} → {Term: 2, Command: "b"}'],
  ['r.log = r.log[:1]', 'len(log) 2 → 1'],
  ['r.large[7] = "seven"', 'large[7] "" → "seven"'],
  ['delete(r.large, 8)', 'large[8] "" → none'],
  ['r.large[0] += "y"', `large[0] "…${'x'.repeat(30)}" → "…${'x'.repeat(29)}y"`],
  ['r.any = []int{r.me}', 'any nil → [0]'],
  ['r.any.([]int)[0] = 4', 'any [0] → [4]'],
  ['r.count.Add(2)', 'count 0 → 2'],
  ['func() { defer r.count.Store(9) }()'],
  ['for ; r.votedFor < 1; r.votedFor++ {}', 'votedFor -1 → 0', 'votedFor 0 → 1'],
  ['if r.me++; r.me < 0 { return }', 'me 0 → 1'],
  ['for peer := range r.peers { if peer == r.me { continue } }'],
  ['for range 3 { if r.isLeader { break } }', 'left'],
  ['if r.me < 0 { r.me = 7}', 'skipped'],
  ['if r.me > 0 { if r.isLeader { r.currentTerm++}}', 'took', 'took', 'currentTerm 5 → 6'],
  ['func() { if !r.isLeader { r.save() } }()', 'skipped'],
  ['for { if r.isLeader { r.month++; break } }', 'took', 'month 0 → 1'],
  ['func() { if !r.isLeader { r.save() } else { return } }()', 'skipped'],
  ['for i := range 2 { if i == 1 { r.month++ } }', 'skipped', 'took', 'month 1 → 2'],
  ['done := make(chan int, 1)'],
  ['done <- 1', 'done <- none → …'],
  ['select { case done <- 2: default: }'],
  ['defer func() { go r.Other(done, 0); <-done; <-done }()'],
  ['if r.me == 1 {', 'left'],
  ['return', 'returned'],
  ['}'],
];

const EDITS: readonly Edit[] = [
  ['"sync"', '"sync"; "sync/atomic"'],
  [
    'type Raft struct {',
    `func (r *Raft) Other(done chan int, _ int) { close(done) }
    func (r *Raft) Try(args *Entry, reply *Entry) {\n${LINES.map(([code]) => code).join('\n')}\n}
    type Raft struct { large map[int]string; month time.Month; any any; count atomic.Int32`,
  ],
  [
    'go r.tick()',
    `r.large = map[int]string{}; for i := range 40 { r.large[i] = "" }; r.large[0] = "${'x'.repeat(70)}"`,
  ],
];

describe('a recorded run of a Go solution', () => {
  beforeEach(needGo);

  it('gives each change, send and return to its own line, and to no other', async () => {
    const [outcome, { files }] = [await built(...EDITS), await planted(EDITS)];
    if (!outcome.ok) throw new Error(String(outcome.message));
    const notes: unknown[] = [];
    const note = ([place]: readonly SourcePlace[], text: string): void =>
      void notes.push([place && files.get(place.file)?.split('\n')[place.line - 1], text]);
    const code: CodeReporter = {
      changed: (stack, name, before = 'none', after = 'none') => note(stack, `${name} ${before} → ${after}`),
      left: (stack, kind = 'left') => note(stack, kind),
      took: (stack) => note(stack, 'took'),
      handler: () => (stack) => note(stack, 'returned'),
    };
    const program = /"program":"(.*?)"/.exec(outcome.bundle.js)?.[1] ?? '';
    const host = { id: 's0', clock: { now: () => 0 } } as Host;
    let shape = '';
    const go: Instance = new Instance(program, host, { code, show: () => undefined }, 1, {
      crashed: (error) => expect.fail(error),
      output(output) {
        if (output.kind === 'serve' && output.method === 'Raft.Try') shape = output.signature.argsShape;
        if (output.kind === 'reply') code.handler()(go.marks?.takeReturn() ?? []);
      },
    });
    go.start(0);
    go.send(INPUT.boot(0, 3, 0, { state: '', snapshot: '' }));
    go.send(INPUT.request(1, 'Raft.Try', { shape, data: '{"Term":0,"Command":null}' }));
    expect(notes).toEqual(LINES.flatMap(([line, ...texts]) => texts.map((text) => [line, text])));
  });

  it('has the lines of fmt and log, even those just before a panic', async () => {
    const edits: Edit[] = [
      ['"sync"', '"sync"; "fmt"; "log"'],
      ['votes := 1', 'votes := 1; fmt.Println("one"); time.Sleep(1e6); log.Print("two"); r.nextIndex[0]++'],
    ];
    const [row] = await rowsIn('raft', ['A/re-election'], edits, undefined, { record: true });
    const prints = printsIn(row?.trace ?? []);
    // Another server may have begun an election in the same millisecond.
    const own = prints.filter(({ node }) => node === prints.at(-1)?.node);
    expect(own.map(({ text }) => text)).toEqual(['[raft] one', 'two']);
  });
});
