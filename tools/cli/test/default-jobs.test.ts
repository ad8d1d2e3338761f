import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { defaultJobs } from '../src/terminal/options.ts';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test.each([
  [8, 15.6, 0, 8],
  [32, 7.7, 0, 8],
  [64, 256, 2, 2],
  [4, 16, 2 ** 34, 4],
  [4, 0.4, 0, 1],
])('%i cores with %f GiB and a container limit of %i GiB run %i jobs', (cores, memory, limit, jobs) => {
  vi.spyOn(os, 'availableParallelism').mockReturnValue(cores);
  vi.spyOn(os, 'totalmem').mockReturnValue(memory * 2 ** 30);
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit * 2 ** 30);
  syncBuiltinESMExports();
  expect([defaultJobs(Infinity), defaultJobs(2 ** 30)]).toEqual([jobs, 1]);
});
