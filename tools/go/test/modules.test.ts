import { describe, expect, it } from 'vitest';
import { LATEST } from '../src/years.ts';
import { findRaft } from '../src/labs/raft/solution.ts';
import type { Solution } from '../src/source/solution.ts';
import { makeWorkspace } from '../src/source/workspace.ts';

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
    const options = { year: LATEST, minor: 24, isStandard: () => false };
    expect(makeWorkspace(files, findRaft(files) as Solution, options).has('solution/raft/raft.go')).toBe(
      true,
    );
  });
});

describe("a stray copy of a package, which is nearer than the one in go.mod's folder", () => {
  const imports = 'import _ "course/kvsrv1/rpc"\nimport _ "course/kvtest1"';
  const files = new Map([
    ['src/go.mod', 'module course\n'],
    ['src/raft/raft.go', `package raft\n${imports}\nfunc Make(a, b, c, d T) R {}\n`],
    ['src/raft/kvsrv1/rpc/rpc.go', 'package rpc\n'],
    ['src/kvsrv1/rpc/rpc.go', 'package rpc\n'],
  ]);
  const options = { year: LATEST, minor: 24, isStandard: () => false };

  it.each([
    ['the solution', 'solution/src/raft/raft.go'],
    ['our tester', 'kvtest1/kvtest.go'],
  ])("isn't what %s imports", (_, path) => {
    const workspace = makeWorkspace(files, findRaft(files) as Solution, options);
    expect(workspace.get(path)).toContain('"solution/src/kvsrv1/rpc"');
  });
});
