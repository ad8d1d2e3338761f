import { Buffer, isUtf8 } from 'node:buffer';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeStream, decodeText, encodingNamed, UnreadableText } from '../../src/submission/decode-text.ts';

type Outcome = string | Pick<UnreadableText, 'problem' | 'line'>;

const RUNS = { seed: 1, numRuns: 300 };
const latin = (text: string): Buffer => Buffer.from(text, 'latin1');

const SAVE = {
  'utf-8': (text: string): Buffer => Buffer.from(text),
  'utf-16le': (text: string): Buffer => Buffer.from(text, 'utf16le'),
  'utf-16be': (text: string): Buffer => Buffer.from(text, 'utf16le').swap16(),
};
const unicode = fc.constantFrom('utf-8', 'utf-16le', 'utf-16be');
const named = fc.constantFrom(undefined, 'utf-8', 'utf-16be', 'windows-1252', 'gbk');
const cuts = fc.array(fc.integer({ min: 0, max: 4 }), { maxLength: 40 });
const line = fc.string({
  unit: fc.constantFrom('a', ',', ' ', 'é', '李', '😀', '\ufffd', '\u0a0d'),
  minLength: 1,
});
const lines = fc.array(fc.tuple(line, fc.constantFrom('\n', '\r\n', '\r')).map((parts) => parts.join('')));

async function outcomeOf(decode: () => string | Promise<string>): Promise<Outcome> {
  try {
    return await decode();
  } catch (error) {
    if (error instanceof UnreadableText) return { problem: error.problem, line: error.line };
    throw error;
  }
}

/** Decodes the bytes at once and in pieces of these lengths, which must agree. */
async function read(
  bytes: Buffer,
  encoding?: string,
  lengths: readonly number[] = [1, 1, 1],
): Promise<Outcome> {
  let at = 0;
  const pieces = [...lengths, bytes.length].map((length) => bytes.subarray(at, (at += length)));
  const streamed = await outcomeOf(async () => {
    let text = '';
    for await (const piece of decodeStream(Readable.from(pieces), { encoding })) text += piece;
    return text;
  });
  expect(await outcomeOf(() => decodeText(bytes, encoding))).toEqual(streamed);
  return streamed;
}

describe('the encoding of a file', () => {
  it('is that of its byte order mark, whatever is named', async () => {
    const holds = fc.property(lines, unicode, named, cuts, async (all, saved, name, lengths) => {
      expect(await read(SAVE[saved](`\ufeff${all.join('')}`), name, lengths)).toBe(all.join(''));
    });
    await fc.assert(holds, RUNS);
  });

  it('is otherwise the one that is named', async () => {
    const holds = fc.property(lines, unicode, cuts, async (all, saved, lengths) => {
      expect(await read(SAVE[saved](all.join('')), saved, lengths)).toBe(all.join(''));
    });
    await fc.assert(holds, RUNS);
  });

  it('is otherwise UTF-8, so any other bytes are refused', async () => {
    const byte = fc.constantFrom(0, 0x0a, 0x61, 0x61, 0x80, 0xa9, 0xbd, 0xbf, 0xc3, 0xed, 0xef, 0xf0);
    const holds = fc.property(fc.array(byte, { maxLength: 6 }), cuts, async (all, lengths) => {
      const bytes = Buffer.from(all);
      const isText = isUtf8(bytes) && !bytes.includes(0);
      expect(await read(bytes, undefined, lengths)).toEqual(isText ? bytes.toString() : expect.any(Object));
    });
    await fc.assert(holds, RUNS);
  });

  it.each([
    ['windows-1252', 'J\xfcrgen O\x92Brien \x96 \x80', 'Jürgen O’Brien – €'],
    ['windows-1250', '\xa3ukasz', 'Łukasz'],
    ['macintosh', 'Bj\x9arn M\x9fller', 'Björn Müller'],
    ['windows-1251', '\xc8\xe2\xe0\xed', 'Иван'],
    ['gbk', '\xc0\xee\xe6\xc3', '李婷'],
    ['shift_jis', '\x8eR\x93c\x91\xbe\x98Y', '山田太郎'],
  ])('is %s only if that is named', async (encoding, bytes, text) => {
    expect(await read(latin(`name\n${bytes}`), encoding)).toBe(`name\n${text}`);
    expect(await read(latin(`name\n${bytes}`))).toEqual({ problem: 'invalid', line: 2 });
  });

  it('has a standard name', () => {
    const labels = ['latin1', ' CP1252', 'GB2312', 'utf8', 'cp850', 'iso-2022-kr'];
    expect(labels.map(encodingNamed)).toEqual([
      'windows-1252',
      'windows-1252',
      'gbk',
      'utf-8',
      undefined,
      undefined,
    ]);
  });
});

describe('a refusal', () => {
  it('names the line of the first invalid character, and not that of a real U+FFFD', async () => {
    const holds = fc.property(lines, lines, unicode, cuts, async (before, after, saved, lengths) => {
      const invalid = saved === 'utf-8' ? latin('\xff') : SAVE[saved]('\udc00');
      const parts = [SAVE[saved](`\ufeff${before.join('')}`), invalid, SAVE[saved](after.join('')), invalid];
      const refusal = { problem: 'damaged', line: before.length + 1 };
      expect(await read(Buffer.concat(parts), undefined, lengths)).toEqual(refusal);
    });
    await fc.assert(holds, RUNS);
  });

  it('names the line in a code page, and the line of a character that is cut off', async () => {
    expect(await read(latin('\xc0\xee\n\xc0\xee\n\xc0\n'), 'gbk')).toEqual({ problem: 'invalid', line: 3 });
    expect(await read(latin('a\n\xe6\x9d'))).toEqual({ problem: 'invalid', line: 2 });
  });

  it.each([undefined, 'windows-1252'])('catches UTF-16 without a mark, if the name is %s', async (name) => {
    expect(await read(SAVE['utf-16le']('id\n1\n'), name)).toEqual({ problem: 'nul', line: 1 });
    expect(await read(SAVE['utf-16be']('id\n1\n'), name)).toEqual({ problem: 'nul', line: 1 });
  });

  it('catches UTF-8 that a named encoding would garble', async () => {
    const names = fc.constantFrom('windows-1252', 'gbk', 'shift_jis', 'utf-16le');
    const holds = fc.property(lines, names, cuts, async (all, name, lengths) => {
      const outcome = await read(Buffer.from(all.join('')), name, lengths);
      if (typeof outcome === 'string') expect(outcome).toBe(all.join(''));
    });
    await fc.assert(holds, RUNS);
    expect(await read(Buffer.from('a\nb\n李婷\n'), 'gbk')).toEqual({ problem: 'ambiguous', line: 3 });
    expect(await read(Buffer.from('a\nb\n'), 'gbk')).toBe('a\nb\n');
  });

  it('offers a setting only where it can help', () => {
    expect(String(new UnreadableText('invalid', 2, 'utf-8').describe('a.txt'))).toBe(
      "a.txt, line 2, isn't valid UTF-8. Save the file as UTF-8.",
    );
    expect(String(new UnreadableText('invalid', 2, 'gbk').describe('a.txt', '--encoding'))).toContain(
      'Correct "--encoding gbk"',
    );
    expect(String(new UnreadableText('damaged', 2, 'utf-8').describe('a.txt', '--encoding'))).not.toContain(
      '--encoding',
    );
  });
});
