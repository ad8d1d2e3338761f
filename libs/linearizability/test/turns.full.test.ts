import { expect, test } from 'vitest';
import { check, counter, explain, kv, type KvInput, type KvOutput, type Operation } from '../src/index.ts';
import { easyAt, endless, odd } from './endless.ts';

/** A seeded generator (mulberry32) for numbers in [0, 1). */
function numbersFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/**
 * A history of clients that alternate appends and reads. Each restarts its numbering after a crash, so values repeat
 * and no decision procedure applies. Late reads miss a completed append.
 */
function manyClients(keys: number, clients: number, length: number): Operation<KvInput, KvOutput>[] {
  const draw = numbersFrom(2);
  const values = new Map<string, string>();
  const open = Array.from({ length: clients }, (_, client) => ({ client, call: draw() * 10, count: 0 }));
  const history: Operation<KvInput, KvOutput>[] = [];
  while (history.length < length) {
    const next = open.reduce((first, other) => (other.call < first.call ? other : first));
    const key = `${Math.floor(draw() * keys)}`;
    // Most replies are fast, but some clients wait long and overlap with many others.
    const ret = next.call + 1 + draw() * (draw() < 0.2 ? 90 : 4);
    const { client, call } = next;
    const value = values.get(key) ?? '';
    if (draw() < 0.45) {
      history.push({ client, call, ret, input: { op: 'get', key }, output: value });
    } else {
      const written = `x ${client} ${next.count % 8} y`;
      const op = draw() < 0.1 ? 'put' : 'append';
      history.push({ client, call, ret, input: { op, key, value: written } });
      values.set(key, op === 'put' ? written : value + written);
      next.count += 1;
    }
    next.call = ret + draw();
  }
  return history.map((operation, index) => {
    const { input, output, call } = operation;
    const isLast = !history
      .slice(index + 1)
      .some((other) => other.input.op === 'get' && other.input.key === input.key);
    if (input.op !== 'get' || !isLast) return operation;
    const missed = history.findLast(
      (other) => other.input.op === 'append' && other.input.key === input.key && (other.ret ?? call) < call,
    );
    const piece = missed?.input.op === 'append' ? missed.input.value : '';
    return { ...operation, output: String(output).replaceAll(piece, '') };
  });
}

test('six keys and 50 clients whose values repeat: violated, and explained, in few steps', () => {
  const history = manyClients(6, 50, 2024);
  let steps = 0;
  const counting: typeof kv = {
    ...kv,
    step(...given) {
      steps += 1;
      return kv.step(...given);
    },
  };
  const verdict = check(counting, history);
  expect(verdict).toMatchObject({ verdict: 'violated', partitions: 6, decidedFast: 0 });
  expect(explain(counting, history, { verdict })?.core).toHaveLength(4);
  expect(steps).toBeLessThan(5_000_000);
});

test('an explanation admits that another key may have broken before', () => {
  const history = [...endless, odd, ...easyAt(20)];
  expect(explain(counter, history)).toMatchObject({ partition: 'easy', failing: 43, isEarliest: false });
});
