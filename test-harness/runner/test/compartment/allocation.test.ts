import { describe, expect, it } from 'vitest';
import { sandboxLayers } from '../../src/index.ts';
import { logsOfBody, runOne } from '../run/echo.ts';

/** True if this machine has a memory limit that a test can reach. */
const isBounded = sandboxLayers().includes('limits');

/**
 * Each of these allocates as much as `some`, which is 40 MB in a few elements. If that fails, there is still room for
 * everything else.
 */
const WAYS: Record<string, string> = {
  'a buffer': 'new ArrayBuffer(some.byteLength)',
  'a typed array': 'new Uint8Array(some.byteLength)',
  'a copy': 'new BigInt64Array(some)',
  'an instance of a class of its own': 'new (class extends Int32Array {})(some.byteLength / 4)',
  'a result of the constructor of an instance': 'new some.constructor(some.length)',
  'a slice': 'some.slice()',
  'a slice of a buffer': 'some.buffer.slice(0)',
  'an encoded text': `new TextEncoder().encode('a'.repeat(some.byteLength))`,
  'a mapped array': 'some.map((x) => x)',
  'a changed array': 'some.with(0, 1n)',
  'a reversed array': 'some.toReversed()',
  'a sorted array': 'some.toSorted()',
  'a slice without a species': 'bare(some).slice()',
  'a mapped array without a species': 'bare(some).map((x) => x)',
  'a filtered array without a species': 'bare(few).filter(() => true)',
  'a slice of a buffer without a species': 'bare(some.buffer).slice(0)',
  'a transferred buffer': 'new ArrayBuffer(8).transfer(some.byteLength)',
  'a fixed copy of a buffer': 'new ArrayBuffer(8).transferToFixedLength(some.byteLength)',
  'a resizable buffer': 'new ArrayBuffer(some.byteLength, { maxByteLength: some.byteLength })',
  'a resized buffer': 'grown(some.byteLength)',
  'a clone': 'structuredClone(some)',
  'decoded hex': `Uint8Array.fromHex(text ??= 'ab'.repeat(some.byteLength / 8))`,
  'decoded base64': `Uint8Array.fromBase64(text ??= 'abcd'.repeat(some.byteLength / 16))`,
};

/** One case for each kind of guard. The full run tries all of them. */
const USUAL = new Set([
  'a buffer',
  'a slice',
  'an encoded text',
  'a slice without a species',
  'a resized buffer',
]);
const isFull = process.env['LOCKSTEP_FULL'] === '1';

describe('a failed allocation', () => {
  it.each(Object.entries(WAYS).filter(([what]) => isFull || USUAL.has(what)))(
    'ends the run, even if the code tries to catch it: %s',
    async (_what, make) => {
      const code = `export default () => {
      const some = new BigInt64Array(5_000_000);
      const few = new BigInt64Array(500_000);
      const bare = (value: any) => Object.defineProperty(value, 'constructor', { value: undefined });
      const grown = (size: number) => {
        const buffer = new ArrayBuffer(0, { maxByteLength: size });
        buffer.resize(size);
        return buffer;
      };
      let text: string | undefined;
      const held: any[] = [];
      while (held.length < 9) held.push(new Uint8Array(some.byteLength));
      try {
        for (let bytes = 0; bytes < 16 * some.byteLength; bytes += held.at(-1).byteLength) held.push(${make});
      } catch {}
      return {};
    };`;
      const row = await runOne(code, {
        limits: { heapMb: 32, sliceMs: 20_000 },
        areLost: true,
      });
      const death = { status: 'fail', kind: 'crash', property: 'bounded memory' };
      expect(row.verdict).toMatchObject(isBounded ? death : { status: 'pass' });
    },
  );

  it("isn't confused with other errors", async () => {
    const logs = await logsOfBody(`
      const name = (act: () => unknown) => { try { return act(); } catch (error) { return (error as Error).name; } };
      const bytes = new Uint8Array([3, 1, 2]);
      const calls = [() => new Uint8Array(-1), () => new ArrayBuffer(2 ** 60), () => Uint8Array(1)];
      console.log(calls.map(name).join(' '));
      console.log(bytes instanceof Uint8Array, bytes.constructor === Uint8Array, bytes.slice(1) instanceof Uint8Array);
      console.log(Object.getPrototypeOf(bytes) === Uint8Array.prototype, Object.prototype.toString.call(bytes));
      console.log(Uint8Array.from([1, 2]).map((x) => 2 * x).join(), Uint8Array.name, Uint8Array.BYTES_PER_ELEMENT);`);
    expect(logs).toEqual([
      'RangeError RangeError TypeError',
      'true true true',
      'true [object Uint8Array]',
      '2,4 Uint8Array 1',
    ]);
  });
});
