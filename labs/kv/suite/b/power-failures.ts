import { stormTest } from '../shared/storm-test.ts';

const plain = stormTest({
  id: 'kv/B/power-failure',
  title: 'Five clients, power failures',
  points: 2,
  course: ['TestPersistOneClient4B', 'TestPersistConcurrent4B', 'TestRestartReplay4A'],
  isCrashing: true,
});

const lossy = stormTest({
  id: 'kv/B/power-failure-unreliable',
  title: 'Five clients, power failures, message loss',
  points: 1,
  course: ['TestPersistConcurrentUnreliable4B'],
  isCrashing: true,
  isUnreliable: true,
});

const partitioned = stormTest({
  id: 'kv/B/power-failure-partitions',
  title: 'Five clients, power failures, partitions, message loss',
  points: 2,
  course: ['TestPersistPartition4B', 'TestPersistPartitionUnreliable4B'],
  isCrashing: true,
  isPartitioned: true,
  isUnreliable: true,
});

const alone = stormTest({
  id: 'kv/B/power-failure-one-server',
  title: 'Five clients, power failures, a cluster of one server',
  points: 0,
  servers: 1,
  isCrashing: true,
});

/** Tests in which all servers crash at once. */
export const powerFailures = [plain, lossy, partitioned, alone];
