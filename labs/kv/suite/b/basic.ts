import { stormTest } from '../shared/storm-test.ts';

const oneClient = stormTest({
  id: 'kv/B/basic',
  title: 'One client',
  points: 1,
  course: ['TestBasic4B', 'TestBasic3A'],
  clients: 1,
});

const lossy = stormTest({
  id: 'kv/B/unreliable',
  title: 'Five clients, message loss',
  points: 1,
  course: ['TestUnreliable4B', 'TestUnreliable3A', 'TestUnreliableOneKey3A'],
  isUnreliable: true,
});

/** Tests in which no server fails. */
export const basic = { oneClient, lossy };
