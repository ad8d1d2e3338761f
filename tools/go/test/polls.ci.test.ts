import { runJob } from '@lockstep/test-harness/runner';
import { beforeEach, expect, it } from 'vitest';
import { codeFor, needGo, outcomes, placeOf, rowsOf, type Edit } from './example.ts';

beforeEach(needGo);

it('names the lines that spin or poll, but not a sleep of 10 ms, and leaves the run as it is', async () => {
  const loops = [
    'for { r.GetState() }',
    'for { time.Sleep(100*time.Microsecond) }',
    'for { time.Sleep(10*time.Millisecond) }',
  ];
  const started = loops.map((loop, server) => `if me == ${server} { go func() { ${loop} }() }`);
  const edit: Edit = ['go r.tick()', ['go r.tick()', ...started].join('\n')];
  const runs = [{ test: 'raft/A/re-election', seed: '1' }];
  const job = { ...(await codeFor('raft', [], [edit])), runs };
  const named = new Set<string>();
  const { rows } = await runJob(job, () => undefined, {
    onRepeat: ({ phrase, subject }) => named.add(`${phrase?.id} (${subject})`),
  });
  expect([...named].sort()).toEqual([
    `go/polls ${await placeOf('if me == 1', edit)}`,
    `go/spins ${await placeOf('if me == 0', edit)}`,
  ]);
  expect(outcomes(rows)).toEqual(['pass']);
  expect((await runJob(job, () => undefined)).rows[0]?.traceHash).toBe(rows[0]?.traceHash);
});

it('keeps a busy loop at rest, although we pause it before its Lock', async () => {
  // The loop turns about 60,000 times until it's at rest, and then five times in each 5 ms.
  const loop = 'turns := 0; for { r.GetState(); if turns++; turns > 100_000 { panic("awake") } }';
  const edit: Edit = ['go r.tick()', `go r.tick()\ngo func() { ${loop} }()`];
  const rows = await rowsOf(['A/re-election 1', 'A/re-election 2', 'A/re-election 3'], edit);
  expect(outcomes(rows)).toEqual(['pass', 'pass', 'pass']);
});
