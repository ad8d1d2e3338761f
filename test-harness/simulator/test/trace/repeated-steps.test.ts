import { expect, test } from 'vitest';
import { Phrases } from '../../src/trace/phrases.ts';
import { foldSteps, type PlacedRow } from '../../src/trace/repeated-steps.ts';

/** Each step has a millisecond of its own. */
function folded(steps: readonly (readonly string[])[], row: Partial<PlacedRow> = {}): string[] {
  const rows = steps.flatMap((texts, ms) =>
    texts.map((text): PlacedRow => {
      return { kind: 'change', atUs: ms * 1000, sequence: ms, node: 'n1', place: 'a.ts:1', text, ...row };
    }),
  );
  return foldSteps(rows, new Phrases()).map(({ text }) => text);
}

const FIVE = [1, 2, 3, 4, 5];

test('steps that differ only in their numbers keep the first and the last, even if others lie between', () => {
  const steps = FIVE.flatMap((i) => [[`beat n2 ${i}`], [`beat n3 ${i}.5`]]);
  expect(folded(steps)).toEqual([
    'beat n2 1',
    '3 more like this, until 6.00 ms',
    'beat n3 1.5',
    '3 more like this, until 7.00 ms',
    'beat n2 5',
    'beat n3 5.5',
  ]);
});

test('a heartbeat that changes something else stays whole', () => {
  const steps = FIVE.map((i) => (i === 3 ? ['beat 3', 'role changes'] : [`beat ${i}`]));
  expect(folded(steps)).toEqual([
    'beat 1',
    '2 more like this, until 3.00 ms',
    'beat 3',
    'role changes',
    'beat 5',
  ]);
});

test.each([
  ['three similar steps', [1, 2, 3].map((i) => [`beat ${i}`]), {}],
  ['steps with different commands', FIVE.map((i) => [`stores "x#${i}"`]), {}],
  ['prints', FIVE.map((i) => [`round ${i}`]), { kind: 'log' }],
] as const)('%s are all listed', (_, steps, row) => {
  expect(folded(steps, row)).toEqual(steps.flat());
});

test("a lower layer's messages are alike whatever they carry", () => {
  const steps = FIVE.map((i) => [`raft.appendEntries {command: "x#${i}"}`]);
  expect(folded(steps, { kind: 'message', from: 'n2', place: undefined })).toHaveLength(3);
});
