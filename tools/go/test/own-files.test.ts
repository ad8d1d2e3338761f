import { isText, MessageError } from '@lockstep/sentences';
import { describe, expect, it } from 'vitest';
import { Descriptors } from '../src/files/descriptors.ts';
import { FileError } from '../src/files/file-system.ts';
import { supplyTo, type Miss, type Supply } from '../src/files/supply.ts';
import { go } from '../src/index.ts';
import { solutionFor } from '../src/labs/index.ts';
import { ownFilesOf, supplyOf } from '../src/source/own-files.ts';
import { yearNamed } from '../src/years.ts';
import { sourcesOf } from './example-files.ts';
import { planted } from './example.ts';

const RAFT = `package raft
func Make(a, b, c, d T) R { os.Open("peers"); os.Open("big.log"); os.Open("../data/keys"); os.Stat("logs") }`;
const SOURCES = {
  ...sourcesOf({ 'go.mod': 'module course\n', 'raft/raft.go': RAFT }),
  others: new Map([
    ['data/keys', { bytes: Buffer.from('k1') }],
    ['kvraft/peers', { bytes: Buffer.from('not ours') }],
    ['raft/.config', {}],
    ['raft/big.log', { size: 1 << 30 }],
    ['raft/logs/.gitkeep', {}],
    ['raft/notes', { size: 3 }],
    ['raft/peers', { bytes: Buffer.from('a b') }],
  ]),
};

function supplyFor(lab: string, sources: Parameters<typeof ownFilesOf>[0]): Supply | undefined {
  const solution = solutionFor(lab, sources.files);
  if (isText(solution)) throw new MessageError(solution);
  const own = ownFilesOf(sources, solution, yearNamed(solution.years[0]?.name));
  return own && supplyOf(own, solution);
}

/** Starts a program in the Raft's folder. `read` returns a file's text or the error, and then the limit that it met. */
function boot(supply = supplyFor('raft', SOURCES)): { program: Descriptors; read(path: string): string } {
  const misses: Miss[] = [];
  const program = new Descriptors(
    () => undefined,
    undefined,
    (files) => supply && supplyTo(files, supply, (miss) => misses.push(miss)),
  );
  const read = (path: string): string => {
    const into = Buffer.alloc(9);
    try {
      const file = program.open(program.resolve(3, `${supply?.starts['program']}/${path}`), { reads: true });
      return into.toString('utf8', 0, program.read(file, into));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return [error.code, ...misses.flatMap((miss) => (miss.matters() ? miss.limit : []))].join(', ');
    }
  };
  return { program, read };
}

const READS = [
  ['peers', 'a b'],
  ['../data/keys', 'k1'],
  ['logs', 'EISDIR'],
  ['absent', 'ENOENT'],
  ['notes', 'ENOENT, not named'],
  ['big.log', 'EIO, not packed'],
  ['.config/key', 'ENOENT, not packed'],
  ['solution@v0.0.0/raft/peers', 'ENOENT, from caller'],
  ['solution@v0.0.0/raft/raft.go', 'ENOENT'],
  ['../../README', 'ENOENT, outside'],
];

describe("a solution's own files", () => {
  it.each(READS)('give a read of %s the result %s', (path, result) => {
    expect(boot().read(path)).toBe(result);
  });

  it('can be overwritten for one boot, even those that we lack', () => {
    const first = boot();
    for (const name of ['peers', 'big.log']) {
      const file = first.program.open(`/home/user/src/raft/${name}`, { writes: true, truncates: true });
      first.program.write(file, Buffer.from('new'));
    }
    expect([first.read('peers'), first.read('big.log'), boot().read('peers')]).toEqual(['new', 'new', 'a b']);
  });

  it('raise no doubt about a path outside that the program has created since', () => {
    const first = boot();
    expect(first.read('../../logs')).toBe('ENOENT, outside');
    first.program.files.createFolders('/home/user/logs');
    expect(first.read('absent')).toBe('ENOENT');
  });

  it("are in MapReduce's own folder if its package came alone", () => {
    const code = 'package mr\nfunc MakeCoordinator() { os.Open("../../mr/words") }';
    const others = new Map([['words', { bytes: Buffer.from('') }]]);
    expect(supplyFor('mapreduce', { ...sourcesOf({ 'coordinator.go': code }), others })).toMatchObject({
      root: '/home/user/src/mr',
      starts: { program: '/home/user/src/main/mr-tmp' },
      files: [['/home/user/src/mr/words', '']],
    });
  });

  it('are the same in the grader, although the archive has only those that the code names', () => {
    const packed = go.filesToHandIn?.(SOURCES) ?? new Map<string, Uint8Array>();
    expect([...packed.keys()]).toEqual(['data/keys', 'raft/peers', 'lockstep-left-out.txt']);
    const list = Buffer.from(packed.get('lockstep-left-out.txt') ?? []).toString();
    const graded = {
      ...SOURCES,
      files: new Map([...SOURCES.files, ['lockstep-left-out.txt', list]]),
      others: new Map([...packed].slice(0, -1).map(([path, bytes]) => [path, { bytes }])),
    };
    expect(supplyFor('raft', graded)).toEqual(supplyFor('raft', SOURCES));
  });

  it('include those that code reaches from its own source file', () => {
    const code =
      'package mr\nfunc MakeCoordinator() { runtime.Caller(0); os.Open("words"); os.Open("conf/a") }';
    const others = new Map(
      ['my lab/mr/words', 'my lab/conf/a'].map((path) => [path, { bytes: Buffer.from('') }]),
    );
    expect(
      supplyFor('mapreduce', { ...sourcesOf({ 'my lab/mr/coordinator.go': code }), others }),
    ).toMatchObject({
      sources: ['solution@v0.0.0/my_lab/', '/home/user/src/'],
      files: [
        ['/home/user/src/conf/a', ''],
        ['/home/user/src/mr/words', ''],
      ],
    });
  });

  it("aren't in the bundle of code that reads none", async () => {
    expect(supplyFor('raft', { ...(await planted([])), others: SOURCES.others })).toBeUndefined();
  });

  it("are where each of a lab's packages has its tests", async () => {
    const sources = await planted([['', 'package raft\nvar _, _ = os.Open("peers")', 'raft1/open.go']]);
    expect(supplyFor('kv', sources)?.starts).toEqual({
      program: '/home/user/src/kvraft1',
      rsm: '/home/user/src/kvraft1/rsm',
      single: '/home/user/src/kvsrv1',
      lock: '/home/user/src/kvsrv1/lock',
    });
  });

  it("don't include what an earlier job of MapReduce has left", async () => {
    const names = 'package mr\nvar _ = []string{"../words", "mr-%d-%d", "done"}';
    const paths = ['main/words', 'main/mr-1-2', 'main/mr-tmp/done'];
    const others = new Map(paths.map((path) => [path, { bytes: Buffer.from('') }]));
    const supply = supplyFor('mapreduce', { ...(await planted([['', names, 'mr/names.go']])), others });
    expect(supply?.files).toEqual([['/home/user/src/main/words', '']]);
  });
});
