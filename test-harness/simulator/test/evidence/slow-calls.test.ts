import { expect, it } from 'vitest';
import { Run } from './run.ts';

it('reports a timeout as too short only if all recent replies came too late', () => {
  const run = new Run();
  const call = (delayMs: number): string | undefined =>
    run.call('n1 n2 sync', 0, { delayMs, timeoutMs: 100, reply: 1 }).explain({ kind: 'stall', sinceMs: 0 });
  for (let i = 0; i < 4; i++) expect(call(118) ?? '').not.toContain('time out');
  expect(call(118)).toContain(
    "n1's calls to sync() on n2 time out before their replies arrive. The timeout is 100.0 ms, " +
      'but the last reply took 118.0 ms.',
  );
  expect(call(100)).not.toContain('time out');
});

it("lists the calls about a request's key, and the servers that were never asked", () => {
  const run = new Run().boot('n1').boot('n2').boot('n3').boot('n10').boot('n4');
  run
    .call('n1 n2 read', 'k', { isLost: true })
    .call('n1 n3 write', { k: 1 }, { reply: true })
    .call('n1 n4 read', 'k2');
  expect(run.explain({ kind: 'request', key: 'k', sinceMs: 0 }, 'n1')).toBe(
    'Since the request began, n1 has sent these calls about the key: at 6.0 ms, read() on n2 (never arrived); ' +
      'at 7.0 ms, write() on n3 (answered). It sent none to n4, n10.',
  );
});
