import { describe, expect, it } from 'vitest';
import { askGo } from '../src/build/toolchain.ts';
import { ruleOf } from '../src/rules.ts';
import { findSolution } from '../src/source/solution.ts';
import { addedMethods } from '../src/source/persister.ts';
import { makeWorkspace } from '../src/source/workspace.ts';

const MAKE = 'package raft\nfunc Make() {}\n';
const SNAPSHOTS = `${MAKE}func (r *Raft) Snapshot() { m.SnapshotValid = true }\n`;

describe('a Go submission', () => {
  it.each([
    ['2020', MAKE],
    ['2021', `${SNAPSHOTS}func (r *Raft) CondInstallSnapshot() {}\n`],
    ['2023-2024', SNAPSHOTS],
    ['2025', `${SNAPSHOTS}import "course/raftapi"\n`],
  ])('is recognized as %s by its interface', (edition, text) => {
    expect(findSolution(new Map([['src/raft/raft.go', text]]))).toEqual({ folder: 'src/raft', edition });
  });

  it('is told to vendor a module that it would have to download', () => {
    const files = new Map([['raft.go', `import "example.org/zap"\n${MAKE}`]]);
    const options = { minor: 24, isStandard: () => false };
    expect(() => makeWorkspace(files, { folder: '.', edition: '2020' }, options)).toThrow('go mod vendor');
  });

  it('keeps a method that it has added to the Persister, and saves after it', () => {
    const theirs = [
      'package raft\nimport "os"',
      'func (ps *Persister) Save(a, b []byte) { ps.raftstate = a }',
      'func (ps *Persister) Dump() { os.Exit(1) }',
      'func (ps *Persister) SaveSnapshot(data []byte) { ps.snapshot = clone(data) }',
    ];
    expect(addedMethods(theirs.join('\n'), 'func (p *Persister) Save() {}')).toEqual([
      'func (ps *Persister) SaveSnapshot(data []byte) { defer ps.lockstepSave(); ps.snapshot = lockstepClone(data) }',
    ]);
  });

  it('skips a test that the table of rules lacks', () => {
    expect(ruleOf('raft/E/brand-new').use).toBe('skipped');
  });

  it('names the cause if Go is missing', () => {
    expect(() => askGo({ PATH: '' })).toThrow('There is no "go" on the PATH');
  });
});
