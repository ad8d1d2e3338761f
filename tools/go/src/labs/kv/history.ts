import type { KvObservation } from '@lockstep/lab-kv/seen';
import { conditionalStore, kv } from '@lockstep/linearizability';
import type { KvInput, StoreInput, StoreOutput } from '@lockstep/linearizability';
import { linearizable } from '@lockstep/test-harness/judges';
import type { HistoryEvent } from '@lockstep/test-harness/judges';
import { historyEventOf } from '@lockstep/test-harness/services';
import type { Judge } from '@lockstep/test-harness/suite';
import { MAYBE, type Outcome } from './clerks.ts';
import type { StoreRun } from './run.ts';

/** Returns the judges of linearizability, with versions and without. Only one of them sees a run's operations. */
export function linearizability(run: StoreRun): Judge<KvObservation>[] {
  return [
    linearizable(conditionalStore, (seen: KvObservation) =>
      run.year.hasVersions ? eventOf(seen) : undefined,
    ),
    linearizable(kv, (seen: KvObservation) => {
      const event = run.year.hasVersions ? undefined : eventOf(seen);
      if (event === undefined || event.kind === 'call') return event as HistoryEvent<KvInput, never>;
      return { ...event, output: typeof event.output === 'object' ? event.output.value : true };
    }),
  ];
}

/** A Put that returned ErrMaybe counts as one that never returned. */
function eventOf(seen: KvObservation): HistoryEvent<StoreInput, StoreOutput> | undefined {
  const isKnown = seen.kind === 'called' || (seen.kind === 'returned' && (seen.output as Outcome) !== MAYBE);
  return isKnown ? historyEventOf(seen) : undefined;
}
