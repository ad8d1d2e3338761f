import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { bundleOf } from '../../src/bundle/program-cache.ts';
import { cacheFolderHere } from '../../src/index.ts';
import { labIn } from '../../src/run/labs.ts';
import { folderOf } from '../run/echo.ts';

const quotedFile = (folder: string): string => JSON.stringify(join(folder, 'a.ts'));

describe('bundles of our own programs', () => {
  it('are cached until a source changes', async () => {
    const folder = folderOf({ 'a.ts': `export const a = 'first';` });
    const program = {
      name: 'test-program',
      source: `import { a } from ${quotedFile(folder)}; import { z } from 'zod'; console.log(a, typeof z);`,
    };
    const first = await bundleOf(program);
    const made = statSync(first).mtimeMs;
    expect(readFileSync(first, 'utf8')).toContain('"first"');
    expect(await bundleOf(program)).toBe(first);
    expect(statSync(first).mtimeMs).toBe(made);
    writeFileSync(`${folder}/a.ts`, `export const a = 'second';`);
    const second = await bundleOf(program);
    expect(second).not.toBe(first);
    expect(readFileSync(second, 'utf8')).toContain('"second"');
  });

  it("notice an edit to a user's file that lies below a folder named node_modules", async () => {
    const top = folderOf({
      'node_modules/course/package.json': '{}',
      'node_modules/course/a.ts': `console.log('first');`,
    });
    const folder = join(top, 'node_modules/course');
    const program = { name: 'test-program', source: `import ${quotedFile(folder)};` };
    await bundleOf(program);
    writeFileSync(join(folder, 'a.ts'), `console.log('second');`);
    expect(readFileSync(await bundleOf(program), 'utf8')).toContain('"second"');
  });

  it('are also cached for browsers if a package disables a module there', async () => {
    const source = `import './test-harness/runner/src/submission/sources.ts';`;
    const bundle = await bundleOf({ name: 'test-program', source, isForBrowsers: true });
    expect(existsSync(bundle.replace(/-\w+\.cjs$/, '.json'))).toBe(true);
  });

  it('are identified by the content of their sources', async () => {
    const folder = folderOf({ 'a.ts': `export const a = 'kept';` });
    const program = {
      name: 'test-program',
      source: `import { a } from ${quotedFile(folder)}; console.log(a);`,
    };
    const first = await bundleOf(program);
    const made = statSync(first).mtimeMs;
    copyFileSync(`${folder}/a.ts`, `${folder}/copy.ts`);
    renameSync(`${folder}/copy.ts`, `${folder}/a.ts`);
    expect(await bundleOf(program)).toBe(first);
    expect(statSync(first).mtimeMs).toBe(made);
    writeFileSync(`${folder}/a.ts`, `export const a = 'lost';`);
    expect(readFileSync(await bundleOf(program), 'utf8')).toContain('"lost"');
  });

  it.each([
    ['the stamp of other files', (index: object) => ({ ...index, stamp: 'other' })],
    ['no stamp', (index: object) => ({ ...index, stamp: undefined })],
    ['nothing', () => ({})],
    ['no object', () => null],
  ])('are found, or made again, where the cache has %s', async (_what, change) => {
    const program = { name: 'test-program', source: `import { z } from 'zod'; console.log(typeof z);` };
    const first = await bundleOf(program);
    const file = first.replace(/-[0-9a-f]{16}\.cjs$/, '.json');
    const index = JSON.parse(readFileSync(file, 'utf8')) as object;
    writeFileSync(file, JSON.stringify(change(index)));
    expect(await bundleOf(program)).toBe(first);
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(index);
  });

  it('can be built by several callers at once', async () => {
    const folder = folderOf({ 'a.ts': `export const a = 'many';` });
    const program = {
      name: 'test-program',
      source: `import { a } from ${quotedFile(folder)}; console.log(a);`,
    };
    const paths = await Promise.all(Array.from({ length: 5 }, () => bundleOf(program)));
    expect(new Set(paths).size).toBe(1);
  });

  it("are removed after long disuse, while other programs' folders are left alone", async () => {
    const foreign = mkdtempSync(join(cacheFolderHere(), 'test-'));
    // Build a new bundle each time, because the cache is cleaned only when something is added.
    const program = { name: 'test-program', source: `console.log(${JSON.stringify(foreign)});` };
    const unused = join(cacheFolderHere(), `cli-${'0'.repeat(16)}-${'0'.repeat(16)}`);
    mkdirSync(unused, { recursive: true });
    onTestFinished(() => rmSync(foreign, { recursive: true, force: true }));
    for (const old of [foreign, unused]) utimesSync(old, 0, 0);
    await bundleOf(program);
    expect([foreign, unused].map((path) => existsSync(path))).toEqual([true, false]);
  });

  it('fail with the file and line if a source has an error', async () => {
    const folder = folderOf({ 'a.ts': `export const a = ;` });
    const program = { name: 'test-program', source: `import ${quotedFile(folder)};` };
    await expect(bundleOf(program)).rejects.toThrow(/a\.ts:1:17/);
  });
});

describe('labs', () => {
  it('are rejected with a message if they are invalid', async () => {
    const folder = folderOf({ 'lab.ts': `export default { id: 'other' };` });
    await expect(labIn(folder)).rejects.toThrow(/isn't a valid lab/);
    const throwing = folderOf({ 'lab.ts': `throw new Error('half written');` });
    await expect(labIn(throwing)).rejects.toThrow(/half written/);
  });
});
