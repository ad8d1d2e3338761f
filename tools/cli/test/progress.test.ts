import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Io } from '../src/terminal/io.ts';
import { Progress, withStatusMessage } from '../src/terminal/progress.ts';
import { quietIo } from './run-cli.ts';

let lines: string[] = [];
const io: Io = { ...quietIo().io, err: (text) => void lines.push(text) };

beforeEach(() => {
  lines = [];
  vi.useFakeTimers();
});
afterEach(() => void vi.useRealTimers());

test('without a terminal, a slow run is named every five seconds until the end', () => {
  const progress = new Progress(io, 'raft');
  progress.planned(3);
  progress.doing('raft/C/figure-8');
  vi.advanceTimersByTime(11_000);
  progress.end();
  vi.advanceTimersByTime(60_000);
  expect(lines).toEqual([
    'raft: 0 of 3 runs, 5 s  raft/C/figure-8',
    'raft: 0 of 3 runs, 10 s  raft/C/figure-8',
  ]);
});

test.each([
  [4000, []],
  [6000, ['compiling (5 s)']],
  [50_000, ['compiling (5 s)']],
])('work that takes %i ms prints %j', async (ms, printed) => {
  const work = withStatusMessage(io, 'compiling', new Promise((resolve) => setTimeout(resolve, ms)));
  await vi.advanceTimersByTimeAsync(60_000);
  await work;
  expect(lines).toEqual(printed);
});
