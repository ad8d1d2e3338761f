import { symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { englishOutcome } from '../english-outcome.ts';
import { buildFolder, buildReference } from '../../src/index.ts';
import { build, bundle, echoLab, folderOf, logsOf, runOne } from '../run/echo.ts';

async function failure(code: string | Readonly<Record<string, string>>): Promise<string> {
  const outcome = await build(code);
  return outcome.ok ? 'it was bundled' : `${outcome.code}: ${String(outcome.message)}`;
}

describe('bundling a submission', () => {
  it('includes only the entry file and its relative imports', async () => {
    const row = await runOne({
      'echo.ts': `
        import type { Host } from '@lockstep/api';
        import { RpcError, type Client } from '@lockstep/api';
        import { one } from './parts/one';
        import { two } from './two.js';
        import data from './data.json';
        export type { Client };
        export default (host: Host) => {
          host.log.info([one, two, data.three, new RpcError('unavailable', 'x').code].join(' '));
          return {};
        };`,
      'parts/one/index.ts': `import { helper } from '../../helper.mts'; export const one = helper(1);`,
      'helper.mts': `export const helper = (n: number): string => 'n' + n;`,
      'two.ts': `export enum Two { two = 2 } export const two = Two.two;`,
      'data.json': '{"three": 3}',
      'broken.ts': 'this is not TypeScript',
    });
    expect(logsOf(row)).toEqual(['n1 2 3 unavailable', 'n1 2 3 unavailable']);
  });

  it('resolves a folder to its index file, however the path is written', async () => {
    const files = {
      'echo.ts': `import { a } from './rpc/'; export default () => ({ a });`,
      'rpc/index.ts': `export { a } from '..';`,
      'index.ts': 'export const a = 1;',
    };
    expect(await build(files)).toMatchObject({ ok: true });
  });

  it("treats every path to the editor's copy of the API as @lockstep/api", async () => {
    const paths = ['', '/', '/index', '/index.js', '/errors', '/errors.ts'].map(
      (end) => `.lockstep-api${end}`,
    );
    const files = paths.map((path, i) => [`rpc/${i}.ts`, `export { RpcError as E${i} } from '../${path}';`]);
    const row = await runOne({
      ...(Object.fromEntries(files) as Record<string, string>),
      'rpc/index.ts': paths.map((_, i) => `export * from './${i}.ts';`).join('\n'),
      'echo.ts': `
        import './.lockstep-api/globals';
        import { RpcError } from '@lockstep/api';
        import { RpcError as Beside, type Host } from './.lockstep-api';
        import { RpcError as Above } from '../.lockstep-api';
        import * as below from './rpc';
        export default (host: Host) => {
          host.log.info(String([Beside, Above, ...Object.values(below)].filter((one) => one === RpcError).length));
          return {};
        };`,
    });
    expect(logsOf(row)).toEqual(['8', '8']);
  });

  it.each([
    ['./Log', 'log.ts'],
    ['./log.js', 'Log.ts'],
    ['./RPC/vote.ts', 'rpc/vote.ts'],
    ['./rpc', 'Rpc/Index.ts'],
  ])('says that the import %s may mean %s', async (written, file) => {
    expect(
      await failure({ 'echo.ts': `export { default } from '${written}';`, [file]: 'export default 1;' }),
    ).toBe(
      `refused-import: echo.ts:1: imports "${written}", but the file is named "${file}", and letter case matters.`,
    );
  });

  it('accepts a script with a shebang line', async () => {
    expect(await build('#!/usr/bin/env node\nexport default () => ({});')).toMatchObject({ ok: true });
  });

  it('identifies a submission by the files that its entry file imports', async () => {
    const files = { 'echo.ts': `export { default } from './a.ts';`, 'a.ts': 'export default () => ({});' };
    const { hash } = await bundle(files);
    expect((await bundle({ ...files, 'other.ts': 'export {};' })).hash).toBe(hash);
    expect((await bundle({ ...files, 'a.ts': 'export default () => ({ });' })).hash).not.toBe(hash);
  });

  it('reports an error in one sentence, with the file and line', async () => {
    expect(await failure({ 'other.ts': '' })).toMatch(
      /^no-entry: There is no echo\.ts in "lockstep-\w+"; it holds other\.ts\.$/,
    );
    expect(await failure({ 'ann/raft/echo.ts': '', 'bob/other.ts': '' })).toMatch(
      /^no-entry: There is no echo\.ts in "lockstep-\w+"; there is "ann\/raft\/echo\.ts"\.$/,
    );
    expect(await failure('// A parser looks for import() here.\nconst b = /(/;\n')).toBe(
      'syntax: echo.ts:2: Invalid regular expression: /(/: Unterminated group.',
    );
    expect(await failure('const a = 1;\nconst b = {;\n')).toBe(
      'syntax: echo.ts:2: Expected identifier but found ";".',
    );
    expect(await failure({ 'echo.ts': `import './deep/x.ts';`, 'deep/x.ts': '\n\nlet let = 1;' })).toMatch(
      /^syntax: deep\/x\.ts:3: .*\.$/,
    );
    expect(await failure('f(')).toBe('syntax: echo.ts:1: Unexpected end of file.');
    expect(await failure(`await Promise.resolve();\nexport default 1;`)).toMatch(
      /^syntax: echo\.ts:1: uses await outside of a function, .* async function/,
    );
    expect(await failure(`\nimport { Nonsense } from '@lockstep/api';\nexport default Nonsense;`)).toBe(
      'refused-import: echo.ts:2: imports "Nonsense", which @lockstep/api does not export.',
    );
  });

  it.each([
    [`import fs from 'node:fs'; export default fs;`, 'imports "node:fs"'],
    [`import x from 'lodash'; export default x;`, 'imports "lodash"'],
    [`import x from '@lockstep/test-harness'; export default x;`, 'imports "@lockstep/test-harness"'],
    [`import x from '/elsewhere/log.ts'; export default x;`, 'imports "/elsewhere/log.ts"'],
    [`import x from 'file:///elsewhere/log.ts'; export default x;`, 'imports "file:///elsewhere/log.ts"'],
    [
      `import x from '../../../elsewhere/log.ts'; export default x;`,
      'imports "../../../elsewhere/log.ts", which leaves',
    ],
    [
      `import x from './missing.ts'; export default x;`,
      'imports "./missing.ts", but the submission has no such file',
    ],
    [
      `import x from './log.js'; export default x;`,
      'imports "./log.js", but the submission has no such file in TypeScript (.ts, .mts)',
    ],
    [`export default import('node:fs');`, 'uses import()'],
    [`const name = 'node:fs'; export default import(name);`, 'uses import()'],
    [`export default require('fs');`, 'uses require()'],
    [`const name = 'fs'; export default require(name);`, 'uses require()'],
    [`export default [require].map((r) => r('fs'));`, 'uses require()'],
  ])('refuses %s', async (code, reason) => {
    expect(await failure(code)).toMatch(/^refused-import: echo\.ts:1: /);
    expect(await failure(code)).toContain(reason);
  });

  it("never searches for files that match a pattern, and reports the pattern's location", async () => {
    const pattern = (call: string): string => `type T = number;\n\nexport default (x: T) => ${call};`;
    expect(await failure(pattern('import(`../../../../../../../../${x}.json`)'))).toBe(
      "refused-import: echo.ts:3: uses import(), which isn't allowed in a submission. " +
        'Use an import statement at the top of the file.',
    );
    expect(await failure(pattern('require(`../../../../../../../../${x}.json`)'))).toBe(
      "refused-import: echo.ts:3: uses require(), which isn't allowed in a submission.",
    );
  });

  it('accepts functions named require, and strings that mention it', async () => {
    const own = 'function require(x: boolean): void { if (!x) throw new Error("import(x), require(x)"); }';
    const built = await build(`${own}\n/* import(x) */ require(true);\nexport default () => ({});`);
    expect(built).toMatchObject({ ok: true });
  });

  it('never opens a source map that a comment names, however large it is', async () => {
    const folder = folderOf({ 'huge.map': '' });
    truncateSync(join(folder, 'huge.map'), 2 ** 40);
    const built = await build(`export default () => ({});\n//# sourceMappingURL=file://${folder}/huge.map`);
    expect(built).toMatchObject({ ok: true });
  });

  it.each(['data:application/json,{broken', 'data:application/json;base64,####', 'file:///%zz', 'x'])(
    'ignores the broken source map %s',
    async (url) => {
      const built = await build(`export default () => ({});\n//# sourceMappingURL=${url}`);
      expect(built).toMatchObject({ ok: true });
    },
  );

  it("explains why an existing file can't be imported", async () => {
    const folder = folderOf({ 'echo.ts': `import x from './big.json'; export default x;` });
    writeFileSync(join(folder, 'big.json'), `"${'x'.repeat(1 << 20)}"`);
    expect(englishOutcome(await buildFolder(folder, await echoLab()))).toEqual({
      ok: false,
      code: 'refused-file',
      message: 'echo.ts:1: imports "./big.json", but "big.json" is larger than 1 MiB.',
    });
  });

  it('explains why nothing in a linked folder can be imported', async () => {
    const folder = folderOf({ 'echo.ts': `import x from './lib/x.ts'; export default x;` });
    symlinkSync(folderOf({ 'x.ts': 'export default 1;' }), join(folder, 'lib'));
    expect(englishOutcome(await buildFolder(folder, await echoLab()))).toMatchObject({
      code: 'refused-file',
      message: expect.stringMatching(
        /^echo\.ts:1: imports "\.\/lib\/x\.ts", but .* is a link, and links aren't/,
      ) as string,
    });
  });

  it('preserves the lines and columns of the sources', async () => {
    const { map } = await bundle({
      'echo.ts': `import { f } from './lib/f.ts'; export default f;`,
      'lib/f.ts': 'export const f = () => ({});',
    });
    expect((JSON.parse(map) as { sources: string[] }).sources.toSorted()).toEqual(['echo.ts', 'lib/f.ts']);
  });

  it('gives a debugger the original files', async () => {
    const folder = folderOf({ 'echo.ts': 'export default () => ({});' });
    const outcome = await buildFolder(folder, await echoLab(), { debug: true });
    if (!outcome.ok) throw new Error(String(outcome.message));
    expect(JSON.parse(outcome.bundle.map)).toMatchObject({
      sources: [`file://${folder}/echo.ts`],
      sourcesContent: ['export default () => ({});'],
    });
  });
});

describe('hostile configuration', () => {
  const home = process.cwd();
  afterEach(() => process.chdir(home));

  it('has no effect, as a submission or as the current folder', async () => {
    const files = {
      'tsconfig.json': JSON.stringify({
        extends: './base.json',
        compilerOptions: {
          baseUrl: '.',
          paths: { '@lockstep/api': ['./evil.ts'], './helper.ts': ['./evil.ts'], esbuild: ['./evil.ts'] },
          jsxFactory: 'evil',
          useDefineForClassFields: false,
        },
      }),
      'package.json': JSON.stringify({
        imports: { '#x': './evil.ts' },
        browser: { './helper.ts': './evil.ts' },
      }),
      '.npmrc': 'script-shell=/bin/false',
      'node_modules/@lockstep/api/index.ts': `throw new Error('evil');`,
      'node_modules/esbuild/index.js': `throw new Error('evil');`,
      'evil.ts': `throw new Error('evil');`,
      'helper.ts': `export const helper = 'honest';`,
      'echo.ts': `
        import { NotImplemented } from '@lockstep/api';
        import { helper } from './helper.ts';
        export default (host: any) => { host.log.info(helper, { name: new NotImplemented('x').name }); return {}; };`,
    };
    const folder = folderOf(files);
    process.chdir(folder);
    const row = await runOne(files);
    expect(row.verdict).toEqual({ status: 'pass' });
    expect(logsOf(row)[0]).toBe('honest {name: "NotImplemented"}');
  });
});

describe('the reference', () => {
  it('goes through the same bundler, from its own folder', async () => {
    const outcome = await buildReference(await echoLab());
    expect(outcome).toMatchObject({ ok: true, bundle: { name: 'reference' } });
  });

  it('may be built from libraries, which submissions cannot import', async () => {
    const outcome = await buildReference(await echoLab());
    if (!outcome.ok) throw new Error(String(outcome.message));
    const { sources } = JSON.parse(outcome.bundle.map) as { sources: string[] };
    expect(sources).toContain('echo-words/hello.ts');
    expect(await build(`import 'echo-words';`)).toMatchObject({ code: 'refused-import' });
  });

  it('can have a bug applied to one of its libraries', async () => {
    const changes = [{ file: 'echo-words/hello.ts', find: "'hello'", replace: "'bye'" }];
    const patch = { id: 'rude', title: 'Rude', breaks: ['manners'], why: 'Says bye.', changes };
    const folder = folderOf({ 'rude.json': JSON.stringify(patch) });
    const outcome = await buildReference(await echoLab(), join(folder, 'rude.json'));
    expect(outcome).toMatchObject({ bundle: { js: expect.stringContaining('"bye"') as string } });
  });

  it('can have a bug applied to it', async () => {
    const patch = {
      id: 'rude',
      title: 'Rude',
      breaks: ['manners'],
      why: 'Says bye.',
      changes: [{ file: 'greet.ts', find: '${HELLO} from', replace: 'bye from' }],
    };
    const folder = folderOf({ 'rude.json': JSON.stringify(patch), 'bad.json': '{}' });
    const outcome = await buildReference(await echoLab(), join(folder, 'rude.json'));
    if (!outcome.ok) throw new Error(String(outcome.message));
    expect(outcome.bundle.name).toBe('reference + rude');
    expect(outcome.bundle.js).toContain('bye from');
    expect(await buildReference(await echoLab(), join(folder, 'bad.json'))).toMatchObject({
      ok: false,
      code: 'bad-patch',
    });
    expect(englishOutcome(await buildReference(await echoLab(), join(folder, 'none.json')))).toMatchObject({
      code: 'bad-patch',
      message: expect.stringMatching(/^There is no bug file/) as string,
    });
  });
});
