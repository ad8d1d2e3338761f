import { expect, test } from 'vitest';
import { describeNote } from '../../src/explain/follow/notes.ts';
import { notesBehind } from '../../src/explain/follow/writers.ts';
import type { FailedRun } from '../../src/suite/explainer.ts';
import { LineIndex, type CodeNote, type TraceEvent } from '../../src/trace/index.ts';

const files = [{ path: 'a.ts', text: 'if (isStale) { // old\n' }];

function change(atMs: number, line: number, name: string, after: string, node = 'n1'): CodeNote {
  return { kind: 'changed', node, atMs, stack: [line], name, before: '1', after };
}

function rowsOf(notes: readonly CodeNote[], text: string, wrongMs?: number): string[] {
  const violation = { kind: 'safety', property: 'output', message: text } as const;
  const run: FailedRun = {
    notes,
    violation,
    endMs: 100,
    facts: [],
    timers: [],
    disks: new Map(),
    servers: [],
    settings: {},
  };
  const wrong = wrongMs === undefined ? undefined : { node: 'n1', atMs: wrongMs };
  const index = new LineIndex({ files, steps: [], events: [] });
  return notesBehind(run, { text, wrong, evidence: [] }).map((note) => String(describeNote(note, index)));
}

test('a value that the report names leads to its last writer on that node', () => {
  const notes = [
    change(1, 10, 'currentTerm', '0'),
    change(2, 36, 'currentTerm', '0'),
    change(3, 50, 'votes', '0'),
    change(4, 70, 'currentTerm', '0', 'n2'),
  ];
  expect(rowsOf(notes, 'n1 is in term 0.')[0]).toBe('n1: currentTerm 1 → 0 (a.ts:36).');
});

test('a key that the report quotes leads to the last change of its entry', () => {
  const notes = [change(1, 10, 'data["k1"]', '2'), change(2, 30, 'data["k11"]', '2')];
  expect(rowsOf(notes, 'get("k1") missed a write.')[0]).toBe('n1: data["k1"] 1 → 2 (a.ts:10).');
});

test('a wrong step that changed nothing shows where it left, and nothing later is shown', () => {
  const notes: CodeNote[] = [
    { kind: 'left', node: 'n1', atMs: 5, stack: [1, 20] },
    change(6, 50, 'votes', '2'),
  ];
  expect(rowsOf(notes, 'n1 ignored a reply.', 5)).toEqual(['n1 left at `if (isStale)` (a.ts:1 ← a.ts:20).']);
});

test('repeated work hides no earlier change', () => {
  const notes = [change(1, 10, 'ticks', '2'), change(2, 30, 'epoch', '2'), change(3, 10, 'ticks', '3')];
  expect(rowsOf(notes, 'Nothing happened.')[0]).toBe('n1: epoch 1 → 2 (a.ts:30).');
});

test("a flag that one step sets and clears again isn't shown", () => {
  const notes = [
    change(1, 10, 'isBusy', 'true'),
    change(1, 30, 'isBusy', 'false'),
    change(2, 50, 'isDone', 'true'),
  ];
  expect(rowsOf(notes, 'Nothing happened.')).toEqual(['n1: isDone 1 → true (a.ts:50).']);
});

test("a delivery without lines doesn't get its sender's line", () => {
  const steps = [{ ran: [1], partly: [], actions: [{ kind: 'send', stack: [1] }] }] as const;
  const delivery: TraceEvent = { kind: 'deliver', sequence: 2, parent: 1, atUs: 0, text: '' };
  const index = new LineIndex({ files, steps, events: [[1, 0, 0]] }, [delivery]);
  expect([index.lineOf(1), index.lineOf(2)]).toEqual([1, undefined]);
});
