import type { JobProgress } from '@lockstep/api';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { parseBytes } from '../src/terminal/options.ts';
import { MrProgress } from '../src/commands/mr/progress.ts';
import { quietIo } from './run-cli.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => vi.useRealTimers());

const NONE = { total: 4, done: 0, running: 0, attempts: 0, backups: 0 };

function progressWith(workers: number): JobProgress {
  return {
    state: 'running',
    map: NONE,
    reduce: NONE,
    inputBytes: { total: 100, done: 0 },
    workers,
    skipped: 0,
    counters: {},
  };
}

test("a job whose workers don't respond prints the likely reason once", () => {
  const lines: string[] = [];
  const progress = new MrProgress({ ...quietIo().io, err: (text) => void lines.push(text) });
  const after = (ms: number, workers: number): string[] => {
    vi.advanceTimersByTime(ms);
    progress.show(progressWith(workers));
    return lines.filter((line) => line.includes('infinite loop'));
  };
  after(0, 0);
  after(9_000, 1);
  after(1_000, 0);
  expect(after(9_000, 0)).toEqual([]);
  expect(after(1_000, 0)).toHaveLength(1);
  expect(after(20_000, 0)).toHaveLength(1);
});

test.each([
  ['200KB', 200_000],
  ['200kb', 200_000],
  ['1.5 MB', 1_500_000],
  ['16MiB', 16_777_216],
  ['4096', 4_096],
])('%s is a size', (typed, bytes) => {
  expect(parseBytes(typed)).toBe(bytes);
});
