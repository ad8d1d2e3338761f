import * as fc from 'fast-check';
import { expect } from 'vitest';
import { fuzz } from '../../../../test-harness/test/fuzz.ts';
import { MAX_ARGUMENTS, MAX_LINE_BYTES, MAX_STRING_BYTES } from '../../src/redis/limits.ts';
import { encodeReply, RedisError } from '../../src/redis/reply.ts';
import { RequestReader } from '../../src/redis/request-reader.ts';
import type { Request } from '../../src/redis/request-reader.ts';

const bytes = fc.uint8Array({ maxLength: 12 }).map((array) => Buffer.from(array).toString('latin1'));
const syntax = fc.constantFrom(
  ...'*$-019 \t"\'\\x\r\n\xa0'.split(''),
  '\r\n',
  '*1\r\n',
  '*2\r\n',
  '$1\r\n',
  '$0\r\n',
);
const request = fc.array(fc.oneof(bytes, syntax), { minLength: 1, maxLength: 5 });
const near = (limit: number): fc.Arbitrary<number> => fc.integer({ min: limit - 2, max: limit + 2 });

/** The sizes of the chunks in which the input arrives. The rest comes as a socket would deliver it. */
const chunking = fc.array(fc.oneof(fc.integer({ min: 1, max: 9 }), near(MAX_LINE_BYTES)), { maxLength: 60 });

/** Returns the commands and the refusals, up to the first protocol error. */
function parse(text: string, sizes: readonly number[], isTrusted = true): (Request | string)[] {
  const reader = new RequestReader();
  reader.isTrusted = isTrusted;
  const input = Buffer.from(text, 'latin1');
  const parsed: (Request | string)[] = [];
  try {
    for (let from = 0, n = 0; from < input.length; n++) {
      reader.push(input.subarray(from, (from += sizes[n] ?? 65_536)));
      for (let taken = reader.take(3); taken.length > 0; taken = reader.take(3))
        parsed.push(...taken.map((one) => (one instanceof RedisError ? one.message : one)));
    }
  } catch (error) {
    if (!(error instanceof RedisError)) throw error;
    expect(error.message).toMatch(/^ERR Protocol error: /);
    parsed.push(error.message);
  }
  return parsed;
}

const long = fc.oneof(
  near(MAX_STRING_BYTES).map((length) => ['set', 'x'.repeat(length), 'after']),
  near(MAX_ARGUMENTS).map((count) => ['del', ...Array.from({ length: count }, () => '\r\n')]),
);

fuzz(
  'each command comes out as it was sent or is refused, whatever its neighbours and chunks',
  fc.tuple(fc.array(fc.oneof({ arbitrary: request, weight: 20 }, long), { maxLength: 8 }), chunking),
  ([requests, sizes]) => {
    const expected = requests.map((words) => {
      if (words.length - 1 > MAX_ARGUMENTS)
        return `ERR a command can't have more than ${MAX_ARGUMENTS} arguments`;
      const isTooLong = words.some(({ length }) => length > MAX_STRING_BYTES);
      return isTooLong ? `ERR a key or value can't have more than ${MAX_STRING_BYTES} bytes` : words;
    });
    const parsed = parse(requests.map((words) => encodeReply(words, 2)).join(''), sizes);
    expect(JSON.stringify(parsed)).toBe(JSON.stringify(expected));
  },
);

const escaped = (word: string): string =>
  `"${Buffer.from(word, 'latin1').toString('hex').replace(/../g, '\\x$&')}"`;

fuzz('an inline command can spell any bytes', fc.tuple(request, chunking), ([words, sizes]) => {
  expect(parse(`${words.map(escaped).join(' ')}\r\n`, sizes)).toEqual([words]);
});

const piece = fc.oneof(
  { arbitrary: syntax, weight: 8 },
  { arbitrary: request.map((words) => encodeReply(words, 2)), weight: 4 },
  bytes,
  fc
    .tuple(fc.constantFrom('*', '$'), fc.bigInt(-(2n ** 34n), 2n ** 34n))
    .map(([type, n]) => `${type}${n}\r\n`),
  fc
    .tuple(fc.array(syntax, { minLength: 1, maxLength: 3 }), fc.oneof(fc.nat(20_000), near(MAX_LINE_BYTES)))
    .map(([texts, times]) => texts.join('').repeat(times)),
);

fuzz(
  'any bytes give commands, refusals or a protocol error, and the same ones in any chunks',
  fc.tuple(fc.array(piece, { maxLength: 12 }), chunking, fc.boolean()),
  ([pieces, sizes, isTrusted]) => {
    const text = pieces.join('');
    expect(JSON.stringify(parse(text, sizes, isTrusted))).toBe(
      JSON.stringify(parse(text, [text.length], isTrusted)),
    );
  },
);
