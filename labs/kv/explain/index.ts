/* Chooses the explainers for a violation. The general ones are in the simulator's explain/store. */
import {
  explainAnomaly,
  explainDivergence,
  explainNamed,
  explainPending,
  findAnomaly,
  pendingOperations,
  StoreRun,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { KvObservation } from '../src/seen.ts';
import type { KvSettings } from '../src/settings.ts';
import { isAbout } from '../src/words.ts';
import { explainForgotten } from './forgotten.ts';
import { explainLock } from './locks.ts';
import { explainChangedReply, explainInOrder, explainQueue } from './one-server.ts';

/** Explains a failure of the key/value store. A report opens with the first summary, so the order matters. */
export function* explainStore(run: FailedRun<KvObservation>): Iterable<Finding> {
  const { violation } = run;
  if (violation.property === 'round trips for concurrent operations') {
    yield* explainQueue(new StoreRun(run, [run.servers]));
  }
  const isSafety = violation.kind === 'safety';
  const isLiveness = violation.kind === 'liveness';
  const isAboutContract = isAbout(violation, 'contract');
  const isAboutLock = isAbout(violation, 'mutual exclusion');
  if (!isSafety && !isLiveness && !isAboutContract) return;

  const store = new StoreRun(run, [run.servers]);
  const anomaly = findAnomaly(store);
  const { isAlone }: KvSettings = run.settings;
  if (isAlone === true) {
    if (isSafety) yield* explainInOrder(store);
    if (anomaly !== undefined) yield* explainChangedReply(store, anomaly);
  }

  // A wrong result.
  if (anomaly !== undefined) yield* explainAnomaly(store, anomaly);
  else if (isAboutContract) yield* explainForgotten(store);
  else if (isSafety && !isAboutLock) yield* explainNamed(store);

  // A missing result. If the store has answered every operation, the clients may be waiting for a lock.
  const pending = pendingOperations(store).at(-1);
  if (pending !== undefined) yield explainPending(store, pending, run.servers);
  else if (isLiveness || isAboutLock) yield* explainLock(store, run);

  // A write that one replica repeats also makes the replicas differ, so their difference would add nothing.
  if (anomaly?.repeated === undefined) yield* explainDivergence(store, anomaly?.operation.returned?.atMs);
}
