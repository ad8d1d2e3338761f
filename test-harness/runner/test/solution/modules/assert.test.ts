import nodes from 'node:assert';
import { describe, expect, it } from 'vitest';
import ours from '../../../src/solution/modules/node/assert.ts';
import { outcomeOf } from './outcome.ts';

type Call = readonly [method: string, ...args: unknown[]];

function run(assert: object, [method, ...args]: Call): unknown {
  return Reflect.apply(Reflect.get(assert, method) as () => unknown, assert, args);
}

async function errorOf(assert: object, call: Call): Promise<Error & { generatedMessage: boolean }> {
  const error: unknown = await Promise.try(run, assert, call).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(Error);
  return error as Error & { generatedMessage: boolean };
}

const STALE = Object.assign(new RangeError('stale term'), { code: 'STALE', terms: [1, 2] });
const throwing = (): never => {
  throw STALE;
};
const rejecting = (): Promise<never> => Promise.reject(STALE);
const [returning, resolving] = [(): void => {}, (): Promise<void> => Promise.resolve()];

const VALUES = [1, '1', 0, -0, NaN, null, undefined, { a: 1 }, { a: '1' }, { a: 1, b: 2 }];
const COMPARING = 'equal strictEqual deepEqual deepStrictEqual'
  .split(' ')
  .flatMap((name) => [name, `not${name.charAt(0).toUpperCase()}${name.slice(1)}`])
  .concat('partialDeepStrictEqual');
const EXPECTATIONS = [
  [RangeError, TypeError, Error, /stale/, /fresh/, 'a message', 'stale term', 7, null, {}],
  [{ code: 'STALE' }, { code: 'OTHER' }, { message: /term$/, terms: [1, 2] }, { missing: undefined }],
  [new RangeError('stale term'), new Error('stale term'), () => true, () => 1, () => false],
].flat();

const CALLS: Call[] = [
  ...COMPARING.flatMap((name) => VALUES.flatMap((a) => VALUES.map((b): Call => [name, a, b]))),
  ...COMPARING.map((name): Call => [name, 1]),
  ...['ok', 'ifError'].flatMap((name) => [...VALUES, STALE].map((value): Call => [name, value])),
  ...[[], ['why'], [STALE]].map((args): Call => ['fail', ...args]),
  ...[[STALE], [STALE, 1], [7], [() => 'why', 1]].map((message): Call => ['equal', 1, 2, ...message]),
  ...['match', 'doesNotMatch'].flatMap((name): Call[] => [
    [name, 'leader', /lead/],
    [name, 'voter', /lead/],
    [name, 7, /7/],
    [name, 'leader', 'lead'],
  ]),
  ...Object.entries({
    throws: [throwing, returning, 7],
    doesNotThrow: [throwing, returning],
    rejects: [rejecting, resolving, throwing, returning, 7],
    doesNotReject: [rejecting, resolving],
  }).flatMap(([name, subjects]) =>
    subjects.flatMap((subject): Call[] => [
      [name, subject],
      ...EXPECTATIONS.map((expected): Call => [name, subject, expected]),
      ...EXPECTATIONS.map((expected): Call => [name, subject, expected, 'why']),
    ]),
  ),
];

describe('node:assert', () => {
  it.each<[string, (assert: typeof nodes) => object]>([
    ['the default export', (assert) => assert],
    ['assert.strict', (assert) => assert.strict],
    ['an instance of Assert', (assert) => new assert.Assert()],
    ['a loose instance of Assert', (assert) => new assert.Assert({ strict: false })],
  ])("passes and throws like Node's through %s", async (_, choose) => {
    const [mine, theirs] = [choose(ours as typeof nodes), choose(nodes)];
    for (const call of CALLS)
      expect({ call, outcome: await outcomeOf(() => run(mine, call)) }).toEqual({
        call,
        outcome: await outcomeOf(() => run(theirs, call)),
      });
  });

  it('ignores classes in an instance with skipPrototype', () => {
    const assert = new (ours as typeof nodes).Assert({ skipPrototype: true });
    expect(() => run(assert, ['deepStrictEqual', Object.create(null), {}])).not.toThrow();
    expect(() => run(ours, ['deepStrictEqual', Object.create(null), {}])).toThrow('deep-equal');
  });

  it.each<[Call]>([
    [['ok']],
    [['ok', false, 'no quorum']],
    [['ok', 0, 'term %d of %s is %j, 100%%', 3, 'n1', { a: 1 }, 'and more']],
    [['ok', 0, '%i %f %o %d', '7.5', '7.5', 'text', 1n]],
    [['equal', 1, 2]],
    [['notEqual', 1, '1']],
    [['equal', 1, 2, (actual: number, expected: number) => `${actual} of ${expected}`]],
    [['equal', 1, 2, throwing]],
    [['strictEqual', 1, 2]],
    [['strictEqual', 'a', 'b', 'wrong leader']],
    [['notStrictEqual', 1, 1]],
    [['fail']],
    [['fail', 'unreachable']],
    [['ifError', STALE]],
    [['match', 'voter', /lead/]],
    [['doesNotMatch', 'leader', /lead/]],
    [['throws', returning, RangeError, 'why']],
    [['throws', throwing, /fresh/]],
    [['doesNotThrow', throwing]],
    [['rejects', resolving]],
  ])("has Node's message for %o", async (call) => {
    const [mine, theirs] = [await errorOf(ours, call), await errorOf(nodes, call)];
    expect([String(mine), mine.generatedMessage]).toEqual([String(theirs), theirs.generatedMessage]);
  });

  it('shows values of every kind on one line', async () => {
    const value = {
      set: new Set([1n]),
      'a b': new Map([['k', [-0, null]]]),
      bytes: Uint8Array.of(1),
      at: new Date(0),
    };
    const { message } = await errorOf(ours, [
      'equal',
      Object.assign(value, { self: value, error: STALE }),
      1,
    ]);
    expect(message).toBe(
      "{ set: Set(1) { 1n }, 'a b': Map(1) { 'k' => [ -0, null ] }, bytes: Uint8Array [ 1 ], " +
        'at: 1970-01-01T00:00:00.000Z, self: [Circular], error: [RangeError: stale term] } == 1',
    );
  });

  it('names the first difference between two long logs, and cuts them', async () => {
    const log = Array.from({ length: 1000 }, () => ({ term: 1 }));
    const { message } = await errorOf(ours, [
      'deepStrictEqual',
      { log },
      { log: log.with(700, { term: 2 }) },
    ]);
    expect(message).toContain('actual.log[700].term is 1, not 2');
    expect(message).toContain('... 980 more');
  });
});
