import * as fc from 'fast-check';
import assert from 'node:assert';
import { inspect } from 'node:util';
import { describe, expect, it } from 'vitest';
import { areDeeplyEqual, type EqualityMode } from '../../../src/solution/modules/node/deep-equal.ts';

const classless = new assert.Assert({ skipPrototype: true });
const NODES: Record<EqualityMode, (actual: unknown, expected: unknown) => void> = {
  loose: assert.deepEqual,
  strict: assert.deepStrictEqual,
  classless: (actual, expected) => classless.deepStrictEqual(actual, expected),
  partial: assert.partialDeepStrictEqual,
};
const MODES = Object.keys(NODES) as EqualityMode[];

function nodeAccepts(actual: unknown, expected: unknown, mode: EqualityMode): boolean {
  try {
    Reflect.apply(NODES[mode], undefined, [actual, expected]);
    return true;
  } catch {
    return false;
  }
}

class Entry {}
const [TAG, CALLBACK] = [Symbol('tag'), (): void => {}];
const PRIMITIVES = [0, -0, 1, '1', 2, '', 'a', NaN, true, false, null, undefined, 1n, TAG, CALLBACK];

/** Builds a value from a list of choices. Similar lists give similar values, which random values would never be. */
function valueFrom(choices: readonly number[]): unknown {
  let used = 0;
  const next = (count: number): number => (choices[used++] ?? 0) % count;
  const some = <T>(make: () => T): T[] => Array.from({ length: next(4) }, make);
  const make = (depth: number): unknown => {
    const inner = (): unknown => make(depth + 1);
    const fields = (): object => Object.fromEntries(some(() => [['a', 'b', '0', TAG][next(4)], inner()]));
    // Loose equality isn't transitive, so Node's verdict on keys such as 1, '1' and true depends on their order.
    const key = (): unknown => [1, 2, 'a', { id: 1 }, { id: 2 }, [1]][next(6)];
    const primitive = (): unknown => PRIMITIVES[next(PRIMITIVES.length)];
    // Node has a bug here: in loose mode, an expected element `null` equals anything.
    const elements = (): unknown[] => some(() => inner() ?? undefined);
    const kinds = [
      primitive,
      primitive,
      elements,
      fields,
      () => Object.assign(next(2) === 0 ? new Entry() : Object.create(null), fields()),
      () => Object.assign(elements(), { extra: inner() }),
      () => new Set(some(key)),
      () => new Map(some(() => [key(), inner()] as const)),
      () => new Date(next(3) === 0 ? NaN : next(2)),
      () => new RegExp(next(2) === 0 ? 'a' : 'b', next(2) === 0 ? 'g' : ''),
      () =>
        new (next(2) === 0 ? Error : TypeError)(
          ['', 'a', 'b'][next(3)],
          next(2) === 0 ? {} : { cause: inner() },
        ),
      () => new (next(2) === 0 ? Uint8Array : Int16Array)(some(() => next(3))),
      () => new Uint8Array(some(() => next(3))).buffer,
      () => Object([1, 2, 'a', true, 1n][next(5)]),
      () => (next(2) === 0 ? new WeakMap() : Promise.resolve()),
    ];
    return kinds[depth > 2 ? 0 : next(kinds.length)]?.();
  };
  return make(0);
}

const choice = fc.nat({ max: 179 });
const similarPairs = fc
  .tuple(
    fc.array(choice, { minLength: 40, maxLength: 40 }),
    fc.array(fc.tuple(fc.nat({ max: 12 }), choice), { maxLength: 2 }),
  )
  .map(([choices, edits]) => [
    valueFrom(choices),
    valueFrom(edits.reduce((edited, [at, other]) => edited.with(at, other), choices)),
  ]);

function cycleOf(length: number): object {
  const first: { next?: object } = {};
  first.next = Array.from({ length: length - 1 }).reduce<object>((next) => ({ next }), first);
  return first;
}

describe.each(MODES)('%s deep equality', (mode) => {
  it("gives Node's verdict on similar values", async () => {
    const verdicts = { true: 0, false: 0 };
    const property = fc.property(similarPairs, ([actual, expected]) => {
      const verdict = nodeAccepts(actual, expected, mode);
      verdicts[`${verdict}`]++;
      expect(areDeeplyEqual(actual, expected, mode), inspect([actual, expected])).toBe(verdict);
    });
    await fc.assert(property, { seed: 26, numRuns: 4000 });
    expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(500);
  });

  it.each<[string, unknown, unknown]>([
    ['equal cycles', cycleOf(2), cycleOf(2)],
    ['a cycle and a chain', cycleOf(1), { next: { next: {} } }],
    ['a hole and undefined', Object.assign([1], { 2: 3 }), [1, undefined, 3]],
    ['holes in the same place', Object.assign([1], { 2: 3 }), Object.assign([1], { 2: 3 })],
    ['sets of loosely equal items', new Set([1, null]), new Set(['1', undefined])],
    ['maps with loosely equal keys', new Map([[1, 'a']]), new Map([['1', 'a']])],
    ['sets in another order', new Set([[1], [2], [3]]), new Set([[3], [1], [2]])],
    ['an array and its subsequence', [1, 2, 3, 4], [2, 4]],
    ['an array and its items in another order', [1, 2, 3, 4], [4, 2]],
    ['an array and an object with its keys', [1], { 0: 1 }],
    ['a hidden property and a visible one', Object.defineProperty({}, 'a', { value: 1 }), { a: 1 }],
    ['errors with other inner errors', new AggregateError([1]), new AggregateError([2])],
    ['a pattern that has matched and a new one', Object.assign(/a/g, { lastIndex: 1 }), /a/g],
  ])("gives Node's verdict on %s", (_, one, other) => {
    expect(areDeeplyEqual(one, other, mode)).toBe(nodeAccepts(one, other, mode));
    expect(areDeeplyEqual(other, one, mode)).toBe(nodeAccepts(other, one, mode));
  });
});

it('treats null in an array as it does anywhere else', () => {
  expect(areDeeplyEqual([undefined], [null], 'loose')).toBe(true);
  expect(areDeeplyEqual([1], [null], 'loose')).toBe(false);
});

it('finds a partner for each expected item of a set, even if the first that fits is needed elsewhere', () => {
  const actual = new Set([{ a: 1, b: 1 }, { a: 1 }]);
  expect(areDeeplyEqual(actual, new Set([{ a: 1 }, { b: 1 }]), 'partial')).toBe(true);
  expect(areDeeplyEqual(actual, new Set([{ b: 1 }, { b: 1 }]), 'partial')).toBe(false);
});
