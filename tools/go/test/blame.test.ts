import { describe, expect, it } from 'vitest';
import { reasonToDoubtErrors } from '../src/source/blame.ts';
import { missingDebugPrints } from '../src/source/debug-prints.ts';

const FILES = new Map([
  ['go.mod', 'module course\n'],
  ['raft/persister.go', 'package raft\nfunc (rf *Raft) wipe() {}\n'],
  ['raft/raft_test.go', 'package raft\nconst (\nTimeout = 1\n)\nfunc f() { index := 1 }\n'],
  ['tester1/next.go', 'package tester\nvar Daemons int\n'],
  ['mr/worker.go', 'package mr\nfunc call() {}\n'],
]);
const at = (error: string): string => `raft/raft.go:3:1: ${error}`;

describe('a compile error', () => {
  it.each([
    [at('rf.wipe undefined (type *Raft has no field or method wipe)'), 'wipe is in "raft/persister.go"'],
    [at('undefined: Timeout'), 'Timeout is in "raft/raft_test.go"'],
    [at('undefined: tester.Daemons'), 'Daemons is in "tester1/next.go"'],
    [at('undefined: syscall.Flock'), 'WebAssembly (GOOS=wasip1), where syscall.Flock is missing'],
    [at('unknown field Setpgid in struct literal of type "syscall".SysProcAttr'), 'syscall.SysProcAttr'],
    [at('st.Mtim undefined (type *syscall.Stat_t has no field or method Mtim)'), 'stub_wasip1.go'],
    [
      at('cannot use ck\n\t\twant Get(string) (string, "lockstep/kvsrv1/rpc".Tversion)'),
      "Lockstep's version",
    ],
    [at('too many arguments in call to tester.Annotate'), "Lockstep's version"],
    [at('d.More undefined (type *labgob.LabDecoder has no field or method More)'), "Lockstep's version"],
    [at('*Raft does not implement raftapi.Raft (missing method Kill)'), "Lockstep's version"],
    ['tester: m.CommandIndex undefined', "Lockstep's version"],
    [at('Persister redeclared\n\traft/lockstep_persister.go:9:6: other declaration'), "Lockstep's version"],
  ])('is in doubt if it says %s', (errors, reason) => {
    expect(String(reasonToDoubtErrors(errors, FILES))).toContain(reason);
  });

  it.each(['undefined: index', 'undefined: call', 'undefined: ErrNoKey', 'syntax error: unexpected }'])(
    "is the student's if it says %s",
    (error) => expect(reasonToDoubtErrors(at(error), FILES)).toBeUndefined(),
  );

  it("is the student's if it names a package that the submission has", () => {
    const files = new Map([...FILES, ['raftapi/raftapi.go', 'package raftapi\n']]);
    expect(reasonToDoubtErrors(at('*Raft does not implement raftapi.Raft'), files)).toBeUndefined();
  });

  it("is in doubt if a name of the tester's is missing, whatever the import is called", () => {
    const files = new Map([...FILES, ['mr/worker.go', 'package mr\nimport rf "course/raft"\n']]);
    expect(String(reasonToDoubtErrors('mr/worker.go:3:1: undefined: rf.Timeout', files))).toContain(
      'raft/raft_test.go',
    );
  });

  it("is in doubt if single files lack a name of the course's skeleton", () => {
    expect(String(reasonToDoubtErrors(at('undefined: ErrNoKey'), new Map()))).toContain("weren't handed in");
  });
});

it.each([
  ['func f() { DPrintf("") }', /^func DPrintf.*$/],
  ['func f() { if Debug > 0 {} }', /^const Debug = 0$/],
  ['func f() { if Debug {} }', /^const Debug = false$/],
  ['func DPrintf() {}', /^$/],
])('a single file with %s gets what it needs of util.go', (code, added) => {
  expect(missingDebugPrints(new Map([['raft.go', `package raft\n${code}`]]), '.').join('\n')).toMatch(added);
});
