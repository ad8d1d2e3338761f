import { expect, test } from 'vitest';
import { explain, formatNamed, HistoryReader } from '../src/index.ts';

type Line = readonly [client: string, op: string, arg?: unknown, out?: unknown];

/** Thirty rounds of correct use. The lease's last token is 30. */
const ROUND: Readonly<Record<string, (n: number, client: string) => Line[]>> = {
  mutex: (_, client) => [
    [client, 'lock'],
    [client, 'unlock'],
  ],
  lease: (n, client) => [
    [client, 'acquire', undefined, n],
    [client, 'release', n, true],
  ],
  queue: (n, client) => [
    [client, 'enqueue', n],
    [client, 'dequeue', undefined, n],
  ],
};

/** Explains a sequential history with `lines` in the middle. */
function explained(model: string, lines: readonly Line[]): { sentence?: string; clients?: unknown[] } {
  const format = formatNamed(model);
  if (format === undefined) return {};
  const rounds = Array.from({ length: 35 }, (_, n) => ROUND[model]?.(n + 1, `c${n % 3}`) ?? []);
  const reader = new HistoryReader(format);
  for (const [n, [client, op, arg, out]] of [...rounds.slice(0, 30), lines, ...rounds.slice(30)]
    .flat()
    .entries())
    reader.push(`${JSON.stringify({ client, key: 'l', op, arg, out, call: 2 * n, ret: 2 * n + 1 })}\n`);
  const history = reader.end();
  const { sentence = '', culprits = [] } = explain(format.model, history) ?? {};
  return { sentence, clients: culprits.map((index) => history[index]?.client) };
}

const got = (client: string, op: string, out: unknown): Line => [client, op, undefined, out];

test.each<[string, string, Line[]]>([
  [
    'mutex',
    'lock(l) by client b got the lock while lock(l) by client a still held it.',
    [
      ['a', 'lock'],
      ['b', 'lock'],
    ],
  ],
  ['mutex', 'got the lock while', [['x', 'lock'], ['y', 'unlock'], ['a', 'lock'], got('b', 'trylock', true)]],
  [
    'mutex',
    'had already released it',
    [
      ['a', 'lock'],
      ['a', 'unlock'],
      ['b', 'unlock'],
    ],
  ],
  ['mutex', 'had been free since', [['a', 'lock'], ['a', 'unlock'], got('b', 'trylock', false)]],
  ['lease', 'got the same token', [got('a', 'acquire', 31), got('b', 'acquire', 31)]],
  ['lease', 'did not get the next token', [got('a', 'acquire', 31), got('b', 'acquire', 33)]],
  [
    'lease',
    'that lease had ended',
    [got('b', 'acquire', 31), got('a', 'acquire', 32), ['b', 'renew', 31, true]],
  ],
  [
    'lease',
    'had been free since',
    [got('a', 'acquire', 31), ['a', 'release', 31, true], got('b', 'acquire', null)],
  ],
  [
    'queue',
    'took the same value',
    [['x', 'enqueue', 'v'], got('a', 'dequeue', 'v'), got('b', 'dequeue', 'v')],
  ],
  ['queue', 'skipped the value', [['a', 'enqueue', 'u'], ['x', 'enqueue', 'v'], got('b', 'dequeue', 'v')]],
  ['queue', 'skipped the value', [['a', 'enqueue', 7], got('b', 'dequeue', null)]],
])('a long %s history is explained by two operations: %s', (model, words, lines) => {
  expect(explained(model, lines)).toEqual({ sentence: expect.stringContaining(words), clients: ['a', 'b'] });
});
