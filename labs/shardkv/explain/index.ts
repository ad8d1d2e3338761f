import { shardOf } from '@lockstep/api';
import {
  describeAnswer,
  describeDivergence,
  explainAnomaly,
  explainNamed,
  findAnomaly,
  keysOf,
  paragraph,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { ShardSeen } from '../src/seen.ts';
import { describeSkip, ShardRun } from './configurations.ts';
import { explainController } from './controller.ts';
import { describeOwner, explainHandover } from './handovers.ts';
import { describeShardLog } from './shard-log.ts';
import { explainStall } from './stalls.ts';
import { explainConflict, explainTransaction } from './transactions.ts';

/** Explains a failure of the sharded store. */
export function* explainShards(run: FailedRun<ShardSeen>): Iterable<Finding> {
  const { kind, property } = run.violation;
  if (kind !== 'safety' && kind !== 'liveness') return;
  const store = new ShardRun(run);
  const anomaly = findAnomaly(store);
  yield* paragraph(describeDivergence(store, anomaly?.operation.returned?.atMs));
  yield* paragraph(describeSkip(store));
  const conflict = anomaly === undefined ? explainConflict(store) : [];
  if (property === 'configurations') yield* explainController(store, run);
  else if (conflict.length > 0) yield* conflict;
  else if (anomaly?.missed?.input.op === 'transact')
    yield* explainTransaction(store, anomaly.missed, anomaly.key, anomaly.operation);
  else if (anomaly !== undefined)
    yield* [...explainAnomaly(store, anomaly), ...explainHandover(store, anomaly)];
  else if (property === 'only the owner serves') yield* explainServed(store);
  else if (kind === 'safety') yield* explainNamed(store);
  yield* explainStall(store);
}

/** Says who answered for a shard that should have been unavailable. */
function explainServed(store: ShardRun): Finding[] {
  const shards = [store.run.violation.phrase?.values['shards']].flat();
  const operation = store.operations.findLast(
    ({ input, returned }) =>
      returned !== undefined && keysOf(input).some((key) => shards.includes(shardOf(key))),
  );
  const answer = store.answerAt(operation?.returned);
  const group = store.groupWith(answer?.node);
  if (operation === undefined || answer === undefined || group === undefined) return [];
  const [key = ''] = keysOf(operation.input);
  return paragraph(
    [
      ...describeAnswer(store, answer),
      ...describeOwner(store, key, answer),
      ...describeShardLog(store, group, { key, untilMs: answer.atMs }),
    ],
    [answer],
  );
}
