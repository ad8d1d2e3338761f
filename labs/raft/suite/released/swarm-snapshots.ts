import { duplicating } from '../shared/networks.ts';
import { swarmTest } from '../worlds/swarm.ts';

export const swarmSnapshots = swarmTest({
  name: 'swarm-snapshots',
  title: 'All faults at once, with snapshots',
  twist: '. Messages are also duplicated and reordered, and each server takes a snapshot every ten entries',
  points: 0.5,
  replacedBy: 'raft/E/snapshot-worlds',
  network: duplicating,
  settings: { snapshots: true },
});
