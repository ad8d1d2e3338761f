import type { HistoryEntry } from '@lockstep/test-harness/trace';
import { expect, test } from 'vitest';
import { withCountersJoined, withoutTransientFlags } from '../src/failures/counters.ts';

function change(name: string, before: string, after: string, more: Partial<HistoryEntry> = {}): HistoryEntry {
  return { kind: 'change', atUs: 1, node: 'n1', name, before, after, stack: [7], ...more };
}

test("a loop's changes of a counter become one", () => {
  const entries = [
    change('i', '0', '1'),
    change('x', 'a', 'b'),
    change('i', '1', '2'),
    change('i', '2', '3'),
  ];
  expect(withCountersJoined(entries)).toEqual([change('i', '0', '3'), change('x', 'a', 'b')]);
});

test.each([
  ['in another step', change('i', '1', '2', { atUs: 2 })],
  ['on another line', change('i', '1', '2', { stack: [8] })],
  ['after another line has reset the counter', change('i', '0', '1')],
  ['to something other than a number', change('i', '1', 'NaN')],
])('a change %s keeps its row', (_, second) => {
  expect(withCountersJoined([change('i', '0', '1'), second])).toHaveLength(2);
});

test('a flag is left out if the same step clears it again, but not if a later step does', () => {
  const [set, clear] = [change('busy', 'false', 'true'), change('busy', 'true', 'false')];
  expect(withoutTransientFlags([set, change('i', '0', '1'), clear])).toEqual([change('i', '0', '1')]);
  expect(withoutTransientFlags([set, { ...clear, atUs: 2 }])).toHaveLength(2);
  expect(withoutTransientFlags([set, clear, set])).toHaveLength(3);
});
