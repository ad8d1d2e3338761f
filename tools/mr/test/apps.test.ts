import { describe, expect, it } from 'vitest';
import { AppError, SHIPPED_APPS } from '../src/index.ts';
import { awkCount, JobFolder, shell } from './support/job-folder.ts';

const linesOf = (bytes: Buffer): string[] => String(bytes).trimEnd().split('\n');

describe('the shipped applications', () => {
  const folder = new JobFolder();

  it('count words as awk does', async () => {
    const text = await folder.generate(200_000);
    expect((await folder.runHere('word-count', [text])).sort()).toEqual(linesOf(awkCount(text)).sort());
  });

  it.each([
    ['in any script', 'naïve don’t 木 naïve\nplain, don’t\n', ['don 2', 'naïve 2', 'plain 1', 't 2', '木 1']],
    ['whose accents are characters of their own', 'U\u0308bung, \u00dcbung\n', ['\u00dcbung 2']],
    ['with marks that no letter is made with', 'हिन्दी हिन्दी\n', ['हिन्दी 2']],
    ['of lines that Windows has ended', '\uFEFFone two\r\ntwo\r\n', ['one 1', 'two 2']],
  ])('find words %s', async (_, text, counts) => {
    expect((await folder.runHere('word-count', [folder.write('text.txt', text)])).sort()).toEqual(
      counts.sort(),
    );
  });

  it('index words by their files', async () => {
    const one = folder.write('one.txt', 'apple pear\napple\n');
    const two = folder.write('two.txt', 'pear fig\n');
    expect((await folder.runHere('indexer', [two, one])).sort()).toEqual([
      `apple 1 ${one}`,
      `fig 1 ${two}`,
      `pear 2 ${one},${two}`,
    ]);
  });

  it('grep as grep does', async () => {
    const text = await folder.generate(100_000);
    const found = await folder.runHere('grep', [text], { options: { pattern: '\\bst[ae]', flags: 'i' } });
    const expected = linesOf(shell('cd "$1" && grep -iE "(^| )st[ae]" *', text));
    expect(found.map((line) => line.replace(`${text}/`, '').replace(': ', ':')).sort()).toEqual(
      expected.sort(),
    );
    await expect(folder.runHere('grep', [text])).rejects.toThrow(AppError);
  });

  it('invert links, even with Windows line endings', async () => {
    const pages = folder.write('pages.txt', '\uFEFFa b c\r\nb c\r\n\r\nc a\nb c a\n');
    expect((await folder.runHere('inverted-links', [pages])).sort()).toEqual(['a b c', 'b a', 'c a b']);
  });

  it('sort all lines, in outputs of about the same size', async () => {
    const text = await folder.generate(200_000);
    expect(await folder.runHere('sort', [text])).toEqual(linesOf(shell('sort "$1"/*', text)));
    const sizes = linesOf(shell('for part in "$1"/out-*/part-*; do wc -l < "$part"; done', folder.path)).map(
      Number,
    );
    const mean = sizes.reduce((sum, size) => sum + size) / 3;
    for (const size of sizes) expect(size / mean).toSatisfy((share: number) => share > 0.75 && share < 1.25);
  });

  it("find the largest values in another job's output", async () => {
    const counts = folder.write('counts.txt', 'a 3\nb 12\nc 3\nno number\nd 4\n');
    expect(await folder.runHere('top-k', [counts], { options: { k: '3' } })).toEqual(['b 12', 'd 4', 'a 3']);
  });

  it.each([
    ['tabs', 'fig\t7\nripe pear\t12\n', 'ripe pear\t12'],
    ['white space at the end', 'fig 7\r\npear  12 \t\r\n', 'pear  12 \t'],
    ['commas', 'fruit,count\nfig,7\npear,12\n', 'pear,12'],
    ['semicolons and quotes', '"fig";"7"\n"pear";"12"\n', '"pear";"12"'],
    ['commas in numbers, which are ambiguous', 'fig 7\npear 1,012\nplum;1,50\nlime,"1,012"\n', 'fig 7'],
  ])('find the largest value in lines with %s', async (_, text, largest) => {
    const counts = folder.write('counts.txt', text);
    expect(await folder.runHere('top-k', [counts], { options: { k: '1' } })).toEqual([largest]);
  });

  it('invert links that are separated by tabs', async () => {
    const pages = folder.write('pages.tsv', 'a\tb\tc\nb \tc\t\n');
    expect((await folder.runHere('inverted-links', [pages])).sort()).toEqual(['b a', 'c a b']);
  });

  it('are all tested here', () => {
    expect(Object.keys(SHIPPED_APPS)).toEqual([
      'word-count',
      'indexer',
      'grep',
      'inverted-links',
      'sort',
      'top-k',
    ]);
  });
});
