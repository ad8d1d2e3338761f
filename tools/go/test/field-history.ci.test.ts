import { LineIndex } from '@lockstep/test-harness/trace';
import { beforeEach, expect, it } from 'vitest';
import { needGo, rowsIn, type Edit } from './example.ts';

/** The compiler inlines `set`, but not `add`. */
const EDITS: Edit[] = [
  ['type Raft struct {', 'type Raft struct {\n\tmarks []int'],
  [
    'votes := 1',
    `votes := 1
    r.marks = make([]int, 300)
    r.set(1)
    r.set(2)
    r.add(3)
    if r.marks[0]++; votes == 0 { votes = 3 } else if votes == 2 { votes = 4 }
    func() { defer clear(r.marks) }()`,
  ],
  [
    'func Make(',
    `func (r *Raft) set(n int) {
      r.marks[0] = n
    }
    func (r *Raft) add(n int) {
      defer func() {}()
      r.marks[0] += n
    }
\nfunc Make(`,
  ],
];

beforeEach(needGo);

it("a Go field's history has every change of an old element, with its nearest and outermost callers", async () => {
  const historyQuery = { field: 'rf.Marks[0]', limit: 1000 };
  const runs = [{ test: 'raft/A/initial-election', seed: '1', historyQuery }];
  const [row] = await rowsIn('raft', ['A/initial-election'], EDITS, undefined, {
    runs,
    record: true,
    recordLines: true,
  });
  const { entries = [], files = [] } = row?.fieldHistory ?? {};
  const index = new LineIndex({ files, steps: [], events: [] });
  const first = entries.filter(({ node }) => node === entries[0]?.node).slice(1, 6);
  expect(first.map(({ after, stack }) => [after, ...stack.map((id) => index.textOf(id).trim())])).toEqual([
    ['1', 'r.marks[0] = n', 'r.set(1)', 'r.campaign()'],
    ['2', 'r.marks[0] = n', 'r.set(2)', 'r.campaign()'],
    ['5', 'r.marks[0] += n', 'r.add(3)', 'r.campaign()'],
    ['6', expect.stringMatching(/^if r\.marks/), expect.any(String)],
    // No mark follows a deferred call.
    ['0'],
  ]);
});
