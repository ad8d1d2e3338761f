import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { copyOf, decode, encode, MAX_VALUE_DEPTH, sizeOf } from '../src/index.ts';
import { plain } from './plain.ts';

/** Returns the error messages from encoding, copying and measuring a value. */
const outcomes = (value: unknown): unknown[] =>
  [() => encode(value, 'it').length, () => sizeOf(value, 'it'), () => encode(copyOf(value, 'it')).length].map(
    (ask) => {
      try {
        return ask();
      } catch (error) {
        return String(error);
      }
    },
  );

const nested = (levels: number, core: unknown): unknown => {
  let value = core;
  for (let level = 0; level < levels; level++) value = level % 2 === 0 ? [value] : { value };
  return value;
};

describe('a copy of plain data', () => {
  it('equals the result of encoding and decoding', async () => {
    await fc.assert(
      fc.property(plain, (value) => {
        expect(copyOf(value)).toEqual(decode(encode(value)));
      }),
    );
  });

  it('shares nothing with the original', () => {
    const item = { n: 1 };
    const value = { list: [item], bytes: new Uint8Array([1]) };
    const copy = copyOf(value);
    item.n = 2;
    value.bytes[0] = 2;
    expect(copy).toEqual({ list: [{ n: 1 }], bytes: new Uint8Array([1]) });
  });
});

describe('the size of plain data', () => {
  it('equals the length of its encoding', async () => {
    await fc.assert(
      fc.property(plain, (value) => {
        expect(sizeOf(value)).toBe(encode(value).length);
      }),
    );
  });
});

describe('a value that is not plain data', () => {
  it.each([
    ['a function', { command: [() => 1] }],
    ['a symbol', [Symbol('s')]],
    ['an instance of a class', { at: new Date(0) }],
    [
      'a value that holds itself',
      (() => {
        const self: Record<string, unknown> = {};
        self['self'] = self;
        return self;
      })(),
    ],
    [
      'a value that holds itself twice',
      (() => {
        const self: Record<string, unknown[]> = { left: [], right: [] };
        for (const side of Object.values(self)) side.push(self, self);
        return self;
      })(),
    ],
    ['a value that is too deep', nested(MAX_VALUE_DEPTH + 1, 1)],
  ])('gets the same error from copyOf, sizeOf and encode: %s', (_, value) => {
    const [first, ...others] = outcomes(value);
    expect(first).toContain('NotPlainData: it');
    expect(others).toEqual([first, first]);
  });

  it.each([1, [], {}, 'text'])('does not include one nested to exactly the maximum depth: %j', (core) => {
    const [first, ...others] = outcomes(nested(MAX_VALUE_DEPTH, core));
    expect(first).toBeGreaterThan(MAX_VALUE_DEPTH);
    expect(others).toEqual([first, first]);
  });
});

describe('a value with shared parts', () => {
  const doubled = (levels: number, core: unknown): unknown =>
    levels === 0 ? core : doubled(levels - 1, levels % 2 === 0 ? [core, core] : { a: core, b: core });
  const grid = (rows: number, columns: number): unknown => Array(rows).fill(Array(columns).fill(0));

  it.each([
    ['40 levels that each double it', doubled(40, 1)],
    ['a few levels around a long text', doubled(16, 'a'.repeat(1e5))],
    ['a few levels around many bytes', doubled(16, new Uint8Array(1e5))],
    ['a few levels around a long key', doubled(16, { ['a'.repeat(1e5)]: 1 })],
    ['one item past the limit', grid(1000, 1000)],
    ['an array with a billion holes', Object.assign([], { 1e9: 1 })],
  ])('is rejected by copyOf, sizeOf and encode: %s', (_, value) => {
    const refusal = expect.stringContaining('NotPlainData: it has so many shared parts or array holes');
    expect(outcomes(value)).toEqual([refusal, refusal, refusal]);
  });

  it.each([
    ['a million fields and items', grid(1000, 999)],
    ['more, if a large part appears only a few times', grid(3, 400_000)],
    ['more, if many keys have the same long value', Array(70).fill('a'.repeat(1 << 20))],
  ])('may have %s', (_, value) => {
    expect(sizeOf(copyOf(value))).toBe(encode(value).length);
  });

  it("may be a store's snapshot in which a thousand clients' replies have the same large entry", () => {
    const entry = { value: 'a'.repeat(1 << 20), version: 1 };
    const sessions = Array.from({ length: 1000 }, (_, id) => ({ id, reply: { entries: [entry] } }));
    expect(sizeOf(copyOf({ entries: { key: entry }, sessions }))).toBeGreaterThan(1000 << 20);
  });
});
