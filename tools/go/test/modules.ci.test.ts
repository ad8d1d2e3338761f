import type { Sources } from '@lockstep/test-harness/load';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { englishOutcome } from '../../../test-harness/runner/test/english-outcome.ts';
import { writeFiles } from '../src/build/compile.ts';
import { withCachedModules } from '../src/build/modules.ts';
import { findToolchain } from '../src/build/toolchain.ts';
import { go } from '../src/index.ts';
import { forOtherSystems } from '../src/source/blame.ts';
import type { Files } from '../src/source/solution.ts';
import { exampleFiles, sourcesOf } from './example-files.ts';
import { needGo } from './example.ts';
import { cacheWith } from './module-cache.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-modules-'));
afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(needGo);

const MODULES = {
  'example.org/ring@v1.10.0': {
    'go.mod': 'module example.org/ring\ngo 1.18\n',
    'ring.go': 'package ring\nfunc Same[T any](a T) T { return a }\n',
  },
  'example.org/queue@v1.2.0': {
    'go.mod': 'module example.org/queue\ngo 1.16\nrequire example.org/ring v1.10.0\n',
    'fifo/fifo.go': 'package fifo\nimport _ "example.org/ring"\n',
    'fifo/fifo_test.go': 'package fifo\n',
    'fifo/logo.png': Buffer.from([0xff]),
    'table/table.go': 'package table\nimport _ "embed"\n//go:embed data.bin\nvar Data []byte\n',
    'table/data.bin': Buffer.from([0xff]),
    'unused/unused.go': 'package unused\n',
  },
};
const MANIFEST =
  'module example\ngo 1.22\nrequire (\n\texample.org/queue v1.2.0\n\texample.org/ring v1.10.0\n)\n';
const [FIFO, RING] = ['vendor/example.org/queue/fifo/fifo.go', 'vendor/example.org/ring/ring.go'];

let cache: ReturnType<typeof cacheWith> | undefined;

function withModules(own: Readonly<Record<string, string>>): Sources {
  const { moduleCache, sums } = (cache ??= cacheWith(join(folder, 'user'), MODULES));
  const user = 'package raft\nimport _ "example.org/queue/fifo"\n';
  const files = { 'go.mod': MANIFEST, 'go.sum': sums, 'raft1/user.go': user, ...own };
  return withCachedModules(sourcesOf(files), { ...findToolchain(), moduleCache });
}

const vendored = (own: Readonly<Record<string, string>>): Files => withModules(own).files;
const added = (own: Readonly<Record<string, string>> = {}): string[] =>
  [...vendored(own).keys()].filter((path) => /^vendor.*\.go$/.test(path) && !(path in own)).sort();

describe("the user's module cache", () => {
  it.each([
    ['as usual', MANIFEST],
    ['if it lacks another module', `${MANIFEST}require example.org/absent v1.0.0\n`],
    ['if go.mod names a later Go', MANIFEST.replace('1.22', '1.99.1')],
    ["if go.mod has Windows's line ends", MANIFEST.replaceAll('\n', '\r\n')],
  ])('supplies the imported packages, and what they import, %s', (_, manifest) => {
    expect(added({ 'go.mod': manifest })).toEqual([FIFO, RING]);
  });

  it("doesn't supply a package that is vendored, or that only MIT's tester imports", () => {
    expect(added({ 'vendor/example.org/ring/own.go': 'package ring\n' })).toEqual([FIFO]);
    const tester = 'package tester\nimport _ "example.org/ring"\n';
    expect(added({ 'raft1/user.go': 'package raft\n', 'tester1/config.go': tester })).toEqual([]);
  });

  it('refuses a module by name if it embeds a binary file', async () => {
    const user = 'package raft\nimport _ "example.org/queue/table"\n';
    const sources = withModules({ ...exampleFiles(), 'go.mod': MANIFEST, 'raft1/user.go': user });
    expect(englishOutcome(await go.build(sources, { id: 'raft' }))).toMatchObject({
      message: expect.stringMatching(/data\.bin isn't text.* the module example\.org\/queue\./),
    });
  });

  it('follows a "replace" only inside the folder', () => {
    const own = { 'mine/go.mod': 'module example.org/ring\n', 'mine/ring.go': 'package ring\n' };
    writeFiles(folder, Object.entries(own));
    const ringFrom = (path: string): string | undefined =>
      vendored({ ...own, 'go.mod': `${MANIFEST}replace example.org/ring => ${path}\n` }).get(RING);
    expect([ringFrom('./mine'), ringFrom(join(folder, 'mine'))]).toEqual(['package ring\n', undefined]);
  });

  it('follows a "replace" out of the folder if it stays in the repository, and takes only the code', () => {
    const ring = { 'go.mod': 'module ring\n', 'ring.go': 'package ring\n', 'notes.txt': 'private' };
    for (const place of ['repository/third', 'third']) writeFiles(join(folder, place), Object.entries(ring));
    writeFiles(folder, [['repository/.git', '']]);
    const from = (path: string): object => {
      const own = sourcesOf({
        'go.mod': `module example\ngo 1.22\nrequire ring v0.0.0\nreplace ring => ${path}\n`,
        'raft1/user.go': 'package raft\nimport _ "ring"\n',
      });
      const root = join(realpathSync(folder), 'repository/labs');
      return Object.fromEntries(
        [...withCachedModules({ ...own, root }, findToolchain()).files].slice(own.files.size),
      );
    };
    expect(from('../third')).toEqual({
      'vendor/modules.txt': expect.not.stringContaining(folder),
      'vendor/ring/ring.go': 'package ring\n',
    });
    expect(from('../../third')).toEqual({});
  });

  it.each(['1.15', '1.22'])('gives a folder that Go builds without any cache, under go %s', (version) => {
    const cwd = join(folder, version);
    writeFiles(cwd, vendored({ 'go.mod': MANIFEST.replace('1.22', version) }));
    const env = { ...process.env, GOPROXY: 'off', GOMODCACHE: join(folder, 'none') };
    expect(spawnSync('go', ['build', './raft1'], { cwd, env, encoding: 'utf8' })).toMatchObject({
      status: 0,
      stderr: '',
    });
  });

  it('leaves each module its own language version', async () => {
    const files = {
      ...exampleFiles(),
      ...Object.fromEntries(vendored({ 'go.mod': MANIFEST.replace('1.22', '1.15') })),
    };
    // Go gets to the example, which needs a later version, only after it has compiled the module's generics.
    expect(englishOutcome(await go.build(sourcesOf(files), { id: 'raft' }))).toMatchObject({
      message: expect.stringMatching(/^raft1\/raft\.go.* go1\.15/),
    });
  });
});

it("the command that we advise vendors a module, although MIT's main imports a package that doesn't exist", () => {
  const cwd = join(folder, 'skeleton');
  writeFiles(cwd, [
    ['go.mod', 'module 6.5840\ngo 1.22\nrequire ring v0.0.0\nreplace ring => ./third\n'],
    ['third/go.mod', 'module ring\n'],
    ['third/ring.go', 'package ring\n'],
    ['main/diskvd.go', 'package main\nimport _ "6.5840/diskv"\nimport _ "ring"\n'],
  ]);
  const [, advised = ''] = /"go (mod vendor.*?)"/.exec(String(forOtherSystems('vendor/ring/ring.go'))) ?? [];
  spawnSync('go', advised.split(' '), { cwd, env: { ...process.env, GOPROXY: 'off' } });
  expect(existsSync(join(cwd, 'vendor/ring/ring.go'))).toBe(true);
});
