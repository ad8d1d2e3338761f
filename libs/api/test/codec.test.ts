import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decode, encode, NotPlainData } from '../src/index.ts';
import { integerSize, utf8Size, varintSize } from '../src/codec.ts';
import { plain } from './plain.ts';

describe('the canonical encoding', () => {
  it('decodes to the original value', async () => {
    await fc.assert(
      fc.property(plain, (value) => {
        expect(decode(encode(value))).toEqual(normalised(value));
      }),
    );
  });

  it('encodes every NaN as the same bytes', () => {
    const view = new DataView(new ArrayBuffer(8));
    const nans = [0x7ff8_0000_0000_0000n, 0xfff8_0000_0000_0000n, 0x7ff8_0000_0000_0001n].map((bits) => {
      view.setBigUint64(0, bits);
      return view.getFloat64(0);
    });
    expect(new Set(nans.map((nan) => encode(nan).join(' '))).size).toBe(1);
  });

  it('keeps a key named __proto__ as a plain key', () => {
    const value = JSON.parse('{"__proto__": 1}') as unknown;
    expect(Object.keys(decode(encode(value)) as object)).toEqual(['__proto__']);
    expect(Object.getPrototypeOf(decode(encode(value)))).toBe(Object.prototype);
  });

  it('uses as many bytes for an integer as integerSize predicts', async () => {
    await fc.assert(
      fc.property(fc.maxSafeInteger(), (n) => {
        expect(encode(n).length).toBe(Object.is(n, -0) ? 9 : 1 + integerSize(n));
      }),
    );
  });

  it('measures strings in UTF-8 bytes', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        expect(utf8Size(text)).toBe(new TextEncoder().encode(text).length);
      }),
    );
  });

  it('measures long strings of the same length separately', () => {
    const texts = ['a', 'é', 'é', 'a'].map((last) => 'a'.repeat(9999) + last);
    expect(texts.map(utf8Size)).toEqual([10_000, 10_001, 10_001, 10_000]);
  });

  it('encodes a long string the same way as its short pieces', async () => {
    const content = (text: string): string => String(encode(text).slice(1 + varintSize(utf8Size(text))));
    const pieces = fc.array(
      fc.oneof(fc.string({ maxLength: 20 }), fc.constantFrom('\ufeff', 'é', '\u0000', '😀')),
      { minLength: 5, maxLength: 40 },
    );
    await fc.assert(
      fc.property(pieces, (short) => {
        const long = short.join('');
        expect(decode(encode(long))).toBe(long);
        expect(content(long)).toBe(
          short
            .filter((text) => text !== '')
            .map(content)
            .join(','),
        );
      }),
    );
  });

  it('decodes any string without using much more memory than its characters need', () => {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc') as () => void;
    const bytes = encode('\u00ff\u0001'.repeat(2 ** 20));
    collectGarbage();
    const before = process.memoryUsage().heapUsed;
    const text = decode(bytes);
    collectGarbage();
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(3 * 2 ** 21);
    expect(text).toHaveLength(2 ** 21);
  });

  it('rejects anything that is not plain data, and reports the path', () => {
    expect(() => encode({ entries: [{ command: () => 1 }] }, 'args')).toThrow(
      new NotPlainData('args.entries[0].command is a function; only plain data can be sent or stored'),
    );
    expect(() => encode(new Map())).toThrow('value is an instance of Map');
    const cyclic: Record<string, unknown> = {};
    cyclic['self'] = cyclic;
    expect(() => encode(cyclic)).toThrow('or cyclic');
  });

  it('rejects invalid bytes instead of guessing', async () => {
    await fc.assert(
      fc.property(plain, fc.nat(), (value, cut) => {
        const bytes = encode(value);
        const shorter = bytes.slice(0, cut % bytes.length);
        expect(() => decode(shorter)).toThrow(RangeError);
      }),
    );
    expect(() => decode(new Uint8Array([200]))).toThrow('unknown tag 200');
  });
});

/** Decoded objects always have Object.prototype, even if the original had no prototype. */
function normalised(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalised);
  if (value instanceof Uint8Array || typeof value !== 'object' || value === null) return value;
  const copy = {};
  for (const [key, item] of Object.entries(value)) {
    Object.defineProperty(copy, key, {
      value: normalised(item),
      writable: true,
      enumerable: true,
      configurable: true,
    });
  }
  return copy;
}
