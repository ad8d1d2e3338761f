import type { Text } from '@lockstep/sentences';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { OTHER_ORDER } from '../src/build/goroutine-order.ts';
import { AS_ON_LINUX } from '../src/build/linux.ts';
import { overlaid, withOverlay, type Patch } from '../src/build/overlay.ts';
import { withShortcuts } from '../src/build/shortcuts.ts';
import { findToolchain } from '../src/build/toolchain.ts';
import { go as language } from '../src/index.ts';
import { needGo, outcomes, planted, rowsOf } from './example.ts';

vi.mock('../src/build/overlay.ts', { spy: true });
// An earlier file in this process may have loaded the builder without the spy.
vi.hoisted(() => vi.resetModules());
afterAll(() => {
  vi.doUnmock('../src/build/overlay.ts');
  vi.resetModules();
});
beforeEach(needGo);

type Workspace = ReadonlyMap<string, string>;

/** Stands in for a version of Go with another scheduler. */
const withScheduler = (workspace: Workspace, patch: Patch): Workspace =>
  overlaid(workspace, findToolchain(), { 'runtime/proc.go': [patch] }, 'run this test');

/** A piece of text from each shortcut. */
const MARKS = [
  'lockstepNow',
  'if true { return }',
  'growMemory(half)',
  'lockstepRunsNext',
  'LockstepRLocked',
  'm *Map) { lockstepReads(m)',
];

function marksIn(workspace: Workspace, go = findToolchain()): string[] {
  const text = [...withShortcuts(workspace, go).values()].join('\n');
  return MARKS.filter((mark) => text.includes(mark));
}

test('the installed Go has the text of every shortcut', () => {
  expect(marksIn(new Map())).toEqual(MARKS);
});

test('the installed Go has the text of every edit that makes it act as on Linux', () => {
  for (const edits of AS_ON_LINUX)
    expect(() => overlaid(new Map(), findToolchain(), edits, 'run this test')).not.toThrow();
});

test('if Go lacks the text of one edit, its whole shortcut is left out, and the others stay', () => {
  expect(marksIn(withScheduler(new Map(), [/otherReady/g, () => 'isReady']))).toEqual(MARKS.slice(1));
});

test('if Go lacks the files, there are no shortcuts', () => {
  expect(marksIn(new Map(), { ...findToolchain(), root: import.meta.dirname })).toEqual([]);
});

test("if the shortcuts don't compile, a solution runs without them", { tags: 'full' }, async () => {
  const clash: Patch = [/$/, () => 'var lockstepWaiter int'];
  vi.mocked(withOverlay).mockImplementation((workspace) => withScheduler(workspace, clash));
  const announce = vi.fn<(sentence: Text) => void>();
  await language.build(await planted([]), { id: 'raft' }, { announce });
  expect(announce).toHaveBeenCalledWith(OTHER_ORDER);
  expect(outcomes(await rowsOf(['A/re-election', 'C/persist-1']))).toEqual(['pass', 'pass']);
  expect(withOverlay).toHaveBeenCalledTimes(2);
});
