import { unreliable } from '../shared/networks.ts';
import { stormTest } from '../shared/storm.ts';

/** Tests handovers under load, with message loss and snapshots. */
export const unreliableStorm = stormTest({
  id: 'shardkv/B/unreliable',
  title: 'Many clients while shards move and messages are lost',
  points: 1,
  course: ['TestUnreliable2', 'TestUnreliable3', 'TestManyConcurrentClerkUnreliable5A'],
  clients: 5,
  network: unreliable,
  lost: 'Messages are lost. ',
  isCompacted: true,
  maxPauseMs: 500,
});
