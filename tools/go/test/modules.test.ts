import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { LATEST } from '../src/editions.ts';
import { findRaft } from '../src/labs/raft/solution.ts';
import type { Solution } from '../src/source/solution.ts';
import { withCachedModules } from '../src/source/modules.ts';
import { makeWorkspace } from '../src/source/workspace.ts';

const cache = mkdtempSync(join(tmpdir(), 'lockstep-modules-'));
for (const [path, text] of Object.entries({
  'example.org/!queue@v1.2.0/go.mod':
    'module example.org/Queue\nrequire example.org/ring v1.10.0 // indirect\n',
  'example.org/!queue@v1.2.0/fifo/fifo.go': 'package fifo\nimport "example.org/ring"\n',
  'example.org/!queue@v1.2.0/fifo/fifo_test.go': 'package fifo\n',
  'example.org/!queue@v1.2.0/unused/unused.go': 'package unused\n',
  'example.org/ring@v1.9.0/old.go': 'package ring\n',
  'example.org/ring@v1.10.0/new.go': 'package ring\n',
})) {
  mkdirSync(dirname(join(cache, path)), { recursive: true });
  writeFileSync(join(cache, path), text);
}
afterAll(() => rmSync(cache, { recursive: true }));

const MANIFEST = 'module course\nrequire (\n\texample.org/Queue v1.2.0\n\texample.org/ring v1.9.0\n)\n';

function added(own: Readonly<Record<string, string>> = {}): string[] {
  const raft = 'package raft\nimport "example.org/Queue/fifo"\n';
  const files = new Map(Object.entries({ 'src/go.mod': MANIFEST, 'src/raft/raft.go': raft, ...own }));
  return [...withCachedModules(files, cache).keys()].filter((path) => !files.has(path));
}

describe("the user's module cache", () => {
  it('supplies the imported packages, and what they import, in the highest required version', () => {
    expect(added()).toEqual([
      'src/vendor/example.org/Queue/fifo/fifo.go',
      'src/vendor/example.org/ring/new.go',
    ]);
  });

  it("doesn't supply a package that is vendored or replaced", () => {
    expect(added({ 'src/vendor/example.org/Queue/fifo/own.go': 'package fifo\n' })).toEqual([]);
    expect(added({ 'src/go.mod': `${MANIFEST}replace example.org/Queue => ../queue\n` })).toEqual([]);
  });

  it("doesn't follow an import path out of its module", () => {
    expect(added({ 'src/raft/raft.go': 'package raft\nimport "example.org/ring/../ring@v1.9.0"\n' })).toEqual(
      [],
    );
  });
});

describe('an import that is missing', () => {
  it.each([
    ['raft/tools.go', '//go:build tools\n\n'],
    ['raft/tools.go', '// +build tools\n\n'],
    ['raft/clock_windows.go', ''],
    ['kvraft/server.go', ''],
  ])("doesn't matter in %s, which Go may not compile", (path, constraint) => {
    const files = new Map([
      ['raft/raft.go', 'package raft\nfunc Make(a, b, c, d T) R {}\n'],
      [path, `${constraint}package raft\nimport _ "example.org/absent"\n`],
    ]);
    const options = { edition: LATEST, minor: 24, isStandard: () => false };
    expect(makeWorkspace(files, findRaft(files) as Solution, options).has('solution/raft/raft.go')).toBe(
      true,
    );
  });
});
