import { isText } from '@lockstep/sentences';
import { describe, expect, it } from 'vitest';
import { askGo } from '../src/build/toolchain.ts';
import { LATEST } from '../src/years.ts';
import { solutionFor } from '../src/labs/index.ts';
import { findRaft } from '../src/labs/raft/solution.ts';
import { usualFolders, type Solution } from '../src/source/solution.ts';
import { addedMethods, extraPersisterDeclarations } from '../src/source/persister.ts';
import { makeWorkspace } from '../src/source/workspace.ts';

const MAKE = 'package raft\nfunc Make(a, b, c, d T) R {}\n';

describe('a Go submission', () => {
  it('names the command that fetches a missing module, if it has a go.mod', () => {
    const files = new Map([['raft.go', `import "example.org/zap"\n${MAKE}`]]);
    const options = { year: LATEST, minor: 24, isStandard: () => false };
    expect(() => makeWorkspace(files, findRaft(files) as Solution, options)).toThrow('copy that package');
    files.set('go.mod', 'module course\n');
    expect(() => makeWorkspace(files, findRaft(files) as Solution, options)).toThrow('go mod download');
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

  it.each([
    ['in a group', ['import (', '"bytes"', '-"sync"', 'gob "6.824/labgob"', ')']],
    ['one by one', ['import "bytes"', '-import "sync"', 'import gob "../labgob"']],
  ])('keeps the code that it needs from persister.go on its lines, with imports %s', (_, imports) => {
    // A line that starts with a minus must become empty.
    const lines = [
      'package raft',
      ...imports,
      '-type Persister struct {\n-mu sync.Mutex\n-}',
      '-func MakePersister() *Persister { return nil }',
      '-func (ps *Persister) Save(a []byte) {}',
      '-func unused(ps *Persister) { ps.file.Close() }',
      'const (\nfirst = iota\nformat\n)',
      'func encode(b *bytes.Buffer) []byte { gob.NewEncoder(b).Encode(format) }',
      'func (rf *Raft) persist() { rf.persister.Save(encode(nil)) }',
    ].join('\n');
    const theirs = lines.replace(/^-/gm, '');
    const others = 'func Make(p *Persister) { MakePersister().Save(nil) }';
    expect(extraPersisterDeclarations(theirs, [others, 'func f() { rf.persist() }'])).toBe(
      lines.replace(/^-.*/gm, ''),
    );
    expect(extraPersisterDeclarations(theirs, [others])).toBeUndefined();
  });

  it.each([
    [['src/kvsrv1', 'src/shardkv1/kvsrv1', 'src/backup'], ['src/kvsrv1']],
    [
      ['kvsrv1', 'final/kvsrv1'],
      ['kvsrv1', 'final/kvsrv1'],
    ],
    [['shardkv1/kvsrv1'], ['shardkv1/kvsrv1']],
    [['store'], ['store']],
  ])('with a package in %j may mean %j', (folders, meant) => {
    expect(usualFolders(folders, /^kvsrv1$/)).toEqual(meant);
  });

  const OPTIONS = { year: LATEST, minor: 24, isStandard: () => true };
  const STORE = 'package kvraft\nfunc StartKVServer() { rf.StateSize() }\n';

  it.each(['raft/_draft.go', '_old/raft/raft.go'])('builds without %s, as Go does', (draft) => {
    const files = new Map([
      ['raft/raft.go', MAKE],
      [draft, 'package raft\nimport "example.org/gone"\nfunc Make() {}\n'],
    ]);
    const workspace = makeWorkspace(files, findRaft(files) as Solution, {
      ...OPTIONS,
      isStandard: () => false,
    });
    expect([...workspace.keys()].filter((path) => /^solution.*(?:draft|raft)\.go$/.test(path))).toEqual([
      'solution/raft/raft.go',
    ]);
  });

  it('keeps a method from persister.go that only the store calls', () => {
    const files = new Map([
      ['raft/raft.go', MAKE],
      [
        'raft/persister.go',
        'package raft\ntype Persister struct{}\nfunc (rf *Raft) StateSize() int { return 1 }\n',
      ],
      ['kvraft/server.go', STORE],
    ]);
    const workspace = makeWorkspace(files, solutionFor('kv', files) as Solution, OPTIONS);
    expect(workspace.get('solution/raft/persister.go')).toContain('StateSize');
  });

  describe('with a folder for each assignment', () => {
    const repository = (...stores: string[]) =>
      new Map([
        ...['raft/raft.go', 'lab3/raft/raft.go', 'lab4/raft/raft.go'].map((path) => [path, MAKE] as const),
        ...stores.map((folder) => [`${folder}/server.go`, STORE] as const),
      ]);

    it.each([
      ['lab4/kvraft', 'lab4/raft'],
      ['kvraft', 'raft'],
    ])('runs the only store, %s, on the Raft beside it', (store, raft) => {
      expect(solutionFor('kv', repository(store))).toMatchObject({ packages: [raft, store] });
    });

    it.each(['raft', 'kv'])("doesn't choose between two folders in which %s is begun", (lab) => {
      const found = solutionFor(lab, repository('kvraft', 'lab4/kvraft'));
      expect(isText(found) && String(found)).toContain('more than one Raft');
    });
  });

  describe('with several Rafts', () => {
    const importing = (text: string, path: string) => text.replace('\n', `\nimport "course/${path}"\n`);
    const rafts = ['raft', 'raft1', 'fast'].map((folder) => [`${folder}/raft.go`, MAKE] as const);

    it.each(['raft', 'raft1', 'fast'])('runs a store on %s if its rsm imports that', (raft) => {
      const files = new Map<string, string>(rafts)
        .set('kvraft1/server.go', importing(STORE, 'kvraft1/rsm'))
        .set('kvraft1/rsm/rsm.go', importing('package rsm\n', raft));
      expect(solutionFor('kv', files)).toMatchObject({ packages: [raft, 'kvraft1'] });
    });

    it('prefers raft1 to raft, unless it is still the skeleton', () => {
      expect(solutionFor('raft', new Map(rafts))).toMatchObject({ folder: 'raft1' });
      const unbegun = new Map<string, string>(rafts).set(
        'raft1/raft.go',
        `${MAKE}\ntype RequestVoteArgs struct {}\n`,
      );
      const found = solutionFor('raft', unbegun);
      expect(isText(found) && String(found)).toContain('more than one Raft');
    });
  });

  it('names the cause if Go is missing', () => {
    expect(() => askGo({ PATH: '' })).toThrow('There is no "go" on the PATH');
  });
});
