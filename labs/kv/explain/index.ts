import {
  describeDivergence,
  describePending,
  explainAnomaly,
  explainNamed,
  findAnomaly,
  paragraph,
  pendingOperations,
  StoreRun,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { KvSeen } from '../src/seen.ts';
import { describeEviction, explainForgotten } from './forgotten.ts';
import { explainLock } from './locks.ts';

/** Explains a failure of the key/value store. */
export function* explainStore(run: FailedRun<KvSeen>): Iterable<Finding> {
  const { kind, property } = run.violation;
  if (kind !== 'safety' && kind !== 'liveness') return;
  const store = new StoreRun(run, [run.servers]);
  const anomaly = findAnomaly(store);
  const pending = pendingOperations(store).at(-1);
  if (anomaly !== undefined) {
    yield* explainAnomaly(store, anomaly);
    yield* paragraph(describeEviction(store, anomaly.repeated));
  } else if (property === 'contract') yield* explainForgotten(store);
  else if (kind === 'safety' && property !== 'mutual exclusion') yield* explainNamed(store);
  if (pending !== undefined)
    yield* paragraph(describePending(store, pending, run.servers), [store.callsOf(pending).at(-1)?.received]);
  else if (kind === 'liveness' || property === 'mutual exclusion') yield* explainLock(store, run);
  yield* paragraph(describeDivergence(store, anomaly?.operation.returned?.atMs));
}
