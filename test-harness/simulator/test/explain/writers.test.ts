import type { Phrase } from '@lockstep/sentences';
import { expect, test } from 'vitest';
import { outcomeOf } from '../../src/explain/calls.ts';
import { explain } from '../../src/explain/explain.ts';
import { describeNote } from '../../src/explain/follow/notes.ts';
import { notesBehind } from '../../src/explain/follow/writers.ts';
import { say } from '../../src/explain/follow/words.ts';
import { swallowedErrors } from '../../src/explain/swallowed.ts';
import { longestWaits } from '../../src/explain/time/open-waits.ts';
import type { FailedRun } from '../../src/suite/explainer.ts';
import { lineBeside, LineIndex, type CodeNote, type TraceEvent } from '../../src/trace/index.ts';
import type { Fact, Sent, Wait } from '../../src/trace/record.ts';

const files = [{ path: 'a.ts', text: 'if (isStale) { // old\n' }];

function change(atMs: number, line: number, name: string, after: string, node = 'n1'): CodeNote {
  return { kind: 'changed', node, atMs, stack: [line], name, before: '1', after };
}

function runOf(parts: Partial<FailedRun>, values: Phrase['values'] = {}): FailedRun {
  const violation = {
    kind: 'key' in values ? 'safety' : 'liveness',
    property: 'output',
    message: '',
    phrase: { id: 'x', values },
  } as const;
  return {
    violation,
    endMs: 100,
    facts: [],
    timers: [],
    disks: new Map(),
    servers: [],
    settings: {},
    ...parts,
  };
}

function rowsOf(notes: readonly CodeNote[], values: Phrase['values'], wrongMs?: number, at?: Fact): string[] {
  const wrong = wrongMs === undefined ? undefined : { node: 'n1', atMs: wrongMs };
  const index = new LineIndex({ files, steps: [], events: [] });
  const evidence = [{ at, sentence: say('restarted', { node: 'n1' }) }];
  const run = runOf({ notes, facts: [{ kind: 'crash', node: 'n1', atMs: 50, event: 9 }] }, values);
  return notesBehind(run, { summary: { id: 'y', values }, wrong, evidence }).map((note) =>
    String(describeNote(note, index)),
  );
}

const [A, B] = ['<2f5a90e1f00c144e>', '<b2c431a9648c9d72>'];

test.each([
  ['adds', B + A],
  ['repeats', A + A],
  ['drops', ''],
])('the last change that %s a named token comes first', (_, text) => {
  const notes = [
    change(1, 10, 'text', `"${A}"`),
    { ...change(2, 10, 'text', `"${text}"`), before: `"${A}"` },
    { ...change(3, 30, 'cut', '[4 items]'), before: `["${A}"]` },
  ];
  expect(rowsOf(notes, { expected: A + B })[0]).toBe(`n1: text "${A}" → "${text}" (a.ts:10).`);
});

test('a wrong step shows the change that the finding names, and its condition', () => {
  const notes: CodeNote[] = [
    change(5, 3, 'votedFor', '"n3"'),
    { kind: 'skipped', node: 'n1', atMs: 5, stack: [1] },
    change(5, 5, 'deadline', '900'),
  ];
  expect(rowsOf(notes, { to: 'n3' }, 5)).toEqual([
    'n1: votedFor 1 → "n3" (a.ts:3).',
    'n1 skipped `if (isStale)` (a.ts:1).',
  ]);
});

test("a write after the wrong reply isn't the value's writer", () => {
  const notes = [change(1, 10, 'data["k"]', '2'), change(9, 30, 'data["k"]', '3')];
  const reply = { kind: 'replied', node: 'n1', atMs: 5, received: { atMs: 5 } } as Fact;
  expect(rowsOf(notes, { key: 'k' }, undefined, reply)).toEqual(['n1: data["k"] 1 → 2 (a.ts:10).']);
});

test('a restart in the evidence shows what the node restored', () => {
  const notes = [change(6, 10, 'term', '3'), change(60, 30, 'ticks', '2')];
  expect(rowsOf(notes, {}, undefined, { kind: 'boot', node: 'n1', atMs: 5, event: 1 })[0]).toContain('term');
});

test('a long value is shown from the part that changed', () => {
  const entry = '{term: 0, command: "a rather long command"}';
  const note = { ...change(1, 10, 'log', `[${entry}, {term: 1, command: 7}]`), before: `[${entry}]` };
  expect(rowsOf([note], {})).toEqual(['n1: log = … {term: 1, command: 7}] (a.ts:10).']);
});

test('a value that the report names leads to its last writer on that node', () => {
  const notes = [
    change(1, 10, 'currentTerm', '0'),
    change(2, 36, 'currentTerm', '0'),
    change(3, 50, 'votes', '0'),
    change(4, 70, 'currentTerm', '0', 'n2'),
  ];
  expect(rowsOf(notes, { node: 'n1', term: 0 })[0]).toBe('n1: currentTerm 1 → 0 (a.ts:36).');
});

test('a key that the report quotes leads to the last change of its entry', () => {
  const notes = [change(1, 10, 'data["k1"]', '2'), change(2, 30, 'data["k11"]', '2')];
  expect(rowsOf(notes, { key: 'k1' })[0]).toBe('n1: data["k1"] 1 → 2 (a.ts:10).');
});

