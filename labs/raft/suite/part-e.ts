import { definePart } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { repetitions } from './part-e-again.ts';
import { answers } from './part-e-answers.ts';
import { boots } from './part-e-boot.ts';
import { budgets } from './part-e-costs.ts';
import { durability } from './part-e-durability.ts';
import { elections } from './part-e-elections.ts';
import { faults } from './part-e-faults.ts';
import { leaderships } from './part-e-leadership.ts';
import { majorities } from './part-e-majorities.ts';
import { replaced } from './part-e-replaced.ts';
import { snapshots } from './part-e-snapshots.ts';
import { stale } from './part-e-stale.ts';
import { votes } from './part-e-votes.ts';
import { scaledWorlds } from './scale/tests.ts';
import { drawnWorlds } from './worlds.ts';
import { writes } from './part-e-writes.ts';

export const partE = definePart<Cluster>({
  id: 'E',
  title: "Cases that real-time tests can't reach",
  tests: [
    ...durability,
    ...writes,
    ...votes,
    ...answers,
    ...leaderships,
    ...boots,
    ...elections,
    ...majorities,
    ...stale,
    ...snapshots,
    ...replaced,
    ...repetitions,
    ...faults,
    ...budgets,
    ...drawnWorlds,
    ...scaledWorlds,
  ],
});
