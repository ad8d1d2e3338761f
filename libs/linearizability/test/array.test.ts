import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatNamed, HistoryReader } from '../src/index.ts';

function read(text: string, piece = text.length): unknown {
  const format = formatNamed('kv');
  if (format === undefined) throw new Error('there is no kv model');
  const reader = new HistoryReader(format);
  for (let i = 0; i < text.length; i += piece) reader.push(text.slice(i, i + piece));
  return reader.end();
}

const put = (arg: string, call = 1): object => ({ client: 1, op: 'put', key: 'k', arg, call, ret: call + 1 });

test('a JSON array gives the same history as its lines, in any layout and in pieces of any size', async () => {
  const values = fc.array(fc.string({ unit: fc.constantFrom(...'a"\\[]{},\n '.split('')) }), {
    minLength: 1,
  });
  const property = fc.property(values, fc.nat(2), fc.integer({ min: 1, max: 50 }), (all, indent, piece) => {
    const operations = all.map(put);
    expect(read(`\uFEFF\n${JSON.stringify(operations, null, indent)}\n`, piece)).toEqual(
      read(operations.map((one) => JSON.stringify(one)).join('\n')),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

const ONE = JSON.stringify(put('a'));

test.each([
  [`\n[\n${ONE},\n{"client":1}\n]`, 'Line 4: `op` must be a string'],
  [`[\n${ONE},\n${ONE}`, 'Line 3: a bracket or a string is never closed'],
  [`[${ONE}]\n[${ONE}]`, 'Line 2: there is text after the array'],
])('an invalid array is refused with its line: %j', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test('a quoted time is read exactly', () => {
  const line =
    '{"client":1,"op":"put","key":"k","arg":"a","call":1790000000000000001,"ret":1790000000000000002}';
  expect(read(line.replace(/179\d+/g, '"$&"'))).toEqual(read(line));
});
