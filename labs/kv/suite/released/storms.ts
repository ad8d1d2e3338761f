import { stormTest } from '../shared/storm-test.ts';

const concurrent = stormTest({
  id: 'kv/B/concurrent',
  title: 'Five clients',
  points: 1,
  replacedBy: 'kv/B/worlds',
  course: ['TestConcurrent4B', 'TestConcurrent3A', 'TestConcurrent4A'],
  restMs: 60,
  width: 2,
});

const everything = stormTest({
  id: 'kv/B/everything',
  title: 'Fifteen clients, seven servers, all faults',
  points: 2,
  replacedBy: 'kv/B/worlds',
  course: ['TestPersistPartitionUnreliableLinearizable4B', 'TestPersistPartitionUnreliableLinearizable3A'],
  clients: 15,
  servers: 7,
  restMs: 300,
  keys: 30,
  isCrashing: true,
  isPartitioned: true,
  isUnreliable: true,
});

const recoverManyClients = stormTest({
  id: 'kv/C/recover-many-clients',
  title: 'Twenty clients, power failures, snapshots',
  points: 1,
  replacedBy: 'kv/C/worlds',
  course: ['TestSnapshotRecoverManyClients4C', 'TestSnapshotRecoverManyClients3B'],
  clients: 20,
  restMs: 400,
  isCompacted: true,
  isCrashing: true,
});

const index = stormTest({
  id: 'kv/D/index',
  title: 'Reads with readIndex during power failures, partitions and message loss',
  points: 1,
  replacedBy: 'kv/D/index-worlds',
  isCrashing: true,
  isPartitioned: true,
  isUnreliable: true,
  reads: { reads: 'index' },
});

/** The replaced storms of parts B, C and D. */
export const storms = { concurrent, everything, recoverManyClients, index };
