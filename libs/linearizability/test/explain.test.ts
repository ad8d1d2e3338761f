import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  check,
  counter,
  explain,
  findLongestPrefix,
  kv,
  queue,
  versionedKv,
  type KvInput,
  type KvOutput,
  type Model,
  type Operation,
} from '../src/index.ts';
import { relax } from '../src/explain/core.ts';
import { isLinearizable } from './brute-force.ts';
import {
  counterActions,
  counterOutputs,
  histories,
  kvActions,
  kvOutputs,
  queueActions,
  queueOutputs,
  versionedActions,
  versionedOutputs,
  SEED,
} from './histories.ts';

const RUNS = process.env['LOCKSTEP_FULL'] === '1' ? 500 : 50;

/** Verifies the explanations of random histories, and returns how many there were. */
async function explainAll<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: fc.Arbitrary<Operation<Input, Output>[]>,
): Promise<number> {
  let explained = 0;
  await fc.assert(
    fc.property(history, (operations) => {
      const explanation = explain(model, operations, { isBrief: true });
      expect(explanation === undefined).toBe(isLinearizable(model, operations));
      if (explanation === undefined) return;
      explained += 1;
      const { core, failing, isMinimal, isEarliest } = explanation;
      expect({ isMinimal, isEarliest }).toEqual({ isMinimal: true, isEarliest: true });
      const { partition, prefixLength } = explanation;
      expect(findLongestPrefix(model, operations)).toMatchObject({
        partition,
        failing,
        isEarliest,
        prefixLength,
      });
      expect(isLinearizable(model, relax(model, operations, new Set(core)))).toBe(false);
      for (const index of core) {
        const rest = new Set(core.filter((other) => other !== index));
        expect(isLinearizable(model, relax(model, operations, rest))).toBe(true);
      }
      const until = operations[failing]?.ret ?? 0;
      const cut = (isBefore: (ret: number, index: number) => boolean): Operation<Input, Output>[] =>
        operations
          .filter(({ call }) => call <= until)
          .map((operation, index) =>
            operation.ret !== undefined && isBefore(operation.ret, operations.indexOf(operation))
              ? operation
              : { ...operation, ret: undefined, client: index },
          );
      expect(
        isLinearizable(
          model,
          cut((ret, index) => ret < until || (ret === until && index < failing)),
        ),
      ).toBe(true);
      expect(
        isLinearizable(
          model,
          cut((ret, index) => ret < until || (ret === until && index <= failing)),
        ),
      ).toBe(false);
      const missedAt = operations[explanation.missed ?? -1]?.ret;
      if (missedAt === undefined) return;
      const fitsFrom = (call: number): boolean =>
        isLinearizable(
          model,
          cut((ret, index) => ret < until || (ret === until && index <= failing)).map((one) =>
            one === operations[failing] ? { ...one, call } : one,
          ),
        );
      expect([fitsFrom(missedAt), fitsFrom(missedAt + 0.01)]).toEqual([true, false]);
    }),
    { numRuns: RUNS, seed: SEED },
  );
  return explained;
}

describe('an explanation is true', () => {
  const UNIQUE = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j'];
  test('kv, values mostly unique', async () => {
    expect(await explainAll(kv, histories(kv, kvActions(UNIQUE, true), kvOutputs, 6))).toBeGreaterThan(
      RUNS / 10,
    );
  });
  test('kv, values that repeat', async () => {
    expect(await explainAll(kv, histories(kv, kvActions(['a', 'b'], true), kvOutputs, 6))).toBeGreaterThan(
      RUNS / 10,
    );
  });
  test('versioned kv', async () => {
    const history = histories(versionedKv, versionedActions(), versionedOutputs, 6);
    expect(await explainAll(versionedKv, history)).toBeGreaterThan(RUNS / 10);
  });
  test('queue', async () => {
    const history = histories(queue, queueActions([1, 2, 3, 4, 5]), queueOutputs, 6);
    expect(await explainAll(queue, history)).toBeGreaterThan(RUNS / 10);
  });
  test('counter', async () => {
    const history = histories(counter, counterActions([1]), counterOutputs, 6);
    expect(await explainAll(counter, history)).toBeGreaterThan(RUNS / 10);
  });
});

