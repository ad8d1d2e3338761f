import { describe, expect, it } from 'vitest';
import { askGo } from '../src/build/toolchain.ts';
import { ruleOf } from '../src/rules.ts';
import { hooksFor } from '../src/source/instrument.ts';
import { findSolution } from '../src/source/solution.ts';
import { addedMethods } from '../src/source/persister.ts';
import { edited, tokensOf } from '../src/source/tokens.ts';
import { makeWorkspace } from '../src/source/workspace.ts';

const hooked = (source: string): string => edited(source, hooksFor(tokensOf(source)));
const MAKE = 'package raft\nfunc Make() {}\n';
const SNAPSHOTS = `${MAKE}func (r *Raft) Snapshot() { m.SnapshotValid = true }\n`;

describe('the source pass', () => {
  it('finds the body of a loop whose header has a literal', () => {
    expect(hooked('for range []int{1} {\n}\n')).toBe('for range []int{1} { lockstepTurn();\n}\n');
  });

  it('keeps a label next to a loop that may be waiting', () => {
    expect(hooked('f()\nouter:\nfor !done {\n}\n')).toBe(
      'f()\n{ var lockstepState lockstepLoop; outer:\nfor !done { lockstepState.Turn();\n} }\n',
    );
  });

  it('pauses before Lock, but leaves comments and strings alone', () => {
    expect(hooked('f("for {}") // for {}\nrf.mu.Lock()\n')).toBe(
      'f("for {}") // for {}\nlockstepGap(5); rf.mu.Lock()\n',
    );
  });
});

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
    const options = { minor: 24, hasHooks: true, isStandard: () => false };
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
