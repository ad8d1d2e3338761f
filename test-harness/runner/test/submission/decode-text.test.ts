import { Buffer } from 'node:buffer';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeText } from '../../src/submission/decode-text.ts';

const latin = (text: string): Uint8Array => Buffer.from(text, 'latin1');

describe('a text file', () => {
  it('reads the same in UTF-8 and UTF-16, with or without a byte order mark', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme', minLength: 1 }), (text) => {
        const marked = `\ufeff${text}`;
        const big = Buffer.from(marked, 'utf16le').swap16();
        for (const bytes of [Buffer.from(text), Buffer.from(marked), Buffer.from(marked, 'utf16le'), big])
          expect(decodeText(bytes)).toMatchObject({ ok: true, text });
      }),
      { seed: 1, numRuns: 200 },
    );
    const plain = 'id\tname\r\n1001\tJane Doe\r\n';
    expect(decodeText(Buffer.from(plain, 'utf16le'))).toMatchObject({ text: plain, encoding: 'utf-16le' });
  });

  it.each([
    ['windows-1252', 'Fran\xe7ois M\xfcller', 'François Müller'],
    ['windows-1252', 'Jos\xe9 Pe\xf1a', 'José Peña'],
    ['windows-1252', 'J\xf6rg Gro\xdf,Se\xe1n', 'Jörg Groß,Seán'],
    ['windows-1252', 'J\xfcrgen O\x92Brien \x96 \x93x\x94', 'Jürgen O’Brien – “x”'],
    ['windows-1250', '\xa3ukasz', 'Łukasz'],
    ['macintosh', 'Bj\x9arn M\x9fller', 'Björn Müller'],
    ['windows-1251', '\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2', 'Иван Петров'],
    ['gb18030', '\xd5\xc5\xce\xb0,\xcd\xf5\xb7\xbc', '张伟,王芳'],
    ['shift_jis', '\x8eR\x93c\x91\xbe\x98Y', '山田太郎'],
  ])('is read in %s where that alone makes words: %j', (encoding, bytes, text) => {
    expect(decodeText(latin(bytes))).toEqual({ ok: true, encoding, text });
  });

  it("isn't guessed at if two code pages both give plausible words", () => {
    expect(decodeText(latin('id,name\n1,Pe\xf1a\n'))).toEqual({
      ok: false,
      line: 2,
      reason:
        'is not UTF-8 text: it could say "1,Peña" (windows-1252) or "1,Peńa" (windows-1250); ' +
        'save the file as UTF-8 (in a spreadsheet: "CSV UTF-8")',
    });
    expect(decodeText(latin('J\xf6rg\nPe\xf1a\n'))).toMatchObject({
      reason: expect.stringContaining('it could say "Peña" (windows-1252) or "Peńa"') as string,
    });
    expect(decodeText(latin('Pe\xf1a'), 'windows-1252')).toMatchObject({ text: 'Peña' });
  });

  it('must have a single encoding, and a line in another one is reported', () => {
    const mixed = Buffer.concat([Buffer.from('Zoë\nAnn\n'), latin('Zo\xeb\n')]);
    expect(decodeText(mixed)).toMatchObject({
      ok: false,
      line: 3,
      reason: expect.stringContaining('other lines') as string,
    });
  });
});

it('names the line of one invalid byte in Unicode text, and suggests no code page', () => {
  const utf8 = Buffer.concat([Buffer.from('name\nJosé Müller'), Buffer.from([0xff])]);
  expect(decodeText(utf8)).toMatchObject({
    ok: false,
    line: 2,
    reason: expect.stringContaining('not valid UTF-8'),
  });
  expect(decodeText(Buffer.from('\ufeffa\nb\n\ud800c', 'utf16le'))).toMatchObject({ ok: false, line: 3 });
});