describe('in words', () => {
  const put = (client: number, value: string, call: number, ret: number): Operation<KvInput, KvOutput> => ({
    client,
    call,
    ret,
    input: { op: 'put', key: 'x', value },
  });
  const get = (client: number, output: string, call: number, ret: number): Operation<KvInput, KvOutput> => ({
    client,
    call,
    ret,
    input: { op: 'get', key: 'x' },
    output,
  });

  test('a stale read', () => {
    const history = [
      put(2, 'a', 0, 1),
      put(1, 'b', 2, 3),
      get(4, 'b', 3, 4),
      get(3, 'a', 5, 6),
      get(4, 'b', 7, 8),
    ];
    expect(explain(kv, history)).toMatchObject({
      partition: 'x',
      core: [0, 1, 3],
      failing: 3,
      prefixLength: 3,
      sentence:
        'get(x) = "a" by client 3, but put(x, "b") by client 1 had returned before it started, and ' +
        'put(x, "a") by client 2 had returned before put(x, "b") by client 1 started; ' +
        'no other operation can explain this.',
    });
  });
  test('the time of each operation if there is a clock, followed by the overall range', () => {
    const history = [put(2, 'a', 0, 1), put(1, 'b', 2, 3), get(3, 'a', 5, 5)];
    expect(explain(kv, history, { msAt: (moment) => moment * 100.25 })?.sentence).toBe(
      'get(x) = "a" by client 3 (at 501.3 ms), but put(x, "b") by client 1 (200.5 to 300.8 ms) had returned before ' +
        'it started, and put(x, "a") by client 2 (0.0 to 100.3 ms) had returned before ' +
        'put(x, "b") by client 1 started; ' +
        'no other operation can explain this. This all happened between 0.0 and 501.3 ms.',
    );
  });
  const briefly = (history: Operation<KvInput, KvOutput>[]) => explain(kv, history, { isBrief: true });
  test('a stale read or compare-and-set among many writes of the same value', () => {
    const others = [put(2, 'b', 6, 7), ...[0, 2, 4, 10, 12].map((at) => put(1, 'a', at, at + 1))];
    const input = { op: 'cas', key: 'x', from: 'a', to: 'c' } as const;
    expect(briefly([...others, get(3, 'a', 8, 9)])).toMatchObject({ failing: 6, missed: 0 });
    expect(briefly([...others, { client: 3, call: 8, ret: 9, input, output: true }])?.sentence).toMatch(
      /^cas.* fits only before put\(x, "b"\)/,
    );
  });
  test('a read that is older than an earlier read', () => {
    const history = [put(1, 'a', 0, 1), put(1, 'b', 2, 9), get(2, 'b', 3, 4), get(3, 'a', 5, 6)];
    expect(briefly(history)?.sentence).toContain('saw an older state than get(x) = "b"');
  });
  test('a read from the future, with only a few of the later writes', () => {
    const writes = [2, 4, 6, 8, 10, 12].map((at) => put(1, 'a', at, at + 1));
    expect(briefly([get(3, 'a', 0, 1), ...writes])?.sentence).toMatch(
      /^get.*, and 3 more operations are involved/,
    );
  });
  test('a value that was never written', () => {
    expect(explain(kv, [put(2, 'a', 0, 1), get(3, 'c', 5, 6)])?.sentence).toBe(
      'get(x) = "c" by client 3, but no operation wrote "c", and the initial value is "".',
    );
  });
  test('a value that other writes would have produced if they had started in time', () => {
    const cas = { client: 0, call: 0, input: { op: 'cas', key: 'x', from: 'aa', to: 'b' } } as const;
    const append = { client: 4, call: 3, input: { op: 'append', key: 'x', value: 'a' } } as const;
    expect(explain(kv, [cas, put(2, 'a', 0, 1), get(3, 'b', 1, 2), append])?.sentence).toBe(
      'get(x) = "b" by client 3, but append(x, "a") by client 4 started only after it had returned; ' +
        'no other operation can explain this.',
    );
  });
  test('of several violated keys, the one that breaks first', () => {
    const late = [put(1, 'a', 0, 1), get(1, 'b', 9, 10)];
    const early = { client: 2, call: 2, ret: 3, input: { op: 'get', key: 'y' }, output: 'z' } as const;
    expect(explain(kv, [...late, early])).toMatchObject({ partition: 'y', failing: 2 });
  });
  test('a linearizable history has no explanation', () => {
    expect(check(kv, [put(1, 'a', 0, 1)]).verdict).toBe('linearizable');
    expect(explain(kv, [put(1, 'a', 0, 1)])).toBeUndefined();
  });
  test('where the longest prefix ends, and which operations were running there', () => {
    const history = [
      put(2, 'a', 0, 1),
      put(1, 'b', 2, 3),
      get(4, 'b', 3, 4),
      put(5, 'c', 4, 9),
      get(3, 'a', 5, 6),
      get(4, 'b', 7, 8),
    ];
    expect(findLongestPrefix(kv, history)).toMatchObject({
      partition: 'x',
      failing: 4,
      isEarliest: true,
      prefixLength: 3,
      sentence:
        'the first 3 operations to return are linearizable, but no valid order remains once ' +
        'get(x) = "a" by client 3 returns. ' +
        'The last write that returned before it started was put(x, "b") by client 1. ' +
        'Concurrent writes: put(x, "c") by client 5.',
    });
  });
  test('does not count a prefix of one operation', () => {
    expect(findLongestPrefix(kv, [put(1, 'a', 0, 1), get(2, 'b', 2, 3)])).toMatchObject({
      sentence: expect.stringMatching(/^no valid order remains by the time get/),
    });
  });
  test('reports that it hit the step limit', () => {
    const history = [put(1, 'a', 0, 1), put(2, 'b', 2, 3), get(3, 'a', 4, 5), get(3, 'a', 6, 7)];
    const quickOnTheWhole: typeof kv = {
      ...kv,
      decide: (operations) =>
        operations.every(({ ret }) => ret !== undefined) && operations.length === history.length
          ? { linearizable: false, suspects: [] }
          : undefined,
    };
    const found = findLongestPrefix(quickOnTheWhole, history, { stepsPerQuestion: 1 });
    expect(found).toMatchObject({ failing: 3, isEarliest: false });
    expect(found?.sentence).toMatch(
      /^no valid order remains by the time get\(x\) = "a" by client 3 returns\./,
    );
  });
});
