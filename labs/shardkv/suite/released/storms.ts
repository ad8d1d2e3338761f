import { duplicating, reliable } from '../shared/networks.ts';
import { stormTest } from '../shared/storm.ts';

/** Tests handovers under load, without faults. */
export const concurrentStorm = stormTest({
  id: 'shardkv/B/concurrent',
  title: 'Many clients while shards move',
  points: 1,
  replacedBy: 'shardkv/B/worlds',
  course: ['TestConcurrent1', 'TestConcurrent2', 'TestManyConcurrentClerkReliable5A'],
  clients: 8,
  network: reliable,
  maxPauseMs: 400,
});

/** Tests handovers under power failures and a bad network at once. */
export const everythingStorm = stormTest({
  id: 'shardkv/B/everything',
  title: 'All faults at once while shards move',
  points: 2,
  replacedBy: 'shardkv/B/worlds',
  course: [],
  clients: 5,
  network: duplicating,
  lost: 'Messages are lost, delayed and duplicated. ',
  isCrashing: true,
  isCompacted: true,
  maxPauseMs: 600,
});
