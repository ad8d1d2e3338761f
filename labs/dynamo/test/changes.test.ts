import { expect, it } from 'vitest';
import { describeChanges, type Change } from '../src/changes.ts';
import { say } from '../src/words.ts';

function explain(...changes: readonly (readonly [change: number, isUnwritten: boolean])[]): string {
  const calls = changes.map(([change, isUnwritten]): Change => ({
    node: 'n2',
    atMs: 0,
    members: ['n1', 'n2'],
    change,
    isUnwritten,
  }));
  return describeChanges(calls, [say('only one server', {})]).join(' ');
}

it('reports that the newest membership change was not stored, instead of the usual causes', () => {
  const text = explain([9, false], [10, true]);
  expect(text).toContain('n2 returned from setMembers([n1, n2], 10) without writing anything to disk');
  expect(text).not.toContain('This cluster');
});

it("doesn't blame a server for ignoring an older or repeated change", () => {
  expect(explain([10, false], [9, true], [10, true])).toMatch(/^This cluster.* The last membership changes/);
});
