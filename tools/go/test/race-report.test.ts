import { expect, it } from 'vitest';
import { describeRace, type ShownAccess } from '../src/races/report.ts';

function accessAt(...lines: readonly number[]): ShownAccess {
  const stack = lines.map((line) => ({ file: 'raft.go', line }));
  return { kind: 'writes', name: 'Raft.log', stack, locks: [] };
}

it.each([
  ['all of three callers', [1, 2, 3, 4], ':2, :3, :4'],
  ['the nearest and the outermost of more callers', [1, 2, 3, 4, 5, 6], ':2, :3, …, :6'],
])('the report of a race shows %s', (_, lines, callers) => {
  const { message } = describeRace('s0', accessAt(...lines), accessAt(9));
  expect(message).toContain(`raft.go:1 (called from ${callers}) writes it`);
});

it.each([
  ['two locks with one name are copies', 16, 'while holding another copy of s.mu'],
  ['one lock is no copy', 8, 'writes it while holding s.mu (RLock)'],
])('in the report of a race, %s', (_, address, ending) => {
  const holding = (at: number): ShownAccess => ({
    ...accessAt(at),
    locks: [{ address: at, isShared: true, name: 's.mu' }],
  });
  const { message } = describeRace('s0', holding(8), holding(address));
  expect(message.split(', and ')[1]).toContain(ending);
});
