import { stormTest } from '../shared/storm-test.ts';

const oneClient = stormTest({
  id: 'kv/B/partitions-one-client',
  title: 'One client, partitions',
  points: 1,
  course: ['TestManyPartitionsOneClient4B', 'TestManyPartitionsOneClient3A'],
  clients: 1,
  isPartitioned: true,
});

const fiveClients = stormTest({
  id: 'kv/B/partitions',
  title: 'Five clients, partitions',
  points: 1,
  course: ['TestManyPartitionsManyClients4B', 'TestManyPartitionsManyClients3A'],
  isPartitioned: true,
});

/** Tests with random partitions. */
export const partitions = [oneClient, fiveClients];
