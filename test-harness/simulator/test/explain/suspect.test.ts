import { expect, test } from 'vitest';
import { suspectAmong } from '../../src/explain/follow/suspect.ts';
import type { CodeNote } from '../../src/trace/change-log.ts';

const STEP = { node: 'n1', atMs: 5 };
const COMMAND = '"put#e2fd1e68ca8bc543"';

test.each([
  ['names its field', 'log.length', '2', "n1's log ends at index 4.", true],
  ['spells out its field', 'state.votedFor', '"n3"', 'n1 voted for both n2 and n3.', true],
  ['quotes its command', 'entries[2]', COMMAND, `n1 applied ${COMMAND}.`, true],
  ['has only the same number', 'lastApplied', '183', 'At index 183, n1 and n3 differ.', false],
  ['has only the same node', 'leader', '"n3"', 'At index 183, n1 and n3 differ.', false],
  ['has its name only within a word', 'log', '2', 'n1 has a backlog.', false],
])('a change is a suspect or not if the sentence %s', (_, name, after, text, isSuspect) => {
  const note: CodeNote = { ...STEP, kind: 'changed', stack: [1], name, after };
  expect(suspectAmong([note], { step: STEP, text })).toBe(isSuspect ? note : undefined);
});

test.each([
  ['votedFor', 'n1', true],
  ['votedFor', 'n2', false],
  ['term', 'n1', false],
  ['votes', 'n1', false],
])('after a double vote, an earlier change of %s on %s is a suspect: %s', (name, node, isSuspect) => {
  const note: CodeNote = { node, atMs: 1, kind: 'changed', stack: [1], name, after: '2' };
  const text = 'n1 voted for both n2 and n3 in term 2.';
  expect(suspectAmong([note], { step: STEP, text })).toBe(isSuspect ? note : undefined);
});
