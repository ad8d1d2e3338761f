import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliableChurn, unreliableChurn } from './churn.ts';
import { figure8, figure8Unreliable } from './figure-8.ts';
import { overlappingWrites } from './overlapping-writes.ts';
import { persist1, persist2, persist3, persistVote } from './persist.ts';
import { unreliableAgree } from './unreliable-agree.ts';

export const partC = definePart<Cluster>({
  id: 'C',
  title: 'Persistence',
  tests: [
    persist1,
    persist2,
    persist3,
    persistVote,
    overlappingWrites,
    unreliableAgree,
    figure8,
    figure8Unreliable,
    reliableChurn,
    unreliableChurn,
  ],
});
