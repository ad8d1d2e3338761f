import { conditionalStore } from '@lockstep/linearizability';
import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import { linearizable, type HistoryEvent } from '@lockstep/test-harness/judges';
import { historyEventOf } from '@lockstep/test-harness/services';
import type { Judge } from '@lockstep/test-harness/suite';
import type { ReshardObservation } from '../src/seen.ts';

/** Creates the judges for one run. The scripts check the configurations, because they compute them. */
export function judges(): readonly Judge<ReshardObservation>[] {
  return [linearizable(conditionalStore, historyOf)];
}

/** A write with an unknown outcome counts as one that never returned. */
function historyOf(seen: ReshardObservation): HistoryEvent<StoreInput, StoreOutput> | undefined {
  if (seen.kind === 'called') return historyEventOf<StoreInput, StoreOutput>(seen);
  if (seen.kind !== 'returned' || typeof seen.output === 'string') return undefined;
  return { kind: 'return', id: seen.id, output: seen.output };
}
