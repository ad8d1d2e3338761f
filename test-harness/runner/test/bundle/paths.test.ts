import { build } from 'esbuild';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { readReference } from '../../src/bundle/build.ts';
import { bundlerFolders } from '../../src/bundle/bundle-request.ts';
import { entryFile } from '../../src/bundle/entry-file.ts';
import { isBelow, optionsFor } from '../../src/bundle/program-cache.ts';
import { folderOf } from '../run/echo.ts';

test.each(['a*b/app.ts', 'ab/a*.ts', '**/app.ts', '[a]{b,c}?!/app.ts'])(
  '%s names one file, not a pattern',
  async (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'entry-'));
    const files = {
      [name]: "export { word } from './word.ts';",
      [join(dirname(name), 'word.ts')]: "export const word = 'meant';",
      'ab/app.ts': "export const word = 'other';",
    };
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const { outputFiles } = await build({
      ...entryFile(join(folder, name)),
      bundle: true,
      write: false,
      format: 'esm',
    });
    expect(outputFiles.map(({ text }) => /"(meant|other)"/.exec(text)?.[1])).toEqual(['meant']);
  },
);

test('a suite or an alias may lie in a folder with a * in its name', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'a*b-')), 'suite.ts');
  writeFileSync(file, "console.log('meant');");
  const entry = join(mkdtempSync(join(tmpdir(), 'entry-')), 'app.ts');
  writeFileSync(entry, "import 'aliased';");
  for (const options of [
    optionsFor({ name: 'suite', source: `import ${JSON.stringify(file)};` }),
    entryFile(entry, { aliased: file }),
  ]) {
    const { outputFiles } = await build({ ...options, bundle: true, write: false });
    expect(outputFiles[0]?.text).toContain('"meant"');
  }
});

test("a reference has only its own folder's files, even below a folder named src", () => {
  const top = folderOf({ 'src/other/main.ts': '', 'src/ours/index.ts': '', 'src/ours/log/log.ts': '' });
  const { files } = readReference({ reference: join(top, 'src/ours/index.ts'), libraries: {} });
  expect([...files.keys()].sort()).toEqual(['index.ts', 'log/log.ts']);
});

test('the folders that the bundler gets are absolute, with a drive on Windows', () => {
  expect(bundlerFolders(win32, 'D:\\nodejs\\node.exe')).toEqual({ absWorkingDir: 'D:\\', outdir: 'D:\\out' });
  expect(bundlerFolders(posix, '/usr/bin/node')).toEqual({ absWorkingDir: '/', outdir: '/out' });
});

test.each([
  ['C:\\lockstep\\tools\\cli', true],
  ['c:\\Lockstep', true],
  ['C:\\lockstep\\..work', true],
  ['C:\\lockstep-2', false],
  ['D:\\lockstep\\tools', false],
])('on Windows, %s is in C:\\lockstep: %s', (path, expected) => {
  expect(isBelow('C:\\lockstep', path, win32)).toBe(expected);
});
