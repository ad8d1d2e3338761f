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
