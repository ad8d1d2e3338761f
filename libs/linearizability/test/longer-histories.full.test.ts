import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  casRegister,
  check,
  counter,
  kv,
  queue,
  store,
  versionedKv,
  type Model,
  type Operation,
} from '../src/index.ts';
import {
  counterActions,
  counterOutputs,
  histories,
  kvActions,
  kvOutputs,
  queueActions,
  queueOutputs,
  registerActions,
  registerOutputs,
  storeActions,
  storeOutputs,
  versionedActions,
  versionedOutputs,
  SEED,
} from './histories.ts';

/** This is too long for brute force, so the decision procedures and the two searches check each other. */
const LENGTH = 24;
const RUNS = 500;
/** Without a limit, a hard history could take practically forever. */
const STEPS = 200_000;

/** Returns how many histories were compared. Those that hit the step limit don't count. */
async function compare<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: fc.Arbitrary<Operation<Input, Output>[]>,
): Promise<number> {
  let compared = 0;
  await fc.assert(
    fc.property(history, (operations) => {
      const verdicts = [
        check(model, operations, { limit: { steps: STEPS } }),
        check(model, operations, { fastPaths: false, strategy: 'depth first', limit: { steps: STEPS } }),
        check(model, operations, { fastPaths: false, strategy: 'breadth first', limit: { steps: STEPS } }),
      ].map(({ verdict }) => verdict);
      const known = new Set(verdicts.filter((verdict) => verdict !== 'unknown'));
      expect(known.size).toBeLessThanOrEqual(1);
      if (known.size > 0) compared += 1;
    }),
    { numRuns: RUNS, seed: SEED },
  );
  return compared;
}

describe('longer histories: all strategies give the same verdict', () => {
  const tokens = Array.from({ length: 60 }, (_, n) => `${n.toString(36)};`);
  const numbers = Array.from({ length: 60 }, (_, n) => n);
  test('kv', async () => {
    const history = histories(kv, kvActions(tokens, false), kvOutputs, LENGTH);
    expect(await compare(kv, history)).toBeGreaterThan(RUNS * 0.8);
  });
  test('kv with cas', async () => {
    const history = histories(kv, kvActions(tokens, true), kvOutputs, LENGTH);
    expect(await compare(kv, history)).toBeGreaterThan(RUNS * 0.8);
  });
  test('register with cas', async () => {
    const history = histories(casRegister, registerActions(numbers, true), registerOutputs, LENGTH);
    expect(await compare(casRegister, history)).toBeGreaterThan(RUNS * 0.8);
  });
  test('store', async () => {
    const history = histories(store, storeActions(), storeOutputs, LENGTH);
    expect(await compare(store, history)).toBeGreaterThan(RUNS * 0.8);
  });
  test('versioned kv', async () => {
    const history = histories(versionedKv, versionedActions(), versionedOutputs, LENGTH);
    expect(await compare(versionedKv, history)).toBeGreaterThan(RUNS * 0.8);
  });
  test('queue', async () => {
    const history = histories(queue, queueActions(numbers), queueOutputs, LENGTH);
    expect(await compare(queue, history)).toBeGreaterThan(RUNS * 0.8);
  });
  test('counter', async () => {
    const history = histories(counter, counterActions([2]), counterOutputs, LENGTH);
    expect(await compare(counter, history)).toBeGreaterThan(RUNS * 0.8);
  });
});
