import { describe, expect, test } from 'vitest';
import {
  explainCondition,
  explainShortfall,
  explainSkew,
  findSurplus,
  findSuspects,
  store,
  transactions,
  type Operation,
  type StoreInput,
  type StoreOutput,
  type TransactionsInput,
  type TransactionsOutput,
} from '../src/index.ts';

type Stored = Operation<StoreInput, StoreOutput>;

const put = (value: string, call: number, ret?: number): Stored => ({
  client: 'c1',
  call,
  ret,
  input: { op: 'put', key: 'k', value },
});
const get = (value: string, version: number, call: number, ret: number): Stored => ({
  client: 'c2',
  call,
  ret,
  input: { op: 'get', key: 'k' },
  output: { value, version },
});
const msAt = (moment: number): number => moment;

describe('the suspects', () => {
  test('of a stale read are the last write', () => {
    const history = [put('a', 0, 1), put('b', 2, 3), get('a', 1, 5, 6)];
    expect(findSuspects(store, history)).toEqual({ kind: 'shortfall', witness: history[2], values: ['b'] });
  });

  test('of an extra version are the writes and the rejected writes', () => {
    const input = { op: 'put-if', key: 'k', value: 'b', version: 1 } as const;
    const history = [
      put('a', 0, 1),
      { client: 'c1', call: 2, ret: 3, input, output: false } as const,
      get('b', 2, 5, 6),
    ];
    expect(findSuspects(store, history)).toMatchObject({
      kind: 'surplus',
      values: ['a'],
      rejected: [{ value: 'b', ret: 3 }],
    });
  });
});

describe('fewer versions than there were writes', () => {
  test('prove that an operation is out of date', () => {
    const writes = [put('a', 0, 1), put('b', 2, 3), put('c', 4, 9)];
    expect(String(explainShortfall(store, [...writes, get('a', 1, 5, 6), get('', 0, 7, 8)], { msAt }))).toBe(
      'An operation saw k at version 1, but 2 writes to it had returned before it started. The operation was ' +
        'get(k) = "a" at version 1 by client c2 (5.0 to 6.0 ms). The last write was ' +
        'put(k, "b") by client c1 (2.0 to 3.0 ms).',
    );
    expect(explainShortfall(store, [...writes, get('b', 2, 5, 6)])).toBeUndefined();
  });
});

test('versions of two keys that never coexisted are a skew', () => {
  const write = (key: string, version: number, call: number): Stored => ({
    client: 'c1',
    call,
    ret: call + 1,
    input: { op: 'put', key, value: '' },
    output: version,
  });
  const read = (k: number, l: number): Operation<TransactionsInput, TransactionsOutput> => ({
    client: 'c2',
    call: 0,
    ret: 9,
    input: { op: 'transact', reads: ['k', 'l'], writes: [] },
    output: { hasCommitted: true, entries: [k, l].map((version) => ({ value: '', version })) },
  });
  const writes = [write('k', 1, 1), write('l', 1, 3)];
  expect(String(explainSkew(transactions, [...writes, read(0, 1)]))).toContain(
    'shows k and l in a state that never existed: put(k, "") made version 1 by client c1 had returned before ' +
      'put(l, "") made version 1 by client c1 started',
  );
  expect(explainSkew(transactions, [...writes, read(1, 0)])).toBeUndefined();
});

