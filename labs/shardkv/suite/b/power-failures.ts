import { reliable } from '../shared/networks.ts';
import { stormTest } from '../shared/storm.ts';

/** Tests that whole groups recover from their disks while shards move. */
export const powerFailures = stormTest({
  id: 'shardkv/B/power-failures',
  title: 'Groups lose power while shards move',
  points: 2,
  course: ['TestConcurrent3', 'TestShutdown5A', 'TestConcurrent1', 'TestConcurrent2'],
  clients: 4,
  network: reliable,
  isCrashing: true,
  isCompacted: true,
  maxPauseMs: 600,
});
