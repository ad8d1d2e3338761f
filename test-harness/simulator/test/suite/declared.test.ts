import { describe, expect, it } from 'vitest';
import { expect as check, takeDeclaredParts, testsOf } from '../../src/suite/index.ts';

const test = testsOf('toy');
const nothing = (): Promise<void> => Promise.resolve();

describe('a declared test', () => {
  it('is ungraded unless it has points', () => {
    test("It's mine!", nothing);
    test('hidden', { points: 2, servers: 5 }, nothing);
    expect(takeDeclaredParts()).toMatchObject([
      { id: 'T', tests: [{ id: 'toy/T/it-s-mine', points: 0, servers: 3 }] },
      { id: 'H', tests: [{ id: 'toy/H/hidden', points: 2, servers: 5 }] },
    ]);
    expect(takeDeclaredParts()).toEqual([]);
  });

  it('gets an id of its own that is safe in a file name, whatever its title', () => {
    const titles = ['没有多数', '领导者崩溃', 'é 1', 'è 1', `${'a '.repeat(99)}x`, `${'a '.repeat(99)}y`];
    for (const title of titles) test(title, nothing);
    const ids = takeDeclaredParts().flatMap(({ tests }) => tests.map(({ id }) => id));
    expect(new Set(ids).size).toBe(titles.length);
    for (const id of ids) expect(id).toMatch(/^toy\/T\/[a-z0-9][a-z0-9-]{0,70}$/);
  });
});

describe('a check', () => {
  it('compares by content', () => {
    expect(() => {
      check({ a: [1], b: new Set([1, 2]) }).toEqual({ b: new Set([2, 1]), a: [1] });
      check<unknown>('1').not.toBe(1);
      check(new Map([[1, 2]])).not.toEqual(new Map([[1, 3]]));
      check([{ a: 1 }]).toContain({ a: 1 });
      check('abc').toContain('b');
    }).not.toThrow();
  });

  it.each([
    [() => check('2').toBe('3'), 'expected "3", but got "2"'],
    [() => check(2).not.toBe(2), "didn't expect 2, but got 2"],
    [() => check([1]).toContain(2), 'expected a value that contains 2, but got [1]'],
    [() => check(2).toBeLessThan(2), 'expected a number below 2, but got 2'],
    [() => check(undefined).toBeGreaterThan(2), 'expected a number above 2, but got undefined'],
    [() => check(`${'x'.repeat(999)}a`).toBe(`${'x'.repeat(999)}b`), /expected …x{40}b", but got …x{40}a"/],
    [() => check(Promise.resolve(1)), 'is an `await` missing?'],
  ])('says what it expected and what it got (%#)', (failing, message) => {
    expect(failing).toThrow(message);
  });
});
