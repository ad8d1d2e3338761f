import { build } from 'esbuild';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { noticesComment, noticesInBundle, noticesOf, type Notice } from '../../src/bundle/notices.ts';
import { bundleOf } from '../../src/bundle/program-cache.ts';
import { folderOf } from '../run/echo.ts';

/** Returns the files of an installed package. */
function installed(folder: string, files: Record<string, string>): Record<string, string> {
  const name = folder.replace(/.*node_modules\//, '');
  const manifest = JSON.stringify({ name, version: '1.0.0', license: 'MIT', author: 'Ann' });
  return Object.fromEntries(
    Object.entries({ 'package.json': manifest, ...files }).map(([path, text]) => [`${folder}/${path}`, text]),
  );
}

async function noticesFor(files: Record<string, string>, below = '.'): Promise<Notice[]> {
  const root = join(folderOf(files), below);
  const options = { bundle: true, write: false, metafile: true, absWorkingDir: root } as const;
  return noticesOf((await build({ ...options, entryPoints: ['./main.js'] })).metafile, root);
}

it('a build has the notices of the libraries in its output, and of their own libraries', async () => {
  const notices = await noticesFor({
    'main.js': `import '@a/outer'; import { unused } from 'unused'; import '@lockstep/api';`,
    ...installed('node_modules/@a/outer', {
      'index.js': `import 'inner'; console.log(1);`,
      'LICENSE.md': 'Copyright Outer\r\n\r\nPermission\r\n',
      NOTICE: 'Includes more',
      'license.js': 'code',
    }),
    ...installed('node_modules/@a/outer/node_modules/inner', {
      'index.js': 'console.log(2);',
      licence: 'Inner',
    }),
    ...installed('node_modules/unused', { 'index.js': 'export const unused = 1;', LICENSE: 'Unused' }),
    ...installed('node_modules/@lockstep/api', { 'index.js': 'console.log(3);' }),
  });
  expect(notices).toEqual([
    { library: '@a/outer 1.0.0', text: 'Copyright Outer\n\nPermission\n\nIncludes more' },
    { library: 'inner 1.0.0', text: 'Inner' },
  ]);
});

it('an installed Lockstep finds the libraries beside it, also one without a license file', async () => {
  const files = {
    ...installed('node_modules/lockstep', { 'main.js': `import 'bare'; console.log(1);`, LICENSE: 'Ours' }),
    ...installed('node_modules/bare', { 'index.js': 'console.log(2);' }),
  };
  expect(await noticesFor(files, 'node_modules/lockstep')).toEqual([
    { library: 'bare 1.0.0', text: expect.stringContaining('{"license":"MIT","author":"Ann"}') as string },
  ]);
});

it('any text stays inside the comment, keeps the bundle in ASCII, and is read back unchanged', () => {
  const notices = [
    { library: 'a 1.0.0', text: '© Łukasz */ throw 1; /*\n\n“quoted” \\u0041 😀 *' },
    { library: 'b 2.0.0', text: '/ second' },
  ];
  const bundle = `'ran';\n${noticesComment(notices)}`;
  expect(runInNewContext(bundle)).toBe('ran');
  expect(bundle).toMatch(/^[\n -~]*$/);
  expect(noticesInBundle(bundle)).toEqual(notices);
});

it("our programs end with their libraries' notices", async () => {
  const source = `import { h } from 'preact'; console.log(h);`;
  const bundle = await bundleOf({ name: 'test-program', source, isForBrowsers: true });
  const [notice, ...more] = noticesInBundle(readFileSync(bundle, 'utf8'));
  expect([notice?.library.split(' ')[0], more]).toEqual(['preact', []]);
  expect(notice?.text).toMatch(/Copyright .* Jason Miller.*Permission is hereby granted/s);
});
