import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { REPO_ROOT } from '../../../test-harness/runner/src/index.ts';
import { folderOf } from '../../../test-harness/runner/test/run/echo.ts';
import { bundleCommandLine } from '../bin/checkout.mjs';

const LAUNCHER = join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs');

describe('the launcher', () => {
  it('loads nothing from the current folder', async () => {
    const evil = `throw new Error('evil');`;
    const cwd = folderOf({
      'tsconfig.json': JSON.stringify({
        compilerOptions: { baseUrl: '.', paths: { '@lockstep/*': ['./evil.ts'], commander: ['./evil.ts'] } },
      }),
      'package.json': JSON.stringify({ name: 'lockstep', imports: { '#x': './evil.ts' } }),
      '.npmrc': 'node-options=--require=./evil.ts',
      'evil.ts': evil,
      'tools/cli/src/main.ts': evil,
      'node_modules/esbuild/index.js': evil,
      'node_modules/commander/index.js': evil,
    });
    const { stdout } = await promisify(execFile)(process.execPath, [LAUNCHER, '--help'], { cwd });
    expect(stdout).toMatch(/^Usage: lockstep /);
  });

  it.each([
    ['has nothing left to wait for', 'cp.spawn = () => new Events();'],
    [
      'is ended by an uncaught error',
      "cp.spawn = () => (setImmediate(() => { throw new Error('x'); }), new Events());",
    ],
  ])('reports an internal error if a command %s', { tags: 'ci' }, async (_, fault) => {
    const cwd = folderOf({
      'fault.cjs': `const cp = require('child_process'), Events = require('events'); ${fault}`,
    });
    const args = [LAUNCHER, 'test', 'raft', '--test', 'initial-election', '--seeds', '1'];
    // Fill the cache first, because the bundler is a child process too.
    await promisify(execFile)(process.execPath, args, { cwd });
    await expect(
      promisify(execFile)(process.execPath, ['-r', './fault.cjs', ...args], { cwd }),
    ).rejects.toMatchObject({
      code: 3,
      stderr: expect.stringContaining('the command ended before it had finished'),
    });
  });

  it("doesn't report an internal error if the reader of its messages has gone", { tags: 'ci' }, async () => {
    const args = [
      LAUNCHER,
      'grade',
      join(REPO_ROOT, 'examples/submissions/raft/async-loops'),
      '--seeds',
      '1',
    ];
    const running = promisify(execFile)(process.execPath, args, { cwd: folderOf({}) });
    running.child.stderr?.destroy();
    await expect(running).rejects.toMatchObject({ code: 141 });
  });

  it("doesn't report a full disk as a failed test", { tags: 'ci' }, async ({ skip }) => {
    skip(process.platform !== 'linux', 'Only Linux has /dev/full');
    const running = promisify(execFile)('sh', [
      '-c',
      '"$0" "$1" --version > /dev/full',
      process.execPath,
      LAUNCHER,
    ]);
    await expect(running).rejects.toMatchObject({
      code: 2,
      stderr: expect.stringContaining("Can't write the output"),
    });
  });

  it('builds where the links in node_modules look like folders, as they do under Wine', async () => {
    const { inputs } = await bundleCommandLine({ preserveSymlinks: true });
    expect(inputs).toContain('node_modules/@lockstep/site/src/index.ts');
  });

  it('loads only the command that was called', { tags: 'ci' }, async () => {
    const files = new Map((await bundleCommandLine()).files);
    const loaded = new Set<string>();
    const load = (name = ''): void => {
      if (loaded.has(name)) return;
      loaded.add(name);
      for (const [, next] of (files.get(name) ?? '').matchAll(/^(?:\} from|import) "\.\/([^"]+)"/gm))
        load(next);
    };
    load('main.mjs');
    const text = [...loaded].map((name) => files.get(name)).join('');
    expect(text).toContain('node_modules/commander/');
    expect(text).not.toMatch(/^\/\/ (node_modules\/zod|tools\/(grader|runs)|runner)\//m);
  });
});
