import { describe, expect, it } from 'vitest';
import { solutionFor } from '../src/labs/index.ts';
import type { Solution } from '../src/source/solution.ts';
import { makeWorkspace } from '../src/source/workspace.ts';
import { LATEST } from '../src/years.ts';

const TESTER = 'import "testing"\ntype Test struct{ t *testing.T }\n';
const FILES = {
  'go.mod': 'module course\n',
  'kvsrv1/client.go': 'package kvsrv\nimport "course/kvtest1"\n',
  'kvsrv1/test.go': `package kvsrv\n${TESTER}`,
  'kvsrv1/rpc/rpc.go': 'package rpc\n',
  'raft/raft.go': 'package raft\n',
  'raft/persister.go': 'package raft\ntype Persister struct{}\n',
  'raft1/raft.go': 'package raft\n',
  'tester1/persister.go': 'package tester\nfunc (ps *Persister) Wipe() { ps.snapshot = nil }\n',
};

function workspaceOfMapReduceWith(imported: string): Map<string, string> {
  const worker = `package mr\nimport "course/${imported}"\nfunc MakeCoordinator(files []string) {}\n`;
  const files = new Map(Object.entries({ ...FILES, 'mr/worker.go': worker }));
  const options = { year: LATEST, minor: 24, isStandard: () => false };
  return makeWorkspace(files, solutionFor('mapreduce', files) as Solution, options);
}

describe("another lab's package", () => {
  it("gets a clerk's interface with the solution's own types", () => {
    const workspace = workspaceOfMapReduceWith('kvsrv1');
    expect(workspace.get('kvtest1/kvtest.go')).toContain('"solution/kvsrv1/rpc"');
    expect(workspace.has('solution/kvsrv1/rpc/rpc.go')).toBe(true);
  });

  it("gets our tester's names instead of MIT's files", () => {
    const workspace = workspaceOfMapReduceWith('kvsrv1');
    expect(workspace.has('solution/kvsrv1/test.go')).toBe(false);
    expect(workspace.get('solution/kvsrv1/lockstep_tester.go')).toContain('const Gid');
  });

  it('keeps its own Persister up to 2024', () => {
    expect(workspaceOfMapReduceWith('raft').has('solution/raft/persister.go')).toBe(true);
  });

  it('keeps the methods that were added to the Persister from 2025', () => {
    expect(workspaceOfMapReduceWith('raft1').get('tester1/persister.go')).toContain('Wipe()');
  });
});
