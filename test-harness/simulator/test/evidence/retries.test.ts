import { expect, it } from 'vitest';
import type { Exchange } from '../../src/evidence/call-history.ts';
import { describeEarlyRetries } from '../../src/evidence/retries.ts';

function callsWith(latencyMs: number): Exchange[] {
  const call = { from: 'c1', to: 'n1', scope: '', method: 'put', request: '1', arrivalsMs: [] };
  return [0, 100, 200, 300].map((sentMs) => ({ ...call, sentMs, returnedMs: sentMs + latencyMs }));
}

it('reports a request that is always resent before its reply arrives', () => {
  expect(String(describeEarlyRetries(callsWith(250)))).toBe(
    'c1 resent the same put request to n1 3 times, about every 100.0 ms, ' +
      'although a reply took about 250.0 ms to arrive.',
  );
});

it('does not report a request that is resent after its reply', () => {
  expect(describeEarlyRetries(callsWith(50))).toBeUndefined();
});
