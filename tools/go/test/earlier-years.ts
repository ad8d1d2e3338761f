import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PACKAGE, type Edit } from './example.ts';

/** The store that {@link AS_IN_2024} adds. */
export const OLD_STORE = 'kvraft/store.go';
/** The layer between the example's Raft and either store. */
export const RSM = 'kvraft1/rsm/rsm.go';

const IMPORTS = '\t"example/raftapi"\n\ttester "example/tester1"\n';
const APPLY_MSG = `type ApplyMsg struct {
  CommandValid, SnapshotValid bool
  Command any
  Snapshot []byte
  CommandIndex, SnapshotIndex, SnapshotTerm int
}`;
const times = (count: number, edit: Edit): Edit[] => Array.from({ length: count }, () => edit);

/** Gives the example the interface of 2024, where Raft's own package has the Persister and ApplyMsg. */
export const AS_IN_2024: Edit[] = [
  ['', readFileSync(join(PACKAGE, 'test/fixtures', OLD_STORE), 'utf8'), OLD_STORE],
  ['func StartKVServer', 'func unused', 'kvraft1/server.go'],
  [`${IMPORTS})`, `)\n${APPLY_MSG}`],
  ['raftapi.Raft', '*Raft'],
  ...times(4, ['raftapi.', '']),
  ...times(2, ['tester.', '']),
  [IMPORTS, '', RSM],
  ...times(2, ['raftapi.Raft', '*raft.Raft', RSM]),
  ...times(2, ['raftapi.', 'raft.', RSM]),
  ['tester.', 'raft.', RSM],
];

/** In 2021, the service asks before it installs a snapshot. */
export const AS_IN_2021: Edit[] = [
  ...AS_IN_2024,
  ['func Make(', 'func (r *Raft) CondInstallSnapshot(int, int, []byte) bool { return true }\nfunc Make('],
  ['disk.Save(', 'disk.SaveStateAndSnapshot('],
];

/** The Raft of 2020 has no interface for snapshots. */
export const AS_IN_2020: Edit[] = [
  ...AS_IN_2024,
  [') Snapshot(', ') compact('],
  ...times(2, ['SnapshotValid', 'UseSnapshot']),
  ['disk.Save(', 'disk.SaveStateAndSnapshot('],
];

/** In 2016, every `ApplyMsg` is a command unless it says otherwise. */
export const AS_IN_2016: Edit[] = [
  ...AS_IN_2020,
  ['CommandValid, ', ''],
  ['CommandValid: true, ', ''],
  ...times(2, ['CommandIndex', 'Index']),
  [
    'r.disk.SaveStateAndSnapshot(state.Bytes(), ',
    'r.disk.SaveRaftState(state.Bytes()); r.disk.SaveSnapshot(',
  ],
];

const SERVER = 'kvraft1/server.go';

/** In 2026 there is no `Kill`, the tester has more files, and the skeleton uses more of its names. */
export const AS_IN_2026: Edit[] = [
  [') Kill()', ') unused()'],
  ['', 'package raft\nimport "example/tester1"\nvar link *tester.DaemonClnt\n', 'raft1/proxy.go'],
  ...times(2, ['[]tester.IService', '[]any', SERVER]),
  [
    'func (s *KVServer) Kill() {}',
    'func NewServer(*tester.TesterClnt) { _, _ = Gid, tester.MaxRaftState }',
    SERVER,
  ],
  ['labgob.Register(Op{})', 'labgob.Register(Op{}); _ = tester.UseRaftStateMachine', RSM],
];

/** The files of the sharded store that {@link SHARDS_IN_2024} adds. */
export const [OLD_CONTROLLER, OLD_GROUP] = ['shardctrler/controller.go', 'shardkv/store.go'];

/** Adds a sharded store with the interface of 2024. The last edit adds its groups. */
export const SHARDS_IN_2024: Edit[] = [
  ...AS_IN_2024,
  ...[OLD_CONTROLLER, OLD_GROUP].map((file): Edit => [
    '',
    readFileSync(join(PACKAGE, 'test/fixtures', file), 'utf8'),
    file,
  ]),
];

/** The server that {@link SINGLE_OF_2024} adds. */
export const OLD_SINGLE = 'kvsrv/single.go';

/** Replaces the example's `kvsrv` with one that has `Append`. */
export const SINGLE_OF_2024: Edit[] = [
  ['', readFileSync(join(PACKAGE, 'test/fixtures', OLD_SINGLE), 'utf8'), OLD_SINGLE],
  ['func StartKVServer', 'func unused', 'kvsrv1/server.go'],
];

/** In 2026, `kvsrv` gets a connection to the tester. */
export const SINGLE_OF_2026: Edit[] = [
  ['StartKVServer(', 'StartKVServer(*tester.TesterClnt, ', 'kvsrv1/server.go'],
];
