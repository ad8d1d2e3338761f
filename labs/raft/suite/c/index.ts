import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { quietWorlds } from '../worlds/quiet.ts';
import { questionWorlds } from '../worlds/tests.ts';
import { reliableChurn, unreliableChurn } from './churn.ts';
import { figure8, figure8Unreliable } from './figure-8.ts';
import { keptTerm } from './kept-term.ts';
import { learnedTerm } from './learned-term.ts';
import { minorityEntry } from './minority-entry.ts';
import { overlappingWrites } from './overlapping-writes.ts';
import { persist1, persist2, persist3, persistVote } from './persist.ts';
import { slowDisk } from './slow-disk.ts';
import { unreliableAgree } from './unreliable-agree.ts';
import { voteAfterTerm } from './vote-after-term.ts';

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
    voteAfterTerm,
    slowDisk,
    learnedTerm,
    keptTerm,
    minorityEntry,
    questionWorlds.restart,
    questionWorlds.takeover,
    quietWorlds.C,
  ],
});
