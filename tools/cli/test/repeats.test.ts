import { expect, it } from 'vitest';
import { processIo } from '../src/terminal/io.ts';
import { repeatNotes } from '../src/testing/running/repeats.ts';

const RUN = { test: 'raft/A/one', seed: '1', message: 'Often.', subject: 'a.ts:1', isAdvice: false };

it('names a repeated line once its run is costly, and advice at once, but neither twice', () => {
  const screen = { write: () => true };
  const noteOn = repeatNotes(processIo({ env: {}, stdout: screen, stderr: screen }));
  const advice = { ...RUN, subject: 'b.go:2', isAdvice: true, runCpuMs: 1 };
  expect([500, 3000, 6000].map((runCpuMs) => noteOn({ ...RUN, runCpuMs }))).toEqual([
    [],
    ['raft/A/one, seed 1, is taking a while: Often.'],
    [],
  ]);
  expect([noteOn(advice), noteOn(advice)]).toEqual([['raft/A/one, seed 1: Often.'], []]);
});
