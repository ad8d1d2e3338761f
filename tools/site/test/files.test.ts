import * as fc from 'fast-check';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { ARCHIVE_START, archiveOf, readWork, withLayers, type PickedFile } from '@lockstep/handouts/archive';
import { downloadOf, problemOfNewFile } from '@lockstep/handouts/download';
import { withOwnTests, type Files } from '@lockstep/handouts/files';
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

const [KV, RAFT] = [
  { id: 'kv', entry: 'kv.ts' },
  { id: 'raft', entry: 'raft.ts' },
];
const filesIn = async (file: PickedFile, lab: typeof KV) => (await readWork([file], lab)).files;

describe('a download', () => {
  const folders = [
    'tests',
    'log',
    'Log',
    'kv',
    'raft',
    'work',
    'node_modules',
    '__MACOSX',
    '.git',
    'a.ts',
    '日志',
  ];
  const names = [
    'kv.ts',
    'raft.ts',
    'a.ts',
    'A.TS',
    'b.mts',
    'a.lockstep.ts',
    'tsconfig.json',
    'e\u0301.json',
    'x.md',
  ];
  const anyPath = fc
    .tuple(fc.array(fc.constantFrom(...folders), { maxLength: 2 }), fc.constantFrom(...names))
    .map((pieces) => pieces.flat().join('/'));
  /** The files of a student who has tried each of these names in "New file". */
  const workWith = (entry: string, paths: readonly string[]): Files =>
    paths.reduce<Files>(
      (files, path) =>
        problemOfNewFile(path, Object.keys(files)) ? files : { ...files, [path]: `// ${path}` },
      { [entry]: '' },
    );

  test('opens with every file that the editor has accepted, in the lab and in its lower layer', () =>
    fc.assert(
      fc.property(fc.array(anyPath), fc.array(anyPath), fc.boolean(), async (upper, lower, hasLayer) => {
        const files = workWith('kv.ts', upper);
        const layers = hasLayer ? { raft: workWith('raft.ts', lower) } : {};
        const archive = picked('kv.zip', downloadOf([['kv', files], ...Object.entries<Files>(layers)]));
        expect(await readWork([archive], KV, [RAFT])).toEqual({ files, layers });
      }),
      { seed: 1, numRuns: 200 },
    ));

  test('is the archive that the command line submits', () => {
    const labs = [KV, RAFT].map(({ id, entry }) => [id, { [entry]: id, 'a.ts': '' }] as const);
    const submitted = withLayers(labs.map(([id, files]) => [`work/${id}`, new Map(Object.entries(files))]));
    const [downloaded, packed] = [downloadOf(labs), archiveOf(submitted)];
    expect(Object.entries(unzipSync(downloaded))).toEqual(Object.entries(unzipSync(packed)));
    // Otherwise `lockstep submit` would replace the download, which has the same name.
    expect(Buffer.from(downloaded).toString('latin1')).not.toMatch(ARCHIVE_START);
  });

  test('has a settings file that an earlier site accepted', () => {
    const archive = downloadOf([['kv', { 'kv.ts': '', 'tsconfig.json': '{}' }]]);
    expect(Object.keys(unzipSync(archive))).toEqual(['kv.ts', 'tsconfig.json']);
  });
});

test.each([
  ['log/entries.ts', undefined],
  ['tests/mine.lockstep.ts', undefined],
  ['notes.md', 'not-source'],
  ['tsconfig.json', 'skipped'],
  ['node_modules/a.ts', 'skipped'],
  ['Raft.ts', 'taken'],
  ['raft.ts/a.ts', 'taken'],
])('the problem of a new file called %s is %s', (path, problem) => {
  expect(problemOfNewFile(path, ['raft.ts'])).toBe(problem);
});

test("other code replaces a student's sources, and leaves their tests and the tests' helpers", () => {
  const tests = { 'a.lockstep.ts': 'a', 'tests/b.lockstep.ts': 'b', 'tests/helper.ts': 'helper' };
  const mine = { 'kv.ts': 'mine', 'log.ts': 'mine', ...tests };
  expect(withOwnTests({ 'kv.ts': 'ours' }, mine)).toEqual({ 'kv.ts': 'ours', ...tests });
});

describe('work that is opened', () => {
  test('is only the lab, unless its lower layer is wanted too', async () => {
    const labs = ['kv', 'raft'].map((id) => [`work/${id}`, new Map([[`${id}.ts`, id]])] as const);
    const archive = picked('kv-submission.zip', archiveOf(withLayers(labs)));
    expect(await filesIn(archive, KV)).toEqual({ 'kv.ts': 'kv' });
    expect(await filesIn(archive, RAFT)).toEqual({ 'raft.ts': 'raft' });
  });

  test("is the lab's folder of a repository, without settings and tools", async () => {
    const repository = zipOf({
      'labs\\work\\raft\\raft.ts': 'mine',
      'labs/work/raft/tsconfig.json': '{}',
      'labs/work/raft/.lockstep-api/raft.ts': 'contract',
      'labs/work/kv/kv.ts': 'other lab',
      '__MACOSX/labs/work/raft/raft.ts': 'junk',
    });
    expect(await filesIn(repository, RAFT)).toEqual({ 'raft.ts': 'mine' });
  });

  test('may be in UTF-16', async () => {
    const file = picked('raft/raft.ts', Buffer.from('\ufeff// größer', 'utf16le'));
    expect(await filesIn(file, RAFT)).toEqual({ 'raft.ts': '// größer' });
  });

  test.each([
    [picked('raft.zip', strToU8('Rar!')), 'raft.zip is damaged, or is not a zip archive.'],
    [zipOf({ 'a/raft.ts': '', 'b/raft.ts': '' }), 'several files called raft.ts: a/raft.ts, b/raft.ts'],
    [zipOf({ 'raft.ts': ' '.repeat(2 << 20) }), 'raft.ts is larger than 1 MiB'],
  ])('is refused with the cause: %#', (file, cause) => expect(filesIn(file, RAFT)).rejects.toThrow(cause));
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
    ['at the end of a sentence', (link) => `Look at it (${link}).`],
    ['in a Windows shortcut', (link) => `[InternetShortcut]\r\nURL=${link}\r\nIconIndex=0\r\n`],
    ['in a quoted mail', (link) => `See\n> ${link.replace(/(?<=#.{9,})(?<=^(.{40})+)/g, '\n> ')}\n\nThanks`],
    ...['a', 'ab', 'abc', 'abcd'].map((word): [string, (link: string) => string] => [
      `before the word ${word}`,
      (link) => `${link} ${word}`,
    ]),
  ])('is read from a file or an address with its link %s', (_, around) => {
    const text = around(linkTo('https://example.org/', run));
    expect([parseSharedRun(text), parseLink(text)]).toEqual([run, run]);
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
