import { discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { LineIndex, reportOf, summaryOf } from '@lockstep/test-harness/trace';
import { beforeEach, expect, it } from 'vitest';
import { go } from '../src/index.ts';
import { exampleFiles, sourcesOf } from './example-files.ts';
import { needGo } from './example.ts';

beforeEach(needGo);

it.each([
  ['make(chan int) <- 1', false],
  ['(chan int)(nil) <- 1', true],
  ['<-(chan int)(nil)', true],
])('%s under the lock and a goroutine that needs the lock lead the waits', async (wait, isNil) => {
  const stuck = `go r.tick()\ntime.AfterFunc(100*time.Millisecond, func() {\nif me > 0 {\nr.mu.Lock()\n${wait}\n}\n})`;
  const [lab] = await discoverLabs('raft');
  const built = await go.build(sourcesOf(exampleFiles({ 'go r.tick()': stuck })), { id: 'raft' });
  if (lab === undefined || !built.ok) throw new Error(JSON.stringify(built));
  const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
  const runs = [{ test: 'raft/A/initial-election', seed: '1' }];
  const job = { lab: { ...lab, dialect }, implementation: built.bundle, layers: {}, runs };
  const { rows } = await runJob({ ...job, record: true, recordLines: true, inspect: true }, () => undefined);
  const { verdict, lines, traceHash = '' } = rows[0] ?? {};
  if (verdict?.status !== 'fail') throw new Error("The run didn't fail.");
  expect(summaryOf(verdict)).toBe('stuck on a lock');
  const { waits } = reportOf({ verdict, traceHash });
  const quoted = waits?.rows.map(({ line }) => new LineIndex(lines).textOf(line).trim());
  expect(quoted?.slice(0, 2).sort()).toEqual([wait, 'r.mu.Lock()']);
  expect(waits?.rows.some(({ sentence }) => String(sentence).includes('is nil'))).toBe(isNil);
});
