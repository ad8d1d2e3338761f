import { describe, expect, test } from 'vitest';
import {
  explainCondition,
  explainSameVersion,
  explainTruncated,
  explainShortfall,
  explainSkew,
  explainTornRead,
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
      get('a', 2, 5, 6),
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

  test('prove that a write was lost, if the next write repeats its version', () => {
    const next = (output: number): Stored[] => [put('a', 0, 1), { ...put('b', 2, 3), output }];
    expect(String(explainShortfall(store, next(1)))).toContain('A write created version 1 of k, but 1 write');
    expect(explainShortfall(store, next(2))).toBeUndefined();
  });
});

test('two writes that return the same version are named together', () => {
  const history = (version: number): Stored[] => [
    { ...put('a', 0, 3), output: 2 },
    { ...put('b', 1, 2), output: version },
    get('a', 2, 4, 5),
  ];
  expect(String(explainSameVersion(store, history(2)))).toMatch(
    /^Two writes to k both returned version 2, .* were put\(k, "b"\) .* and put\(k, "a"\)/,
  );
  expect(explainSameVersion(store, history(1))).toBeUndefined();
});

test('a read that got only the beginning of a value is shown with both lengths', () => {
  const explain = (value: string): string | undefined =>
    explainTruncated(store, [{ ...put('abcde', 0, 1), output: 1 }, get(value, 1, 2, 3)])?.toString();
  expect(explain('abc')).toContain('the end of the value is missing: its length is 3 instead of 5');
  for (const value of ['abcde', 'xy', 'abcdef']) expect(explain(value)).toBeUndefined();
});

test('a transaction without reads has no empty list', () => {
  const input = { op: 'transact', reads: [], writes: [{ key: 'k', value: 'a' }] } as const;
  const said = transactions.describe?.(input, { hasCommitted: true, entries: [] });
  expect(String(said)).toBe('transact(reads nothing; k := "a") = committed');
});

test('a long transaction is abbreviated if the sentence names the key that matters', () => {
  const writes = Array.from({ length: 50 }, (_, i) => ({ key: i === 0 ? 'k' : `k${i}`, value: 'a' }));
  const input = { op: 'transact', reads: [], writes } as const;
  const write = { client: 'c1', call: 0, ret: 1, input, output: { hasCommitted: true, entries: [] } };
  const sentence = String(explainShortfall(transactions, [write, get('', 0, 2, 3)]));
  expect(sentence).toMatch(
    /The last write was transact\(.{100,120} by client c1\. That write was a transaction/,
  );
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
    'It saw put(l, "") = version 1 by client c1, but missed put(k, "") = version 1 by client c1, which had returned',
  );
  expect(explainSkew(transactions, [...writes, read(1, 0)])).toBeUndefined();
});

test('a read that sees one of two keys of a transaction is torn', () => {
  type Some = Operation<TransactionsInput, TransactionsOutput>;
  const write = (value: string, call: number): Some => ({
    client: 'c1',
    call,
    ret: call + 1,
    input: { op: 'transact', reads: [], writes: ['k', 'l'].map((key) => ({ key, value })) },
    output: { hasCommitted: true, entries: [] },
  });
  const explained = (values: string[], ...more: Some[]): string | undefined => {
    const output = { hasCommitted: true, entries: values.map((value) => ({ value, version: 1 })) };
    const input = { op: 'transact', reads: ['k', 'l'], writes: [] } as const;
    const read: Some = { client: 'c2', call: 2, ret: 9, input, output };
    return explainTornRead(transactions, [write('a', 0), write('b', 3), read, ...more])?.toString();
  };
  expect(explained(['a', 'b'])).toContain('it got the new value of l, but an older value of k');
  expect(explained(['b', 'b'])).toBeUndefined();
  expect(explained(['a', 'b'], write('a', 5))).toBeUndefined();
});

describe('more versions than there were writes', () => {
  test('prove that a write took effect twice', () => {
    const history = [put('a', 0, 1), put('b', 2), get('b', 3, 4, 5), get('b', 3, 6, 7)];
    expect(findSurplus(store, history, { msAt })).toBe(
      'An operation saw k at version 3, but only 2 writes to it had started by then. The operation was ' +
        'get(k) = "b" at version 3 by client c2 (4.0 to 5.0 ms). So one write took effect twice ' +
        'or got a wrong version. The writes were put(k, "a") by client c1 ' +
        '(0.0 to 1.0 ms), and put(k, "b") by client c1 (from 2.0 ms, no reply). This all ' +
        'happened between 0.0 and 5.0 ms.',
    );
  });

  test("are also detected in a write's response, and the last writes are listed", () => {
    const writes = [0, 1, 2, 3].map((i) => put(`${i}`, i * 2, i * 2 + 1));
    const last: Stored = { ...put('4', 8, 9), output: 7 };
    const sentence = findSurplus(store, [...writes, last]);
    expect(sentence).toContain('So at least one write took effect more than once');
    expect(sentence).toContain('The last 3 writes were put(k, "2") by client c1,');
  });

  test("are counted when they are seen, so later writes don't explain them", () => {
    const history = [put('a', 0, 1), get('a', 2, 2, 3), put('b', 4, 5)];
    expect(findSurplus(store, history)).toContain(
      'So that write took effect twice or got a wrong version. The write was put(k, "a") by client c1.',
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
      'So that write took effect twice or got a wrong version, or a rejected write took effect anyway.',
    );
    const history = [put('a', 0, 1), refused, get('b', 2, 3, 4)];
    expect(findSurplus(store, history)).toBe(
      'An operation read the value of a rejected write. The operation was get(k) = "b" at version 2 by client c2. ' +
        'The write was put-if(k, "b", version 7) by client c3.',
    );
    expect(findSuspects(store, history)).toMatchObject({ values: [], rejected: [{ value: 'b' }] });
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
      /^An operation saw l at version 2, .* that write took effect twice/,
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
