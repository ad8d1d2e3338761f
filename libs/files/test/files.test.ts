import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  appendText,
  copyWhole,
  isTemporaryName,
  undoUnfinishedReplacements,
  writeFolder,
  writeFolderAsync,
  writeStreamWhole,
  writeWhole,
} from '../src/index.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "it's whole.."));
  path = join(folder, 'target');
});
afterEach(() => rmSync(folder, { recursive: true }));

const read = (...names: string[]) => readFileSync(join(...names), 'utf8');
const modeOf = (...names: string[]) => statSync(join(...names)).mode & 0o777;
const NO_MODES = 'Windows has no permission bits, links for ordinary users, or ulimit';
const isWindows = process.platform === 'win32';

/** Runs a script that has this package as `files` in a shell, after the shell's own commands. */
function runScript(script: string, before = '') {
  const index = JSON.stringify(new URL('../src/index.ts', import.meta.url).href);
  const code = `const files = await import(${index}), path = ${JSON.stringify(path)}; ${script}`;
  const node = [process.execPath, '--import', 'tsx', '--input-type=module', '-e', code];
  const env = { ...process.env, TSX_DISABLE_CACHE: '1' };
  return spawnSync('sh', ['-c', `${before} exec "$@"`, 'sh', ...node], {
    cwd: import.meta.dirname,
    env,
    encoding: 'utf8',
  });
}

describe('a file', () => {
  test('gets its folders, replaces the old file, and leaves nothing else', () => {
    writeWhole(join(path, 'a/file'), 'old');
    writeWhole(join(path, 'a/file'), 'new 日志');
    expect(read(path, 'a/file')).toBe('new 日志');
    expect(readdirSync(join(path, 'a'))).toEqual(['file']);
  });

  test('stays as it was if the disk takes only a part of the new contents', ({ skip }) => {
    skip(isWindows, NO_MODES);
    writeWhole(path, 'old');
    const { stderr } = runScript(
      `files.writeWhole(path, 'x'.repeat(100_000));`,
      `trap '' XFSZ; ulimit -f 8;`,
    );
    expect(stderr).toContain('EFBIG');
    expect(read(path)).toBe('old');
    expect(readdirSync(folder)).toEqual(['target']);
  });

  test.for([
    ['exits', 'process.exit(1)', 0],
    ['is killed', `process.kill(process.pid, 'SIGKILL')`, 1],
  ] as const)('stays as it was if the process %s halfway', ([, stop, left], { skip }) => {
    skip(isWindows, NO_MODES);
    writeWhole(path, 'old');
    runScript(`await files.writeStreamWhole(path, (function* () { yield 'half'; ${stop}; })());`);
    expect(read(path)).toBe('old');
    expect(readdirSync(folder).filter(isTemporaryName)).toHaveLength(left);
  });

  test('comes from one writer, if two write it at once', async () => {
    const pieces = (letter: string) => Array.from({ length: 50 }, () => letter);
    await Promise.all([writeStreamWhole(path, pieces('a')), writeStreamWhole(path, pieces('b'))]);
    expect(read(path)).toMatch(/^(a{50}|b{50})$/);
  });

  test('replaces a link, and leaves the linked file alone', ({ skip }) => {
    skip(isWindows, NO_MODES);
    writeFileSync(join(folder, 'grades'), 'kept');
    symlinkSync(join(folder, 'grades'), path);
    writeWhole(path, 'new');
    expect([read(folder, 'grades'), read(path)]).toEqual(['kept', 'new']);
  });

  test('keeps its permissions, and a new copy gets those of the original', ({ skip }) => {
    skip(isWindows, NO_MODES);
    writeWhole(path, 'old');
    chmodSync(path, 0o766);
    writeWhole(path, 'new');
    copyWhole(path, join(folder, 'copy'));
    expect(modeOf(path)).toBe(0o766);
    expect([read(folder, 'copy'), modeOf(folder, 'copy') & 0o700]).toEqual(['new', 0o700]);
  });

  test('is private from its first byte, if asked, and so are its new folders', async ({ skip }) => {
    skip(isWindows, NO_MODES);
    function* pieces() {
      yield 'secret';
      expect(readdirSync(path).map((name) => modeOf(path, name))).toEqual([0o600]);
    }
    await writeStreamWhole(join(path, 'file'), pieces(), { isPrivate: true });
    appendText(join(path, 'journal'), 'entry', { isPrivate: true });
    expect([modeOf(path), modeOf(path, 'file'), modeOf(path, 'journal')]).toEqual([0o700, 0o600, 0o600]);
  });

  test('in a folder .lockstep is ignored by Git', () => {
    writeWhole(join(folder, '.lockstep/failures/one.json'), '{}');
    expect(read(folder, '.lockstep/.gitignore')).toBe('*\n');
  });
});

describe('a folder', () => {
  const withFile = (name: string) => (into: string) => writeWhole(join(into, name), name);

  test('appears only once it is filled', async () => {
    await writeFolderAsync(path, async (into) => {
      withFile('one')(into);
      expect(readdirSync(folder)).not.toContain('target');
    });
    expect([readdirSync(folder), readdirSync(path)]).toEqual([['target'], ['one']]);
  });

  test('replaces one with contents only if asked', () => {
    writeFolder(path, withFile('old'));
    expect(() => writeFolder(path, withFile('new'))).toThrow(/ENOTEMPTY|EEXIST|EPERM/);
    expect(readdirSync(path)).toEqual(['old']);
    writeFolder(path, withFile('new'), { replaces: true });
    expect([readdirSync(folder), readdirSync(path)]).toEqual([['target'], ['new']]);
  });

  test('stays as it was if filling its replacement fails', () => {
    writeFolder(path, withFile('old'));
    const fill = (into: string) => {
      withFile('half')(into);
      throw new Error('full');
    };
    expect(() => writeFolder(path, fill, { replaces: true })).toThrow('full');
    expect([readdirSync(folder), readdirSync(path)]).toEqual([['target'], ['old']]);
  });

  test('comes back if a kill fell between its two renames, but not from a finished replacement', () => {
    writeWhole(join(folder, '.unfinished-1/new/file'), 'new');
    writeWhole(join(folder, '.unfinished-1.old/target/file'), 'old');
    mkdirSync(join(folder, '.unfinished-2'));
    writeWhole(join(folder, '.unfinished-2.old/deleted/file'), 'half');
    undoUnfinishedReplacements(folder);
    expect(readdirSync(folder).filter((name) => !isTemporaryName(name))).toEqual(['target']);
    expect(read(path, 'file')).toBe('old');
  });

  test('is private if asked, even if the old one was not', ({ skip }) => {
    skip(isWindows, NO_MODES);
    mkdirSync(path, { mode: 0o755 });
    writeFolder(path, withFile('new'), { replaces: true, isPrivate: true });
    expect(modeOf(path)).toBe(0o700);
  });
});