test('a wrong step that changed nothing shows where it left, and nothing later is shown', () => {
  const notes: CodeNote[] = [
    { kind: 'left', node: 'n1', atMs: 5, stack: [1, 20] },
    change(6, 50, 'votes', '2'),
  ];
  expect(rowsOf(notes, {}, 5)).toEqual(['n1 left at `if (isStale)` (a.ts:1 ← a.ts:20).']);
});

test('repeated work hides no earlier change', () => {
  const notes = [change(1, 10, 'ticks', '2'), change(2, 30, 'epoch', '2'), change(3, 10, 'ticks', '3')];
  expect(rowsOf(notes, {})[0]).toBe('n1: epoch 1 → 2 (a.ts:30).');
});

test("a flag that one step sets and clears again isn't shown", () => {
  const notes = [
    change(1, 10, 'isBusy', 'true'),
    change(1, 30, 'isBusy', 'false'),
    change(2, 50, 'isDone', 'true'),
  ];
  expect(rowsOf(notes, {})).toEqual(['n1: isDone 1 → true (a.ts:50).']);
});

test("a delivery without lines doesn't get its sender's line", () => {
  const steps = [{ ran: [1], partly: [], actions: [{ kind: 'send', stack: [1] }] }] as const;
  const delivery: TraceEvent = { kind: 'deliver', sequence: 2, parent: 1, atUs: 0, text: '' };
  const index = new LineIndex({ files, steps, events: [[1, 0, 0]] }, [delivery]);
  expect([index.lineOf(1), index.lineOf(2)]).toEqual([1, undefined]);
});

test("an event doesn't get the line of a request that its step went on to send", () => {
  const steps = [{ ran: [1, 2], partly: [], actions: [{ kind: 'send', stack: [2] }] }] as const;
  const index = new LineIndex({
    files,
    steps,
    events: [
      [1, 0, -1],
      [2, 0, 0],
    ],
  });
  expect([lineBeside(index, 1), lineBeside(index, 2)]).toEqual([undefined, 2]);
});

test("a write in a handler gets its own line, and not the reply's", () => {
  const at = { kind: 'wrote', node: 'n1', atMs: 1, event: 1, lines: [{ id: 42, name: 'a.ts:42' }] };
  const steps = [{ ran: [], partly: [], actions: [{ kind: 'reply', stack: [280] }] }];
  const run = runOf({});
  const result = {
    verdict: { ...run.violation, status: 'fail' },
    lines: { files, steps, events: [[1, 0, 0]] },
  };
  const evidence = [{ at, sentence: say('wrote', { node: 'n1', what: ['x'] }) }];
  const { verdict } = explain(result as never, run, {
    layers: [],
    explainers: [() => [{ evidence }]],
  } as never);
  expect(JSON.stringify(verdict)).toContain('n1 wrote x (a.ts:42)');
});

test("a handler's error keeps its middle", () => {
  const value = 'the handler of raft.appendEntries threw TypeError: Cannot read properties of undefined';
  expect(String(outcomeOf({ reply: { error: 'remote', value } } as Sent))).toContain(value);
});

test("beside a known mistake, a timer isn't listed if its node went on sending", () => {
  const lines = [{ id: 1, name: 'a.ts:1' }];
  const waits: Wait[] = [{ kind: 'timer', node: 'n1', atMs: 0, ms: 700, event: 1, cause: 0, lines }];
  const rowsWith = (atMs: number): unknown =>
    longestWaits(runOf({ waits, facts: [{ kind: 'sent', node: 'n1', atMs } as Sent] }), [], true)[0]
      ?.evidence;
  expect(rowsWith(0)).toHaveLength(1);
  expect(rowsWith(90)).toEqual([]);
});

test('each place with a caught error gets one row, and none opens the report', () => {
  const caught = [3, 8, 3].map((line, atMs) => ({
    node: 'n1',
    atMs,
    event: 1,
    line,
    error: 'TypeError',
    stack: () => '',
  }));
  const run = runOf({ caught, lines: { files, steps: [], events: [] } });
  const findings = swallowedErrors(run);
  const row = { evidence: [{ sentence: { id: 'explain/caught' } }] };
  expect(findings).toMatchObject([row, row]);
  expect(findings.flatMap(Object.keys)).toEqual(['evidence', 'evidence']);
});

test("a decision leads to its own node's lines, up to that step", () => {
  const exit: CodeNote = { kind: 'left', node: 'c', atMs: 5, stack: [20] };
  const notes = [change(4, 40, 'words', '2'), exit, change(6, 60, 'done', '2', 'c')];
  const story = { summary: undefined, wrong: undefined, decision: exit, evidence: [] };
  expect(notesBehind(runOf({ notes }), story)).toEqual([{ ...exit, order: 1 }]);
});

test('a stall shows the last condition in the step that handled a reply', () => {
  const notes = [20, 40, 60].map((line): CodeNote => ({
    kind: 'skipped',
    node: 'n1',
    atMs: 7,
    stack: [line],
  }));
  const call = { node: 'n1', atMs: 5, returned: { node: 'n1', atMs: 7, reply: { node: 'n2', atMs: 6 } } };
  const later = [100, 120, 140, 160].map((line) => change(9, line, `x${line}`, '2'));
  expect(rowsOf([...notes, ...later], {}, undefined, call as Sent)[0]).toContain('a.ts:60');
});

test('a command that a sentence quotes without its token leads to its writer', () => {
  const notes = [change(1, 10, 'log[1]', '"lost#2f5a90e1"'), change(2, 30, 'log[2]', '"kept#b2c431a9"')];
  expect(rowsOf(notes, { command: '"lost"', before: '"kept"' })[0]).toContain('log[1]');
});
