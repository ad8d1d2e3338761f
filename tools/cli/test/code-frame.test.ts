import type { Failure } from '@lockstep/test-harness/trace';
import { expect, test } from 'vitest';
import { showCodeFrame } from '../src/failures/code-frame.ts';
import { quietIo } from './run-cli.ts';

/** The frame for a violation that a device detected in the call on line 2. With `blame`, that call is at fault. */
function frameOf(property: string, blame?: 1): string[] {
  const phrase = { id: property, values: blame === undefined ? {} : { blame } };
  const failure: Partial<Failure> = {
    verdict: { status: 'fail', kind: 'safety', property, phrase, message: '', node: 'n1', atMs: 2 },
    source: { kind: 'reference' },
    layers: {},
    suites: [],
    trace: {
      nodes: ['n1'],
      total: 2,
      events: [
        { sequence: 1, atUs: 1_000, kind: 'device', node: 'n1', text: 'network.send' },
        { sequence: 2, atUs: 2_000, kind: 'violation', node: 'n1', parent: 1, text: '' },
      ],
    },
    lines: {
      files: [{ path: 'a.ts', text: '  if (isOutput)\n    send();\n\n  answer();' }],
      steps: [{ ran: [1, 2], partly: [], actions: [{ kind: 'report', stack: [2, 4] }] }],
      events: [[1, 0, 0]],
    },
  };
  const { io, said } = quietIo(80);
  showCodeFrame({ ...io, ascii: true }, failure as Failure);
  return said;
}

test('a call that breaks a rule is quoted with its surroundings and its caller', () => {
  expect(frameOf('output rule', 1)).toEqual([
    '',
    '  At 1.0 ms, n1 ran this line: a.ts:2',
    '       1 | if (isOutput)',
    '  >    2 |   send();',
    '    called from a.ts:4  answer();',
  ]);
});

test("a call that only reveals earlier damage isn't quoted", () => {
  expect(frameOf('durability')).toEqual([]);
});

/** The quoted callers in the frame for an error with this stack. */
function callersOf(stack: string, kind: 'crash' | 'hang' = 'crash'): string[] {
  const text = 'function must(holds) {\n  if (!holds) throw new Error();\n}\nmust(term > 0);\nreceive();';
  const failure: Partial<Failure> = {
    verdict: { status: 'fail', kind, property: 'crash', message: '', atMs: 2, stack },
    source: { kind: 'reference' },
    layers: {},
    suites: [],
    lines: { files: [{ path: 'a.ts', text }], steps: [], events: [] },
  };
  const { io, said } = quietIo(80);
  showCodeFrame(io, failure as Failure);
  expect(said[1]).toMatch(/here: a\.ts:2$/);
  return said.filter((line) => line.includes('called from'));
}

test('an error in a helper is quoted with the line that called the helper', () => {
  expect(callersOf('at must (a.ts:2:15)\nat receive (a.ts:4:1)\nat a.ts:5:1')).toEqual([
    '    called from a.ts:4  must(term > 0);',
  ]);
});

test.each([
  [
    "is another goroutine's",
    'one reads m\nat must (a.ts:2)\nmeanwhile, another writes it on line a.ts:4',
    'crash',
  ],
  ['is the same line', 'at must (a.ts:2:15)\nat a.ts:2:3', 'crash'],
  ["isn't in the student's code", 'at must (a.ts:2:15)\nat apply (raft.ts:4:1)', 'crash'],
  ['may belong to another goroutine', 'at must (a.ts:2)\n1 × [select]\nat tick (a.ts:4)', 'hang'],
] as const)('a second frame that %s is not quoted', (_, stack, kind) => {
  expect(callersOf(stack, kind)).toEqual([]);
});
