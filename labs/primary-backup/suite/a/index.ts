import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { disk, interrupts, replay } from './replay.ts';
import { reordered, unreliable } from './unreliable-channel.ts';

export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Deterministic replay',
  tests: [replay, disk, interrupts, unreliable, reordered],
});
