import { factsOf, noteAt, observationsOf } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { ReshardObservation } from '../src/seen.ts';
import { listCalls, MAX_LISTED_CALLS } from './calls.ts';
import { say } from './words.ts';

/** If the controller of the last change has crashed, shows how far it got. */
export function explainCrash(failed: FailedRun<ReshardObservation>): Finding[] {
  const change = observationsOf(failed, 'asked').findLast(({ seen }) => seen.request.method === 'changeTo');
  if (change === undefined) return [];
  const { node, atMs } = change;
  // A test restarts a controller's machine as soon as it has crashed it.
  const boot = factsOf(failed, 'boot').find((fact) => fact.node === node && fact.atMs > atMs);
  if (boot === undefined) return [];
  const calls = factsOf(failed, 'sent').filter(
    (call) => call.node === node && call.atMs >= atMs && call.atMs <= boot.atMs,
  );
  return [listCalls(calls.slice(-MAX_LISTED_CALLS)), { evidence: [noteAt(boot, say('crashed', { node }))] }];
}
