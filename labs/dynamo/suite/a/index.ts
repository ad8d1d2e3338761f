import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { scaleWorlds } from '../scale/tests.ts';
import { crashWorlds, mergeWorlds, questionWorlds, quietWorlds, storms } from '../worlds/tests.ts';
import { alone } from './alone.ts';
import { backgroundSync } from './background-sync.ts';
import { concurrentVersions } from './concurrent-versions.ts';
import { restart } from './restart.ts';
import { sentIsDurable, shownIsDurable } from './shown-is-durable.ts';
import { stalledDisks } from './stalled-disks.ts';

/** Part A. */
export const partA = definePart<Cluster>({
  id: 'A',
  title: 'Always writable',
  tests: [
    restart,
    alone,
    ...backgroundSync,
    ...concurrentVersions,
    shownIsDurable,
    sentIsDurable,
    ...stalledDisks,
    storms.A,
    crashWorlds.A,
    mergeWorlds.A,
    scaleWorlds.A,
    quietWorlds.A,
    questionWorlds.context,
  ],
});
