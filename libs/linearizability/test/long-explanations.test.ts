import { expect, test } from 'vitest';
import { check, explain, kv, queue, type KvInput, type KvOutput, type Operation } from '../src/index.ts';
import type { QueueInput, QueueOutput } from '../src/models/operations.ts';

/** Alternates puts of three values with reads. One read is stale, and some puts of other values never return. */
function repeatedValues(rounds: number, staleAt: number, pendingEvery = Infinity) {
  const history: Operation<KvInput, KvOutput>[] = [];
  const add = (input: KvInput, output?: string, isPending = false) => {
    const call = 2 * history.length;
    history.push({ client: 1, call, ret: isPending ? undefined : call + 1, input, output });
  };
  let stale = -1;
  for (let n = 1; n <= rounds; n++) {
    add({ op: 'put', key: '', value: `v${n % 3}` });
    if (n % pendingEvery === 0) add({ op: 'put', key: '', value: `lost ${n}` }, undefined, true);
    if (n === staleAt) stale = history.length;
    add({ op: 'get', key: '' }, `v${(n === staleAt ? n - 1 : n) % 3}`);
  }
  return { history, stale };
}

test('a stale read is named among repeated values and writes that never returned', () => {
  const { history, stale } = repeatedValues(400, 321, 20);
  expect(explain(kv, history, { isBrief: true })).toMatchObject({
    failing: stale,
    missed: stale - 1,
    isEarliest: true,
    sentence: expect.stringContaining('it missed put("v0")'),
  });
});

test('the search for a minimal contradiction gives up in a long history, and says so', () => {
  const { history, stale } = repeatedValues(5_000, 4_000);
  let checks = 0;
  const decide: typeof kv.decide = (...args) => (checks++, kv.decide?.(...args));
  const explanation = explain({ ...kv, decide }, history);
  expect(explanation?.isMinimal).toBe(false);
  expect(explanation?.core).toContain(stale);
  expect(checks).toBeLessThan(history.length / 10);
});

/** Five clients enqueue at the same time, again and again. Then they dequeue in the same way. */
function backlog(values: number, dequeued: (n: number) => number | undefined) {
  return Array.from({ length: 2 * values }, (_, n): Operation<QueueInput, QueueOutput> => {
    const times = { client: n % 5, call: n, ret: n + 4.5 };
    if (n < values) return { ...times, input: { op: 'enqueue', key: '', value: n }, output: undefined };
    const value = dequeued(n - values);
    const input = { op: 'dequeue', key: '' } as const;
    return value === undefined
      ? { ...times, input, ret: undefined, output: undefined }
      : { ...times, input, output: { value } };
  });
}

test('a value that leaves a long queue twice is named, although other dequeues are under way', () => {
  const history = backlog(200, (n) => (n === 120 ? 10 : n));
  expect(explain(queue, history)).toMatchObject({ failing: 320, isEarliest: true, culprits: [210, 320] });
});

test('each dequeue that never returned explains one missing value, without a search', () => {
  const withTimeouts = backlog(200, (n) => (n % 50 === 7 ? undefined : n));
  expect(check(queue, withTimeouts)).toMatchObject({ verdict: 'linearizable', steps: 0 });
  expect(check(queue, withTimeouts.toSpliced(307, 1))).toMatchObject({ verdict: 'violated', steps: 0 });
});
