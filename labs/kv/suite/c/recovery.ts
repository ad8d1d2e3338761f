import { stormTest } from '../shared/storm-test.ts';

const recover = stormTest({
  id: 'kv/C/recover',
  title: 'One client, power failures, snapshots',
  points: 0.5,
  course: ['TestSnapshotRecover4C', 'TestSnapshotRecover3B'],
  clients: 1,
  isCompacted: true,
  isCrashing: true,
});

const lossy = stormTest({
  id: 'kv/C/unreliable',
  title: 'Five clients, snapshots, message loss',
  points: 1,
  course: ['TestSnapshotUnreliable4C', 'TestSnapshotUnreliable3B'],
  isCompacted: true,
  isUnreliable: true,
});

const lossyRecover = stormTest({
  id: 'kv/C/unreliable-recover',
  title: 'Five clients, power failures, snapshots, message loss',
  points: 1,
  course: ['TestSnapshotUnreliableRecover4C', 'TestSnapshotUnreliableRecover3B'],
  isCompacted: true,
  isCrashing: true,
  isUnreliable: true,
});

const everything = stormTest({
  id: 'kv/C/everything',
  title: 'Fifteen clients, seven servers, snapshots, all faults',
  points: 2,
  course: [
    'TestSnapshotUnreliableRecoverConcurrentPartition4C',
    'TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable4C',
  ],
  clients: 15,
  servers: 7,
  restMs: 300,
  keys: 30,
  isCompacted: true,
  isCrashing: true,
  isPartitioned: true,
  isUnreliable: true,
});

/** Tests of snapshots during power failures, message loss and partitions. */
export const recovery = { recover, lossy, lossyRecover, everything };
