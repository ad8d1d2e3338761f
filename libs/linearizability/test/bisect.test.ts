import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bisect } from '../src/explain/bisect.ts';
import { explain, kv, type KvInput, type KvOutput, type Operation } from '../src/index.ts';
import { SEED } from './histories.ts';

test('any guess leads to the same answer, and only numbers between the bounds are tried', async () => {
  const guesses = fc.option(fc.integer({ min: -5, max: 300 }), { nil: undefined });
  await fc.assert(
    fc.property(fc.nat(50), fc.nat(100), fc.nat(100), guesses, (low, below, above, guess) => {
      const answer = low + 1 + below;
      const holds = (n: number) => {
        expect(n > low && n < answer + above).toBe(true);
        return n >= answer;
      };
      expect(bisect(low, answer + above, holds, guess)).toBe(answer);
    }),
    { seed: SEED },
  );
});

test('explaining a stale read takes no more checks in a long history than in a short one', () => {
  const checksFor = (writes: number) => {
    const history: Operation<KvInput, KvOutput>[] = Array.from({ length: writes }, (_, n) => ({
      client: 1,
      call: 2 * n,
      ret: 2 * n + 1,
      input: { op: 'put', key: 'x', value: `${n};` },
      output: undefined,
    }));
    const call = writes + 0.5;
    history.push({ client: 2, call, ret: call + 0.2, input: { op: 'get', key: 'x' }, output: '3;' });
    let checks = 0;
    const decide: typeof kv.decide = (...args) => (checks++, kv.decide?.(...args));
    expect(explain({ ...kv, decide }, history, { isBrief: true })).toMatchObject({
      failing: writes,
      missed: 4,
    });
    return checks;
  };
  expect(checksFor(4_000)).toBeLessThanOrEqual(checksFor(40));
});