describe('more versions than there were writes', () => {
  test('prove that a write took effect twice', () => {
    const history = [put('a', 0, 1), put('b', 2), get('b', 3, 4, 5), get('b', 3, 6, 7)];
    expect(findSurplus(store, history, { msAt })).toBe(
      'k reached version 3, as get(k) = "b" at version 3 by client c2 (4.0 to 5.0 ms) shows, but only 2 writes to it ' +
        'had started by then: one of them took effect twice. The writes are put(k, "a") by client c1 ' +
        '(0.0 to 1.0 ms), and put(k, "b") by client c1 (from 2.0 ms, no reply). This all ' +
        'happened between 0.0 and 5.0 ms.',
    );
  });

  test("are also detected in a write's response, and the last writes are listed", () => {
    const writes = [0, 1, 2, 3].map((i) => put(`${i}`, i * 2, i * 2 + 1));
    const last: Stored = { ...put('4', 8, 9), output: 7 };
    const sentence = findSurplus(store, [...writes, last]);
    expect(sentence).toContain(
      'only 5 writes to it had started by then: one of them took effect more than once',
    );
    expect(sentence).toContain('The last 3 writes are put(k, "2") by client c1,');
  });

  test("are counted when they are seen, so later writes don't explain them", () => {
    const history = [put('a', 0, 1), get('a', 2, 2, 3), put('b', 4, 5)];
    expect(findSurplus(store, history)).toContain(
      'only 1 write to it had started by then: it took effect twice. The write is put(k, "a") by client c1.',
    );
  });

  test("are compared with only the writes that weren't rejected", () => {
    const refused: Stored = {
      client: 'c3',
      call: 1,
      ret: 2,
      input: { op: 'put-if', key: 'k', value: 'b', version: 7 },
      output: false,
    };
    expect(findSurplus(store, [put('a', 0, 1), refused, get('a', 2, 3, 4)])).toContain(
      'but only 1 write to it had started by then without being rejected: it took effect twice, or a rejected write ' +
        'took effect anyway. The write is put(k, "a") by client c1.',
    );
  });

  test("aren't reported if each version could have its own write", () => {
    expect(findSurplus(store, [put('a', 0, 1), put('b', 2), get('b', 2, 2, 3)])).toBeUndefined();
  });

  test("aren't reported if there were no writes, since nothing took effect twice", () => {
    expect(findSurplus(store, [get('a', 1, 0, 1)])).toBeUndefined();
  });

  test('are counted per key if transactions write several keys', () => {
    type Some = Operation<TransactionsInput, TransactionsOutput>;
    const write: Some = {
      client: 'c1',
      call: 0,
      ret: 1,
      input: {
        op: 'transact',
        reads: [],
        writes: [
          { key: 'k', value: 'a' },
          { key: 'l', value: 'b' },
        ],
      },
      output: { hasCommitted: true, entries: [] },
    };
    const read = (version: number): Some => ({
      client: 'c2',
      call: 2,
      ret: 3,
      input: { op: 'transact', reads: ['k', 'l'], writes: [] },
      output: {
        hasCommitted: true,
        entries: [
          { value: 'a', version: 1 },
          { value: 'b', version },
        ],
      },
    });
    expect(findSurplus(transactions, [write, read(1)])).toBeUndefined();
    expect(findSurplus(transactions, [write, read(2)])).toMatch(
      /^l reached version 2, .* it took effect twice/,
    );
  });
});

describe('a conditional write', () => {
  type Transaction = Operation<TransactionsInput, TransactionsOutput>;
  const written: Transaction = { ...put('a', 0, 1), output: 1 };
  const explained = (version: number, reads: string[], hasCommitted: boolean): string | undefined => {
    const input = { op: 'transact', reads, writes: [{ key: 'k', value: 'b', version }] } as const;
    const output = { hasCommitted, entries: reads.map(() => ({ value: 'a', version: 1 })) };
    return explainCondition(transactions, [
      written,
      { client: 'c2', call: 2, ret: 3, input, output },
    ])?.toString();
  };

  test('is blamed if it succeeded with a false condition', () => {
    expect(explained(0, ['k'], true)).toContain(
      'required k at version 0, and its own result shows that k was at version 1',
    );
    expect(explained(0, [], true)).toContain('required k at version 0, and k had already reached version 1');
    const input = { op: 'put-if', key: 'k', value: 'b', version: 7 } as const;
    expect(String(explainCondition(store, [{ client: 'c1', call: 0, ret: 1, input, output: 1 }]))).toContain(
      'k was at version 0',
    );
  });

  test('is blamed if it was refused with a true condition', () => {
    expect(explained(1, ['k'], false)).toContain('every condition held');
  });

  test('is not blamed if its outcome may be right', () => {
    expect([explained(1, ['k'], true), explained(0, ['k'], false), explained(1, [], false)]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});
