/* This lab's explainer. It adds shards, configurations and transactions to the explanations of a replicated store. */
import { shardOf } from '@lockstep/api';
import {
  explainAnomaly,
  explainAnswer,
  explainDivergence,
  explainNamed,
  findAnomaly,
  keysOf,
  slowOperation,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { Anomaly, FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { ShardObservation } from '../src/seen.ts';
import { isAbout } from '../src/words.ts';
import { explainSkip, ShardRun } from './configurations.ts';
import { explainController } from './controller.ts';
import { explainHandover, explainOwner } from './handovers.ts';
import { explainRestores } from './restores.ts';
import { explainStall } from './stalls.ts';
import { explainTransaction } from './transactions.ts';

/** Explains a failure of the sharded store. */
export function* explainShards(run: FailedRun<ShardObservation>): Iterable<Finding> {
  const { violation } = run;
  const { kind } = violation;
  if (kind !== 'safety' && kind !== 'liveness' && !isAbout(violation, 'contract')) return;
  const store = new ShardRun(run);
  const anomaly = findAnomaly(store);

  if (isAbout(violation, 'configurations')) yield* explainController(store, run);
  else if (anomaly !== undefined) yield* explainWrongResult(store, anomaly);
  else if (isAbout(violation, 'only the owner serves')) yield* explainServed(store);
  else if (kind !== 'liveness') yield* explainNamed(store);

  yield* explainStall(store);
  yield* explainSkip(store);
  // A write that one replica repeats also makes the replicas differ.
  if (anomaly?.repeated === undefined) yield* explainDivergence(store, anomaly?.operation.returned?.atMs);
}

/** Explains a slow operation. One that waited for a handover gets no profile, which would blame the clerk's pauses. */
export const explainSlowness: typeof slowOperation = (run) =>
  run.violation.property === 'ms per operation after a handover' ? [] : slowOperation(run);

/** Explains a result that misses a write, or shows it twice. */
function* explainWrongResult(store: ShardRun, anomaly: Anomaly): Iterable<Finding> {
  const { key, operation, missed } = anomaly;
  yield* explainRestores(store, anomaly);

  // A transaction that only read the key is like any other read.
  const isWritingTransaction = operation.input.op === 'transact' && valueOf(operation, key) !== '';
  if (missed?.input.op === 'transact') yield* explainTransaction(store, missed, key, operation);
  else if (missed !== undefined && isWritingTransaction)
    yield* explainTransaction(store, operation, key, missed);
  else yield* explainHandover(store, anomaly);

  yield* explainAnomaly(store, anomaly);
}

/** Says who answered for a shard that should have been unavailable. */
function explainServed(store: ShardRun): Finding[] {
  const shards = [store.run.violation.phrase?.values['shards']].flat();
  const isUnavailable = (key: string): boolean => shards.includes(shardOf(key));
  const operation = store.operations.findLast(
    ({ input, returned }) => returned !== undefined && keysOf(input).some(isUnavailable),
  );
  const answer = store.answerAt(operation?.returned);
  if (operation === undefined || answer === undefined) return [];

  const [key = ''] = keysOf(operation.input);
  const wrongOwner = explainOwner(store, key, answer);
  const origin = explainAnswer(store, answer);
  return wrongOwner === undefined ? [origin] : [wrongOwner, origin];
}
