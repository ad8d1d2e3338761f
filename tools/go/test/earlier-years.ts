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
  [`${IMPORTS})`, `)\n${APPLY_MSG}`],
  ['raftapi.Raft', '*Raft'],
  ...times(4, ['raftapi.', '']),
  ...times(2, ['tester.', '']),
  [IMPORTS, '', RSM],
  ...times(2, ['raftapi.Raft', '*raft.Raft', RSM]),
  ...times(2, ['raftapi.', 'raft.', RSM]),
  ['tester.', 'raft.', RSM],
];

/** The Raft of 2020 has no method Snapshot. */
export const AS_IN_2020: Edit[] = [...AS_IN_2024, [') Snapshot(', ') compact(']];
