import { symlinkSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { InputOptions } from '../src/job-spec.ts';
import { JobFolder, shell } from './support/job-folder.ts';

const latin = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const TEXT = 'Übung macht den Meister\n';
const WESTERN = { encoding: 'windows-1252' };
const COUNTS = ['Meister 1', 'den 1', 'macht 1', 'Übung 1'];

describe('the input of a job', () => {
  const folder = new JobFolder();

  const count = async (content: string | Uint8Array, how: InputOptions = {}): Promise<string[]> =>
    (await folder.runHere('word-count', [folder.write('text.txt', content)], how)).sort();

  it.each<[string, Uint8Array, InputOptions?]>([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a byte order mark, whatever is named', Buffer.from(`\uFEFF${TEXT}`), { encoding: 'gbk' }],
    ['UTF-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
    ['UTF-16 without a mark, if that is named', Buffer.from(TEXT, 'utf16le'), { encoding: 'utf-16le' }],
    ['UTF-16 with the large byte first', Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16()],
    ['a code page that is named', latin(TEXT), WESTERN],
    ['UTF-8, compressed with gzip', gzipSync(TEXT)],
    ['two compressed parts', Buffer.concat([gzipSync(TEXT.slice(0, 9)), gzipSync(TEXT.slice(9))])],
    ['a named code page, compressed with gzip', gzipSync(latin(TEXT)), WESTERN],
  ])('may be in %s', async (_, bytes, how = {}) => {
    expect(await count(bytes, how)).toEqual(COUNTS);
  });

  it.each(['\n', '\r\n', '\r'])('may end its lines with %j', async (end) => {
    const input = folder.write('text.txt', `one${end}two${end}`);
    expect((await folder.runHere('sort', [input])).sort()).toEqual(['one', 'two']);
  });

  it('is read in the code page that is named, and in no other', async () => {
    await expect(count(latin('Pe\xf1a\n'))).rejects.toThrow(/text\.txt, line 1, .*"--encoding"/);
    expect(await count(latin('Pe\xf1a\n'), { encoding: 'windows-1250' })).toEqual(['Peńa 1']);
    expect(await count(latin('\x8aimon\n'), WESTERN)).toEqual(['Šimon 1']);
  });

  it('is refused if it is UTF-8, but a code page is named', async () => {
    await expect(count('one\nPeña\n', WESTERN)).rejects.toThrow('line 2, could be UTF-8 or windows-1252');
  });

  it('has no record if it is only a byte order mark', async () => {
    const inputs = [folder.write('mark.txt', '\uFEFF'), folder.write('text.txt', 'x\n')];
    expect(await folder.runHere('sort', inputs)).toEqual(['x']);
  });

  it('is refused if it is UTF-16 without a mark, or a part of it is', async () => {
    const appended = Buffer.from('two\r\n', 'utf16le');
    await expect(count(appended)).rejects.toThrow(/line 1, has a NUL.*"--encoding utf-16le"/);
    await expect(count(Buffer.concat([latin('one\n'.repeat(900)), appended]))).rejects.toThrow('line 901,');
  });

  it.each([
    ['in the middle', `${'Caf\xc3\xa9\n'.repeat(200)}bad \xff\n${'Caf\xc3\xa9\n'.repeat(200)}`, 201],
    ['after the first megabyte', `${'Caf\xc3\xa9 au lait\n'.repeat(80_000)}\xff`, 80_001],
    ['at the end, where a character is cut off', 'Caf\xc3\xa9\r\nCaf\xc3', 2],
    ['in ASCII with a byte order mark', '\xef\xbb\xbfone\n\xff\xff\xff', 2],
  ])('is rejected with the line of an invalid byte %s', async (_, text, line) => {
    await expect(count(latin(text))).rejects.toThrow(
      new RegExp(`line ${line}, isn't valid.*--replace-invalid`),
    );
  });

  it('may have invalid bytes only on request', async () => {
    const text = latin(`${'Caf\xc3\xa9\n'.repeat(9)}Caf\xe9\n`);
    await expect(count(text, { encoding: 'utf-8' })).rejects.toThrow('line 10');
    expect(await count(text, { replacesInvalid: true })).toEqual(['Caf 1', 'Café 9']);
    expect(await count(latin('\xc0\xee \xff\n'), { encoding: 'gbk', replacesInvalid: true })).toEqual([
      '李 1',
    ]);
  });

  it('is recognized as UTF-8 even if a character spans two pieces', async () => {
    expect(await count(`${' '.repeat((1 << 20) - 1)}Übung`)).toEqual(['Übung 1']);
  });

  it.each(['BMW', 'GIF', 'MZ', 'FORM'])('may start with %s, as a binary format does', async (word) => {
    expect(await count(`${word} ${word} ${word}\n`)).toEqual([`${word} 3`]);
  });

  it.each([
    ['a zip archive', latin('PK\x03\x04\x14\0'), /text\.txt is a \.zip file, .*: unpack it first\.$/],
    ['compressed with xz', latin('\xfd7zXZ\0\0'), /text\.txt is a \.xz file/],
    ['a compressed PDF', gzipSync('%PDF-1.4\n'), /text\.txt is a \.pdf file/],
    ['cut off', gzipSync(TEXT).subarray(0, 20), /text\.txt can't be read: unexpected end of file/],
    ['a picture', latin('\x89PNG\r\n\x1a\n\0\0\0\rIHDR'), /text\.txt, line 3, has a NUL/],
  ])('is refused by name when it is %s, even if a code page accepts its bytes', async (_, bytes, why) => {
    await expect(count(bytes, WESTERN)).rejects.toThrow(why);
  });

  it.each(['tar', 'tar.gz'])('is refused if it is a .%s archive', async (format) => {
    folder.write('inner.txt', TEXT);
    const archive = shell('tar -cf - -C "$1" inner.txt', folder.path);
    await expect(count(format === 'tar' ? archive : gzipSync(archive))).rejects.toThrow(/is a \.tar/);
  });

  it('is refused if the named encoding is unknown', async () => {
    await expect(
      folder.run('word-count', [folder.write('text.txt', TEXT)], { encoding: 'cp850' }),
    ).rejects.toThrow('There is no encoding cp850.');
  });

  it('includes all files below a folder, except hidden files', async () => {
    folder.write('in/one.txt', 'one\n');
    folder.write('in/below/deeper/two.txt', 'two\n');
    folder.write('in/.git/config', 'hidden\n');
    symlinkSync('..', folder.in('in/below/up'));
    expect((await folder.runHere('word-count', [folder.in('in')])).sort()).toEqual(['one 1', 'two 1']);
  });

  it("may be a folder with the job's own outputs in it, but not with another job's", async () => {
    folder.write('in/one.txt', 'one\n');
    const run = (out: string, input = 'in') =>
      folder.run('word-count', [folder.in(input)], { out: folder.in(out), workers: 'sequential' });
    await run('in/counts');
    expect(await run('in/counts')).toMatchObject({ end: 'finished-before' });
    await expect(run('total')).rejects.toThrow(/counts holds another job's outputs/);
    await expect(run('in/counts', 'in/counts/part-00000')).rejects.toThrow(/contains the input/);
    expect(await folder.runHere('word-count', [folder.in('in/counts')])).toEqual(['one 1']);
  });

  it('counts toward the limit on map tasks with the size that it unpacks to', async () => {
    const half = gzipSync('a\n'.repeat(300_000));
    const inputs = [folder.write('a.gz', half), folder.write('b.gz', half)];
    await expect(folder.run('sort', inputs, { splitBytes: 1 })).rejects.toThrow('at most 1000000 map tasks');
  });

  it("leaves out Hadoop's metadata unless it is named, but keeps other names with an underscore", async () => {
    for (const name of ['a/_logs/history/job', 'b/_temporary/0/part-00000', 'c/_SUCCESS', 'd/_metadata'])
      folder.write(`jobs/${name}`, 'metadata\n');
    for (const name of ['a/text', 'd/part-r-00000', '_posts/_index.md', 'c/_notes.txt'])
      folder.write(`jobs/${name}`, 'data\n');
    expect(await folder.runHere('word-count', [folder.in('jobs')])).toEqual(['data 4']);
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
