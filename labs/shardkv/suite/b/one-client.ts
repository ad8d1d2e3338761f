import { unreliable } from '../shared/networks.ts';
import { stormTest } from '../shared/storm.ts';

/** Tests handovers with a single client and message loss. */
export const oneClient = stormTest({
  id: 'shardkv/B/one-client',
  title: 'One client while shards move',
  points: 1,
  course: ['TestOneConcurrentClerkReliable5A', 'TestOneConcurrentClerkUnreliable5A', 'TestUnreliable1'],
  clients: 1,
  network: unreliable,
  lost: 'Messages are lost. ',
  maxPauseMs: 300,
});
