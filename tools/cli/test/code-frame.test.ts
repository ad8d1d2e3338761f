import type { Failure } from '@lockstep/test-harness/trace';
import { expect, test } from 'vitest';
import { showCodeFrame } from '../src/failures/code-frame.ts';
import { quietIo } from './run-cli.ts';

/** The frame for a violation that a device detected in the call on line 2. */
function frameOf(property: string): string[] {
  const failure: Partial<Failure> = {
    verdict: { status: 'fail', kind: 'safety', property, message: '', node: 'n1', atMs: 2 },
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
  expect(frameOf('output rule')).toEqual([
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
