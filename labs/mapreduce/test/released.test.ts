import * as causes from '@lockstep/lab-mapreduce/causes';
import { describeIdle } from '@lockstep/lab-mapreduce/idle-workers';
import { whyUnfinished } from '@lockstep/lab-mapreduce/unfinished';
import { describe, expect, it } from 'vitest';
import { Watch } from '../src/watch.ts';

const PHASE = { total: 2, done: 1, running: 1, backups: 0, attempts: 2 };
const COUNTS = { inputBytes: { total: 2, done: 1 }, counters: {}, skipped: 0, workers: 2 };
const progress = { state: 'running', map: PHASE, reduce: PHASE, ...COUNTS } as const;

/** n1 and then n2 call map for the same line, and neither call returns. */
function mappedTwice(): Watch {
  const watch = new Watch();
  for (const [atMs, node] of ['n1', 'n2'].entries())
    watch.observe({ kind: 'mapping', path: 'in/0', line: 'a' }, { node, atMs });
  watch.observe({ kind: 'progressed', progress }, { node: 'c', atMs: 2 });
  return watch;
}

describe('the import paths of earlier releases', () => {
  it('name the task that ran twice, and a crash that may excuse it', () => {
    expect(causes.whyMappedAgain(mappedTwice(), ['n1'], 1_000).join(' ')).toMatch(
      /n2 ran it again.*n1 crashed/,
    );
    expect(String(causes.whyCountedTwice(new Watch()))).toBe('No record was mapped twice.');
  });

  it("judge the number of values that reduce gets, through a watch's reduceInput", () => {
    const { reduceInput } = new Watch();
    const judged = (count: number) =>
      reduceInput.observe({ kind: 'reduce-input', key: 'cat', count }, { node: 'n1' })?.message;
    reduceInput.expect(new Map([['cat', 3]]));
    expect([judged(3), reduceInput.hasLostValues]).toEqual([undefined, false]);
    expect(judged(2)).toBe('n1 called reduce for "cat" with 2 values, but map emits 3');
    expect(reduceInput.hasLostValues).toBe(true);
  });

  it('explain missing values and counts', () => {
    expect(causes.whyValuesLost(mappedTwice(), 'a').join(' ')).toContain('only 1 of 2 map tasks');
    expect(String(causes.whyCountedLess(new Watch(), { a: ['x'], b: [''] }))).toContain('empty lines of b');
    expect(String(causes.whyTruncated(705_032_704, 5_000_000_000))).toContain('32-bit');
  });

  it('name a call that never returned, and workers that have been idle since a restart', () => {
    const watch = mappedTwice();
    const why = whyUnfinished({ watch, progress, up: ['n1'], nowMs: 9_000, slowestMs: 0 });
    expect(String(why)).toContain('n2 called map for "in/0"');
    expect(describeIdle(watch, ['n1'])).toBe('');
    watch.restarted('n1');
    expect(String(describeIdle(watch, ['n1']))).toContain('1 on n1');
  });
});
