import { LineIndex } from '@lockstep/test-harness/trace';
import { expect, test } from 'vitest';
import { PlaceLimit } from '../src/failures/few-places.ts';
import { processIo } from '../src/terminal/io.ts';

test('a short report names five places, and keeps those that its sentences need', () => {
  const screen = { write: (): boolean => true };
  const texts = [
    'n1 wrote (a.ts:4 ← a.ts:5).',
    'n1 got 1 from a.ts:6.',
    'n2 wrote (a.ts:8 ← a.ts:2).',
    'n1 voted. (a.ts:2)',
    'At a.ts:7, n1 caught it.',
  ];
  const report = {
    name: '',
    summary: 'n1 threw (a.ts:1).',
    rows: texts.map((text) => ({ text })),
    ran: [{ text: 'n1: term 1 → 0 (a.ts:2 ← a.ts:3).' }],
    rule: undefined,
    stack: undefined,
    isComplete: true,
  };
  const { rows, ran } = new PlaceLimit().shorten(
    processIo({ env: {}, stdout: screen, stderr: screen }),
    report,
    new LineIndex(),
  );
  expect(ran).toEqual(report.ran);
  expect(rows.map(({ text }) => text)).toEqual([
    'n1 wrote (a.ts:4).',
    'n1 got 1.',
    'n2 wrote.',
    ...texts.slice(3),
  ]);
});
