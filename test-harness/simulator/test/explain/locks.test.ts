import { expect, it } from 'vitest';
import { lockChainsIn } from '../../src/explain/time/lock-chains.ts';
import type { FailedRun } from '../../src/suite/explainer.ts';
import type { LockHolder, LockWait, NodeLocks } from '../../src/trace/locks.ts';
import type { Line } from '../../src/trace/record.ts';

const END_MS = 10_000;
const BLOCKED = { on: 'send', stack: [] } as const;

const use = (goroutine: number, atMs: number) => ({
  goroutine,
  since: { node: 'n1', atMs, event: 0 },
  stack: [],
});

function holder(goroutine: number, now: LockHolder<Line>['now'] = BLOCKED, atMs = 0): LockHolder<Line> {
  return { ...use(goroutine, atMs), isQueued: false, now };
}

function wait(goroutine: number, atMs: number, ...holders: LockHolder<Line>[]): LockWait<Line> {
  return { ...use(goroutine, atMs), holders };
}

/** Lists each chain as its kind and its waiting goroutines. */
function jams(waits: NodeLocks['waits'], { isUp = true, kind = 'liveness', node = 'n2' } = {}): string[] {
  const violation = { kind, node, property: 'progress' };
  const run = { violation, endMs: END_MS, facts: [], servers: [], locks: [{ node: 'n1', isUp, waits }] };
  return lockChainsIn(run as unknown as FailedRun).map(
    (chain) => `${chain.kind} ${chain.links.map((link) => link.wait.goroutine).join(' ')}`,
  );
}

it('a cycle comes before a leaked lock, and that before an older wait for a blocked holder', () => {
  const waits = [wait(1, 10, holder(2)), wait(3, 20, holder(4, 'returned')), wait(5, 30, holder(5))];
  expect(jams(waits)).toEqual(['cycle 5', 'returned 3', 'blocked 1']);
});

it('a cycle leaves out the goroutines that only queue up behind it', () => {
  expect(jams([wait(1, 10, holder(2)), wait(2, 20, holder(3)), wait(3, 30, holder(2))])).toEqual([
    'cycle 3 2',
  ]);
});

it('a writer is in a cycle if any of the readers waits for it', () => {
  expect(jams([wait(1, 10, holder(2), holder(3)), wait(3, 20, holder(1))])[0]).toBe('cycle 3 1');
});

it('a short wait is no jam', () => {
  expect(jams([wait(1, END_MS - 500, holder(2))])).toEqual([]);
});

it("a lock that was just handed to another goroutine isn't leaked", () => {
  expect(jams([wait(1, 10, holder(2, 'returned', END_MS - 5))])).toEqual([]);
});

it("the locks of a crashed node don't count, and neither do those of a bystander to a safety violation", () => {
  const waits = [wait(1, 10, holder(1))];
  expect(jams(waits, { isUp: false })).toEqual([]);
  expect(jams(waits, { kind: 'safety' })).toEqual([]);
  expect(jams(waits, { kind: 'safety', node: 'n1' })).toEqual(['cycle 1']);
});
