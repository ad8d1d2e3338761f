import { linkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readSubmission } from '../../src/submission/ingest.ts';
import { filesToCopy, namesInCode } from '../../src/submission/other-files.ts';
import { folderOf } from '../run/echo.ts';
import { makeTgz, makeZip } from './make-archive.ts';

type Files = Readonly<Record<string, string>>;

const opening = (...paths: string[]): Files => ({
  'src/go.mod': 'module course\n',
  'src/raft/raft.go': `package raft\n${paths.map((path) => `var _, _ = os.Open("${path}")`).join('\n')}`,
});

/** Returns the size of each file whose contents were read, and `null` for the others. */
async function othersAt(path: string): Promise<Record<string, number | null>> {
  const read = await readSubmission({ name: 'work', path });
  if (!read.ok) throw new Error(String(read.message));
  return Object.fromEntries(
    [...(read.sources.others ?? [])].map(([name, { bytes }]) => [name, bytes?.length ?? null]),
  );
}

function archived(pack: typeof makeZip): (files: Files) => string {
  return (files) => {
    const path = join(folderOf({}), 'work.zip');
    writeFileSync(path, pack(Object.entries(files).map(([name, content]) => ({ name, content }))));
    return path;
  };
}

describe('the other files of a submission in Go', () => {
  it.each([
    ['a folder', folderOf],
    ['a zip', archived(makeZip)],
    ['a tar', archived(makeTgz)],
  ])(
    'are read from %s if the code names them, unless they are hidden, large or outside',
    async (_, place) => {
      const files = {
        ...opening('peers', '.env', 'debug.log', '../../api.key'),
        'api.key': 'secret',
        'src/raft/peers': 'abc',
        'src/raft/.env': 'secret',
        'src/raft/notes.txt': 'private',
        'src/raft/debug.log': 'x'.repeat(2 ** 20 + 1),
      };
      expect(await othersAt(place(files))).toEqual({
        'raft/peers': 3,
        'raft/.env': null,
        'raft/notes.txt': null,
        'raft/debug.log': null,
      });
    },
  );

  it("aren't crowded out by logs", async () => {
    const logs = [1, 2, 3, 4, 5].map((i) => [`src/raft/${i}.log`, 'x'.repeat(1_000_000 + i)] as const);
    const folder = folderOf({
      ...opening('%d.log', 'peers'),
      ...Object.fromEntries(logs),
      'src/raft/peers': 'abc',
    });
    expect(await othersAt(folder)).toMatchObject({
      'raft/peers': 3,
      'raft/4.log': 1_000_004,
      'raft/5.log': null,
    });
  });

  it('go into a copy, which lists those that it lacks', async () => {
    const path = folderOf({ ...opening('peers'), 'src/raft/peers': 'abc', 'src/raft/notes': 'private' });
    const read = await readSubmission({ name: 'work', path });
    expect(read.ok && [...filesToCopy(read.sources)].slice(2)).toEqual([
      ['raft/peers', new TextEncoder().encode('abc')],
      ['lockstep-left-out.txt', 'raft/notes'],
    ]);
  });

  it("aren't read through a link", async () => {
    const [folder, secret] = [folderOf(opening('soft', 'hard')), join(folderOf({ key: 'secret' }), 'key')];
    symlinkSync(secret, join(folder, 'src/raft/soft'));
    linkSync(secret, join(folder, 'src/raft/hard'));
    expect(await othersAt(folder)).toEqual({ 'raft/soft': null, 'raft/hard': null });
  });
});

describe('code in Go', () => {
  it.each([
    ['os.ReadFile("../data/peers.json")', 'data', true],
    ['os.Open(filepath.Join("data", `peers.json`))', 'peers.json', true],
    ['os.Open(fmt.Sprintf("s%02d.json", me))', 's01.json', true],
    ['os.Open(fmt.Sprintf("s%02d.json", me))', 's01.json.bak', false],
    ['os.Open(fmt.Sprintf("%v-%v", a, b))', 'my-notes', false],
    ['os.Open(name) // not "notes"', 'notes', false],
    ['os.OpenFile("log", os.O_RDWR, 0)', 'log', true],
    ['os.OpenFile("log", os.O_RDWR|os.O_APPEND, 0)', 'log', undefined],
    ['os.Create("log")', 'log', undefined],
  ])('with %s may read %s: %s', (code, name, expected) => {
    expect(namesInCode([code])?.(name)).toBe(expected);
  });
});
