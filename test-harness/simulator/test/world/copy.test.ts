import { encode, MAX_VALUE_DEPTH } from '@lockstep/api';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { copyValue } from '../../src/world/copy.ts';
import { hostWork } from '../../src/world/host-work.ts';

const scalar = fc.oneof(
  fc.constantFrom(
    undefined,
    null,
    true,
    false,
    0,
    -0,
    NaN,
    63,
    64,
    -64,
    -65,
    8191,
    8192,
    0x7fff_ffff,
    -0x8000_0000,
  ),
  fc.maxSafeInteger(),
  fc.double(),
  fc.bigInt(),
  fc.string({ unit: fc.integer({ min: 0, max: 0xffff }).map((unit) => String.fromCharCode(unit)) }),
  // The unit 'binary' does the same, but takes a second to set up.
  fc.string({ unit: fc.integer({ min: 0, max: 0x10ffff }).map((point) => String.fromCodePoint(point)) }),
  fc.uint8Array(),
);
const key = fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', 'toString', 'hasOwnProperty'));
const plain = fc.letrec((tie) => ({
  value: fc.oneof({ maxDepth: 4 }, scalar, fc.array(tie('value')), fc.dictionary(key, tie('value'))),
})).value;

/** vitest compares texts much faster than byte arrays. */
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

describe('a copied value', () => {
  it('has the same encoding as the original, and knows its size', async () => {
    await fc.assert(
      fc.property(plain, (value) => {
        const copy = copyValue(value, 'value');
        expect(hex(encode(copy.value))).toBe(hex(encode(value)));
        expect(copy.bytes).toBe(encode(value).length);
      }),
      { numRuns: 500 },
    );
  });

  it('may be nested as deeply as the encoding allows', () => {
    const nested = (levels: number): unknown => (levels === 0 ? [] : [nested(levels - 1)]);
    expect(copyValue(nested(MAX_VALUE_DEPTH), 'it').bytes).toBe(encode(nested(MAX_VALUE_DEPTH)).length);
    expect(() => copyValue(nested(MAX_VALUE_DEPTH + 1), 'it')).toThrow('nested deeper than');
  });

  it('shares no object with the original', () => {
    const original = { list: [{ a: 1 }], bytes: new Uint8Array([1]) };
    const copy = copyValue(original, 'value').value as typeof original;
    original.list.push({ a: 2 });
    original.bytes[0] = 9;
    expect(copy).toEqual({ list: [{ a: 1 }], bytes: new Uint8Array([1]) });
  });

  it('hashes different values differently', () => {
    const hashes = new Set<number>();
    const values = [
      0,
      1,
      -1,
      '',
      'a',
      'b',
      [],
      [0],
      [0, 0],
      {},
      { a: 0 },
      { b: 0 },
      { a: 1 },
      null,
      undefined,
      true,
      false,
      1n,
      0.5,
    ];
    for (const value of values) hashes.add(copyValue(value, 'value').hash);
    expect(hashes.size).toBe(values.length);
  });

  it('has the pinned size and hash for a long string, whether or not it is ASCII', () => {
    const long = 'abc'.repeat(20_000);
    const copies = [long, `${long}é`, `é${long}`].map((text) => copyValue(text, 'value'));
    expect(copies.map(({ bytes, hash }) => [bytes, hash])).toEqual([
      [60004, 2094974815],
      [60006, -1466844883],
      [60006, -2066042949],
    ]);
  });

  it('is rejected with the path of the invalid part', () => {
    expect(() => copyValue({ a: [0, () => 1] }, 'the arguments of vote')).toThrow(
      'the arguments of vote.a[1] is a function',
    );
    expect(() => copyValue({ at: new Date(0) }, 'the batch')).toThrow('the batch.at is an instance of Date');
  });

  it('has the right size and hash even if a getter makes another copy', () => {
    const sneaky = {
      a: 1,
      get b() {
        copyValue('x'.repeat(1000), 'inner');
        return 2;
      },
    };
    expect(copyValue(sneaky, 'value').bytes).toBe(encode({ a: 1, b: 2 }).length);
  });
});

describe('a value that expands when it is copied', () => {
  const doubled = (levels: number, core: unknown): unknown =>
    levels === 0 ? core : doubled(levels - 1, levels % 2 === 0 ? [core, core] : { a: core, b: core });

  it.each([
    ['a number', 1],
    ['a long text', 'a'.repeat(1e5)],
    ['many bytes', new Uint8Array(1e5)],
  ])("is rejected, and the attempt counts as the code's work: %s, doubled 40 times", (_, core) => {
    const before = hostWork.steps;
    expect(() => copyValue(doubled(40, core), 'the batch')).toThrow('the batch has so many shared parts');
    expect(hostWork.steps - before).toBeGreaterThan(1e6);
    expect(copyValue([1], 'the next batch').bytes).toBe(4);
  });
});
