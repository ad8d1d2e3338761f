import { execFileSync } from 'node:child_process';
import { linkSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  digestSources,
  GO_SOURCE,
  INGEST_LIMITS,
  Refusal,
  SourceCollector,
} from '../../src/submission/sources.ts';
import { ingestFiles, ingestFolder } from '../../src/submission/ingest.ts';
import { folderOf } from '../run/echo.ts';

function refusalOf(folder: string): Refusal {
  try {
    ingestFolder(folder);
  } catch (error) {
    if (error instanceof Refusal) return error;
    throw error;
  }
  throw new Error('the folder was taken');
}

describe('reading a submission', () => {
  it('reads only TypeScript and JSON files', () => {
    const folder = folderOf({
      'raft.ts': 'a',
      'lib/log.mts': 'b',
      'data.json': '{}',
      'README.md': 'c',
      'script.js': 'd',
      '.env.ts': 'e',
      '.git/config.ts': 'f',
      'node_modules/x/index.ts': 'g',
      '__MACOSX/raft.ts': 'h',
    });
    expect([...ingestFolder(folder).files.keys()]).toEqual(['data.json', 'lib/log.mts', 'raft.ts']);
  });

  it('reports a missing folder', () => {
    const folder = folderOf({ 'raft.ts': '' });
    expect(refusalOf(join(folder, 'missing'))).toMatchObject({ code: 'no-folder' });
    expect(refusalOf(join(folder, 'raft.ts')).message).toMatch(/is not a folder\.$/);
  });

  it('rejects a symbolic link in place of a source, except in ignored folders', () => {
    const folder = folderOf({ 'raft.ts': '', 'node_modules/a.txt': '' });
    symlinkSync('a.txt', join(folder, 'node_modules/link.ts'));
    expect(ingestFolder(folder).files.size).toBe(1);
    symlinkSync('raft.ts', join(folder, 'data.json'));
    expect(refusalOf(folder)).toMatchObject({
      code: 'refused-file',
      message: '"data.json" is a symbolic link; hand in the file itself.',
    });
  });

  it('follows no other links, and reports one if it is imported', () => {
    const folder = folderOf({ 'raft.ts': '', 'AGENTS.md': '' });
    symlinkSync('AGENTS.md', join(folder, 'CLAUDE.md'));
    symlinkSync('.', join(folder, 'here'));
    const { files, unread } = ingestFolder(folder);
    expect([...files.keys()]).toEqual(['raft.ts']);
    const reason = "is a link, and links aren't followed; hand in the file itself";
    expect(new Map(unread)).toEqual(new Map(['CLAUDE.md', 'here'].map((name) => [name, reason])));
  });

  it('refuses hard links', () => {
    const folder = folderOf({ 'raft.ts': 'x' });
    linkSync(join(folder, 'raft.ts'), join(folder, 'again.ts'));
    expect(refusalOf(folder).message).toMatch(/^"again.ts" is a hard link/);
  });

  it("accepts hard links in the user's own files, as in a copy of a checkout", () => {
    const folder = folderOf({ 'raft.ts': 'x' });
    linkSync(join(folder, 'raft.ts'), join(folder, 'again.ts'));
    expect(ingestFolder(folder, { isOwn: true }).files.size).toBe(2);
  });

  it('refuses special files without opening them', () => {
    const folder = folderOf({ 'raft.ts': '' });
    execFileSync('mkfifo', [join(folder, 'pipe.ts')]);
    expect(refusalOf(folder).message).toBe('"pipe.ts" is not a regular file; remove it.');
  });

  it('refuses absurd depths and counts', () => {
    const deep = folderOf({});
    mkdirSync(join(deep, ...Array.from({ length: INGEST_LIMITS.depth + 1 }, () => 'd')), { recursive: true });
    expect(refusalOf(deep).message).toMatch(/folders deep\.$/);
    const many = folderOf({});
    for (let i = 0; i <= INGEST_LIMITS.files; i++) writeFileSync(join(many, `f${i}.ts`), '');
    expect(refusalOf(many).message).toBe('The folder holds more than 2000 source files.');
  });

  it.each([
    [(i: number) => `src/raft/logs/${i % 50}/${i}.log`, ' Most are in "src/raft/logs".'],
    [(i: number) => `${i % 3}/${i}.log`, ''],
  ])('names the folder that has most of too many files, if there is one', (pathOf, cause) => {
    const collector = new SourceCollector('folder');
    for (let i = 0; i < INGEST_LIMITS.entries; i++) collector.countEntry(pathOf(i));
    expect(() => collector.countEntry('raft.go')).toThrow(
      expect.objectContaining({
        code: 'refused-file',
        message: `The folder holds more than 20000 files.${cause}`,
      }),
    );
  });

  it('refuses overlong paths', () => {
    const folder = folderOf({ 'raft.ts': '' });
    mkdirSync(join(folder, ...Array.from({ length: 6 }, () => 'd'.repeat(200))), { recursive: true });
    expect(refusalOf(folder)).toMatchObject({
      code: 'refused-file',
      message: expect.stringMatching(
        /^"d+\/?d*…" has a path of more than 1000 characters; shorten it\.$/,
      ) as string,
    });
    const name = `${'n'.repeat(256)}.ts`;
    const files = new Map([[name, join(folder, 'raft.ts')]]);
    expect(() => ingestFiles('ann', folder, files)).toThrow(
      /^"n{200}…" has a name of more than 255 characters; shorten it\.$/,
    );
  });

  it("doesn't read an oversized file, or UTF-16 without a byte order mark", () => {
    const folder = folderOf({ 'raft.ts': '', 'big.json': ' '.repeat(INGEST_LIMITS.fileBytes + 1) });
    writeFileSync(join(folder, 'marked.ts'), Buffer.from('\ufeff// größer', 'utf16le'));
    writeFileSync(join(folder, 'unmarked.ts'), Buffer.from('// größer', 'utf16le'));
    const { files, unread } = ingestFolder(folder);
    expect(Object.fromEntries(files)).toEqual({ 'marked.ts': '// größer', 'raft.ts': '' });
    expect([...unread]).toEqual([
      ['big.json', 'is larger than 1 MiB'],
      ['unmarked.ts', "isn't UTF-8 text; save the file as UTF-8"],
    ]);
  });

  it.each(['raft.ts', 'tsconfig.json'])('accepts stray bytes in the comments and strings of %s', (name) => {
    const folder = folderOf({});
    const code = '// \xa7 5.2\n/*\n\xa7 5.3\n\xf1*/\nlog("a/b", "Pe\xf1a"); // Pe\xf1a';
    writeFileSync(join(folder, name), Buffer.from(code, 'latin1'));
    expect(ingestFolder(folder).files.get(name)).toBe(code.replaceAll(/[\xa7\xf1]/g, '\ufffd'));
  });

  it("replaces the stray bytes that Go's compiler would refuse in a comment", () => {
    const collector = new SourceCollector('folder', GO_SOURCE);
    collector.take('raft.go', Buffer.from('package raft // \xa7 5.2\0', 'latin1'));
    expect(collector.finish('ann', '').files.get('raft.go')).toBe('package raft // \ufffd 5.2\ufffd');
  });

  it('refuses more than it would keep in memory', () => {
    const folder = folderOf({});
    for (let i = 0; i < 17; i++)
      writeFileSync(join(folder, `f${i}.json`), ' '.repeat(INGEST_LIMITS.fileBytes));
    expect(refusalOf(folder).message).toBe('The source files are larger than 16 MiB.');
  });

  it('accepts names in any script, and refuses two forms of the same name', () => {
    const folder = folderOf({ 'rückgrat.ts': 'x', '日本.ts': 'y' });
    expect(ingestFolder(folder).files.size).toBe(2);
    writeFileSync(join(folder, 'ru\u0308ckgrat.ts'), 'z');
    expect(refusalOf(folder).message).toMatch(/^Two files are both called "rückgrat.ts"/);
  });

  it('shows names without control characters', () => {
    const folder = folderOf({ 'raft.ts': '' });
    symlinkSync('/etc', join(folder, 'a\u001b[31m\u202e.ts'));
    expect(refusalOf(folder).message).toBe(
      '"a\\u001b[31m\\u202e.ts" is a symbolic link; hand in the file itself.',
    );
  });
});

describe('the digest of sources', () => {
  it('depends on names and contents, and not on the order', () => {
    const one = digestSources([
      ['a.ts', '1'],
      ['b.ts', '2'],
    ]);
    const other = digestSources([
      ['b.ts', '2'],
      ['a.ts', '1'],
    ]);
    expect(other).toBe(one);
    expect(digestSources([['a.ts', '12']])).not.toBe(digestSources([['a.ts1', '2']]));
    expect(digestSources([['a.ts', '1']])).not.toBe(one);
  });
});
