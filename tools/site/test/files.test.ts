import fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { archiveOf, readWork, withLayers } from '@lockstep/handouts/archive';
import { linkTo, parseLink, parseSharedRun, type SharedRun } from '../src/shared-run.ts';

const picked = (path: string, bytes: Uint8Array) => ({
  path,
  size: bytes.length,
  read: () => Promise.resolve(bytes),
});
const zipOf = (files: Record<string, string>) =>
  picked(
    'work.ZIP',
    zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)]))),
  );

describe('work that is opened', () => {
  test('is the same as what was downloaded', async () => {
    const files = { 'log/entries.ts': '// 日志', 'raft.ts': 'export {};\n' };
    const archive = archiveOf(new Map(Object.entries(files)));
    expect(await readWork([picked('raft-submission.zip', archive)], 'raft.ts')).toEqual(files);
  });

  test('is only the lab, if the download has its lower layer too', async () => {
    const labs = ['kv', 'raft'].map((id) => [`work/${id}`, new Map([[`${id}.ts`, id]])] as const);
    const archive = picked('kv-submission.zip', archiveOf(withLayers(labs)));
    expect(await readWork([archive], 'kv.ts')).toEqual({ 'kv.ts': 'kv' });
    expect(await readWork([archive], 'raft.ts')).toEqual({ 'raft.ts': 'raft' });
  });

  test("is the lab's folder of a repository, without settings and tools", async () => {
    const repository = zipOf({
      'labs\\work\\raft\\raft.ts': 'mine',
      'labs/work/raft/tsconfig.json': '{}',
      'labs/work/raft/.lockstep-api/raft.ts': 'contract',
      'labs/work/kv/kv.ts': 'other lab',
      '__MACOSX/labs/work/raft/raft.ts': 'junk',
    });
    expect(await readWork([repository], 'raft.ts')).toEqual({ 'raft.ts': 'mine' });
  });

  test('may be in UTF-16', async () => {
    const file = picked('raft/raft.ts', Buffer.from('\ufeff// größer', 'utf16le'));
    expect(await readWork([file], 'raft.ts')).toEqual({ 'raft.ts': '// größer' });
  });

  test.each([
    [picked('raft.zip', strToU8('Rar!')), 'raft.zip is damaged, or is not a zip archive.'],
    [zipOf({ 'a/raft.ts': '', 'b/raft.ts': '' }), 'several files called raft.ts: a/raft.ts, b/raft.ts'],
    [zipOf({ 'raft.ts': ' '.repeat(2 << 20) }), 'raft.ts is larger than 1 MiB'],
  ])('is refused with the cause: %#', (file, cause) =>
    expect(readWork([file], 'raft.ts')).rejects.toThrow(cause),
  );
});

describe('a shared run', () => {
  const run: SharedRun = { version: 'lockstep-run/1', lab: 'raft', test: 'raft/A/re-election', seed: '3' };
  const anyText = fc.string({
    unit: fc.integer({ min: 0, max: 0x10ffff }).map((point) => String.fromCodePoint(point)),
  });

  test('is unchanged after a round trip through a link', () =>
    fc.assert(
      fc.property(anyText, fc.nat(), (text, ms) => {
        const shared = { ...run, files: { 'raft.ts': text }, overrides: { 'crash:n1:5': ms } };
        const link = linkTo('https://example.org/course/?lang=en#/lab/raft', shared);
        expect(link).toMatch(/^https:\/\/example\.org\/course\/\?lang=en#\/run\/[\w-]+$/);
        expect(parseLink(link)).toEqual(shared);
      }),
      { seed: 1, numRuns: 20 },
    ));

  test.each<[string, (link: string) => string]>([
    ['on a line of its own', (link) => `${link}\r\n`],
    ['in quotes', (link) => `"${link}"`],
    ['in a Windows shortcut', (link) => `[InternetShortcut]\r\nURL=${link}\r\nIconIndex=0\r\n`],
    ['in a quoted mail', (link) => `See\n> ${link.replace(/(?<=#.{9,})(?<=^(.{40})+)/g, '\n> ')}\n\nThanks`],
    ...['a', 'ab', 'abc', 'abcd'].map((word): [string, (link: string) => string] => [
      `before the word ${word}`,
      (link) => `${link} ${word}`,
    ]),
  ])('is read from a file with its link %s', (_, around) => {
    expect(parseSharedRun(around(linkTo('https://example.org/', run)))).toEqual(run);
  });

  test('says when its link was cut short', () => {
    expect(() => parseLink(linkTo('', run).slice(0, -20))).toThrow('is incomplete');
  });

  test.each([
    '../raft.ts',
    '/raft.ts',
    'C:raft.ts',
    'a\\..\\raft.ts',
    'a/../../raft.ts',
    '.git/x.ts',
    'run.sh',
  ])("can't name the file %s", (path) =>
    expect(() => parseSharedRun(JSON.stringify({ ...run, files: { [path]: '' } }))).toThrow('is damaged'),
  );

  test('in a later format asks for a newer version', () => {
    expect(() => parseSharedRun('{"version":"lockstep-run/2"}')).toThrow('needs a newer Lockstep');
  });
});
