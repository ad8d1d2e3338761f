import { describe, expect, it } from 'vitest';
import { go } from '../src/index.ts';
import { sourcesOf } from './example-files.ts';
import { describeChanges, digestsOf } from '../src/source/course-files.ts';

const save = (body: string): string => `package raft\nfunc (p *Persister) Save(data any) {\n${body}\n}\n`;
const wait = (body: string): string =>
  `package raft\nimport "testing"\nfunc (c *config) wait() {\n${body}\n}\n`;
const [SAVES, WAITS] = [
  'for i := range data {\np.data[i] = !p.old\n}',
  'if c.age() > 60 {\nc.t.Fatalf("late")\n}',
];
const KNOWN = {
  'persister.Save': digestsOf('persister', save(SAVES)).get('Save') ?? '',
  'tester.wait': digestsOf('tester', wait(WAITS)).get('wait') ?? '',
};
const changesIn = (path: string, text: string): string[] =>
  describeChanges(new Map([[path, text]]), KNOWN).map(String);

describe('a file of the course', () => {
  it.each([
    ['a comment', `// Stores it.\n${SAVES}`],
    ['a print', `DPrintf("saving %v",\n len(data))\n${SAVES}`],
    ['a block that only prints', `if verbose {\nfor _, b := range data {\nlog.Println(b)\n}\n}\n${SAVES}`],
    ['another style', 'for i, _ := range data {\n\n  p.data[i] = p.old == false\n}'],
  ])("isn't changed by %s", (_, body) => {
    expect(changesIn('src/raft/persister.go', save(body))).toEqual([]);
  });

  it.each([
    ['tester1/persister.go', save(`if data != nil {\n${SAVES}\n}`), 'Save'],
    ['persister.go', save(''), 'Save'],
    ['raft/config.go', wait(WAITS.replace('60', '90')), 'wait'],
    ['raft1/test.go', wait(WAITS.replace('c.t.Fatalf', 'log.Printf')), 'wait'],
  ])('is reported if %s behaves differently', (path, text, name) => {
    expect(changesIn(path, text)).toEqual([
      expect.stringContaining(`"${path}" differs from MIT's in ${name}.`),
    ]);
  });

  it("isn't reported in MapReduce, which doesn't use it", () => {
    const sources = sourcesOf({ 'raft/persister.go': save('') });
    const labs = [{ id: 'mapreduce' }, { id: 'raft' }, undefined];
    expect(labs.map((lab) => go.warnings(sources, lab).length)).toEqual([0, 1, 1]);
  });

  it("may have a tester's message reworded, or a race fixed", () => {
    const fixed = 'c.mu.Lock()\nage := c.age()\nc.mu.Unlock()\nif age > 60 {\nc.t.Fatalf("late: %v", age)\n}';
    expect(changesIn('raft/config.go', wait(fixed))).toEqual([]);
  });
});

it("a student's own files are the lab's package and what it imports, without the course's", () => {
  const files = sourcesOf({
    'raft/raft.go':
      'package raft\nimport ("c/labrpc"; "c/timer"; "example.org/zap")\nfunc Make(a, b, c, d T) R {}',
    'raft/raft_test.go': 'package raft',
    'raft/config.go': wait(''),
    'timer/timer.go': 'package timer',
    'labrpc/labrpc.go': 'package labrpc',
    'vendor/example.org/zap/zap.go': 'package zap',
    'kvraft/server.go': 'package kvraft\nimport "c/raft"\nfunc StartKVServer() {}',
  });
  expect([...go.ownFiles({ id: 'raft' }, files).keys()]).toEqual(['raft/raft.go', 'timer/timer.go']);
  expect([...go.ownFiles({ id: 'kv' }, files).keys()]).toEqual(['kvraft/server.go']);
});
