import { symlinkSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { JobFolder } from './support/job-folder.ts';

const latin = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const TEXT = 'Übung macht den Meister\n';
const COUNTS = ['Meister 1', 'den 1', 'macht 1', 'Übung 1'];

describe('the input of a job', () => {
  const folder = new JobFolder();

  const count = async (content: string | Uint8Array, encoding?: string): Promise<string[]> => {
    const how = encoding === undefined ? {} : { encoding };
    return (await folder.runHere('word-count', [folder.write('text.txt', content)], how)).sort();
  };

  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
    ['UTF-16 without a mark', Buffer.from(TEXT, 'utf16le')],
    ['UTF-16 with the large byte first', Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16()],
    ['a Windows code page', latin(TEXT)],
    ['UTF-8, compressed with gzip', gzipSync(TEXT)],
    ['two compressed parts', Buffer.concat([gzipSync(TEXT.slice(0, 9)), gzipSync(TEXT.slice(9))])],
    ['a Windows code page, compressed with gzip', gzipSync(latin(TEXT))],
  ])('may be in %s', async (_, bytes) => {
    expect(await count(bytes)).toEqual(COUNTS);
  });

  it("is read in the given code page if that can't be detected", async () => {
    await expect(count(latin('Pe\xf1a\n'))).rejects.toThrow(
      /text\.txt, line 1, .* it could say "Peña" \(windows-1252\) or "Peńa".*--encoding windows-1252\.$/,
    );
    expect(await count(latin('Pe\xf1a\n'), 'windows-1250')).toEqual(['Peńa 1']);
    expect(await count('Peña\n', 'windows-1250')).toEqual(['Peña 1']);
  });

  it.each([
    ['in the middle', `${'Caf\xc3\xa9\n'.repeat(200)}bad \xff\n${'Caf\xc3\xa9\n'.repeat(200)}`, 201],
    ['after the first megabyte', `${'Caf\xc3\xa9 au lait\n'.repeat(80_000)}\xff`, 80_001],
    ['in the only line with accents', 'one\nCaf\xc3\xa9\xff\n', 2],
    ['at the end, where a character is cut off', 'Caf\xc3\xa9\r\nCaf\xc3', 2],
    ['in ASCII with a byte order mark', '\xef\xbb\xbfone\n\xff\xff\xff', 2],
  ])('is rejected with the line of an invalid byte %s', async (_, text, line) => {
    const refusal = await count(latin(text)).catch(String);
    expect(refusal).toContain(`is UTF-8, but line ${line} has an invalid byte`);
    expect(refusal).not.toContain('windows');
  });

  it('keeps its valid UTF-8 whichever encoding is named for the invalid bytes', async () => {
    const text = latin(`${'Caf\xc3\xa9\n'.repeat(9)}Caf\xe9\n`);
    expect(await count(text, 'utf-8')).toEqual(['Caf 1', 'Café 9']);
    expect(await count(text, 'windows-1252')).toEqual(['Café 10']);
  });

  it('is recognized as UTF-8 even if a character spans two pieces', async () => {
    expect(await count(`${' '.repeat((1 << 20) - 1)}Übung`)).toEqual(['Übung 1']);
  });

  it.each([
    ['a zip archive', latin('PK\x03\x04\x14\0'), /text\.txt is a zip archive, .*: unpack it first\.$/],
    ['compressed with xz', latin('\xfd7zXZ\0\0'), /text\.txt is compressed with xz/],
    ['a packed tar archive', gzipSync(`${'a'.repeat(257)}ustar\0`), /text\.txt is a tar archive/],
    ['cut off', gzipSync(TEXT).subarray(0, 20), /text\.txt can't be read: unexpected end of file/],
    ['a picture', latin('\x89PNG\r\n\x1a\n\0\0\0\rIHDR'), /text\.txt is not a readable text file/],
  ])('is refused by name when it is %s', async (_, bytes, why) => {
    await expect(count(bytes)).rejects.toThrow(why);
  });

  it('includes all files below a folder, except hidden files and job outputs', async () => {
    folder.write('in/one.txt', 'one\n');
    folder.write('in/below/deeper/two.txt', 'two\n');
    folder.write('in/.git/config', 'hidden\n');
    folder.write('in/counts/.mr/job.json', '{}');
    folder.write('in/counts/part-00000', 'output 1\n');
    symlinkSync('..', folder.in('in/below/up'));
    expect((await folder.runHere('word-count', [folder.in('in')])).sort()).toEqual(['one 1', 'two 1']);
    expect(await folder.runHere('word-count', [folder.in('in/counts')])).toEqual(['output 1']);
  });

  it("leaves out Hadoop's metadata unless it is named, but keeps other names with an underscore", async () => {
    for (const name of ['a/_logs/history/job', 'b/_temporary/0/part-00000', 'c/_SUCCESS', 'd/_metadata'])
      folder.write(`jobs/${name}`, 'metadata\n');
    for (const name of ['a/text', 'd/part-r-00000', '_posts/_index.md'])
      folder.write(`jobs/${name}`, 'data\n');
    expect(await folder.runHere('word-count', [folder.in('jobs')])).toEqual(['data 3']);
    expect(await folder.runHere('word-count', [folder.in('jobs/a/_logs')])).toEqual(['metadata 1']);
  });

  it('is refused if it is missing, listed twice or empty', async () => {
    const text = folder.write('in/text.txt', TEXT);
    await expect(folder.runHere('word-count', [folder.in('none.txt')])).rejects.toThrow(
      /There is no input .*none\.txt\./,
    );
    await expect(folder.runHere('word-count', [text, folder.in('in')])).rejects.toThrow(/is listed twice/);
    folder.write('empty/.hidden', '');
    await expect(folder.runHere('word-count', [folder.in('empty')])).rejects.toThrow(
      /There are no input files/,
    );
  });
});
