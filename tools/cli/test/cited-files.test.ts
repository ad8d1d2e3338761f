import { LineIndex } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codeFolders, withPaths } from '../src/code/cited-files.ts';
import { quotedLine } from '../src/failures/code-frame.ts';
import { idleRaft, lockstep, makeFolder, quietIo } from './run-cli.ts';

const RAFT = ['test', 'raft', '--impl', 'work/raft', '--test', 'raft/A/initial-election', '--seed', '1'];
const FAILURE = '.lockstep/failures/raft-A-initial-election-1.json';

test('a report, its type errors and its replays cite paths that open from the current folder', async () => {
  const cwd = makeFolder({ 'work/raft/raft.ts': idleRaft("const n: number = ''; throw new Error(n);") });
  const { out, err } = await lockstep([...RAFT, '--jobs', '1'], { cwd });
  expect(out).toContain('at makeRaft (work/raft/raft.ts:3:');
  expect(out).toContain('The error came from here: work/raft/raft.ts:3\n');
  expect(err).toMatch(/^ {2}work\/raft\/raft\.ts:3:9: Type 'string'.*\n +3 . const n/m);

  const stored = readFileSync(join(cwd, FAILURE), 'utf8');
  expect(stored).not.toContain('work/raft/raft.ts');
  expect(stored).not.toContain(cwd);

  for (const options of [[], ['--recorded']]) {
    const again = await lockstep(['replay', `../${FAILURE}`, ...options], { cwd: join(cwd, 'work') });
    expect(again.out).toContain('The error came from here: raft/raft.ts:3\n');
  }
});

test('a syntax error in a lower layer has the path of that layer', async () => {
  const cwd = makeFolder({ 'work/kv/kv.ts': 'export default 1;', 'work/raft/raft.ts': '\nlet x = ;' });
  const { err } = await lockstep(['test', 'kv', '--impl', 'work/kv', '--with', 'raft=work/raft'], { cwd });
  expect(err).toContain('work/raft/raft.ts:2: Unexpected ";"');
});

test('a file is looked up in the implementation first, and then in its layers', () => {
  const root = makeFolder({ 'kv/rpc.ts': '', 'raft/rpc.ts': '', 'raft/my log.ts': '' });
  const folders = codeFolders({
    source: { kind: 'folder', path: join(root, 'kv') },
    layers: { raft: { name: 'raft', hash: '', path: join(root, 'raft') } },
    suites: [],
  });
  expect(withPaths('at send (rpc.ts:1:2)\nat my log.ts:3:4\nat gone.ts:5:6', folders).split('\n')).toEqual([
    `at send (${join(root, 'kv/rpc.ts')}:1:2)`,
    `at ${join(root, 'raft/my log.ts')}:3:4`,
    'at gone.ts:5:6',
  ]);
});

test.each(['.', 'src', 'src/raft1'])('a file in Go is found if --impl names %s in its repository', (impl) => {
  const root = makeFolder({
    Makefile: '',
    'src/go.mod': '',
    'src/labrpc/labrpc.go': '',
    'src/raft1/raft.go': '',
  });
  const folders = codeFolders({ source: { kind: 'folder', path: join(root, impl) }, layers: {}, suites: [] });
  expect(withPaths('at (*Raft).Start (raft1/raft.go:30)', folders)).toBe(
    `at (*Raft).Start (${join(root, 'src/raft1/raft.go')}:30)`,
  );
});

test("a file of the same name in a subfolder of the code isn't taken for the cited one", () => {
  const root = makeFolder({ 'kv.ts': '', 'old/raft.ts': '' });
  expect(withPaths('raft.ts:1', [root])).toBe('raft.ts:1');
});

test('a quoted line keeps its whole path on a narrow screen, and has only its number if the file is gone', () => {
  const folder = makeFolder({ 'raft.ts': '' });
  const index = new LineIndex({ files: [{ path: 'raft.ts', text: '  vote();' }], steps: [], events: [] });
  const io = { ...quietIo(20).io, ascii: true };
  expect(quotedLine(io, index, 1, [folder])).toBe(`      ${join(folder, 'raft.ts')}:1 | vote();`);
  expect(quotedLine(io, index, 1, [])).toBe('       1 | vote();');
});
