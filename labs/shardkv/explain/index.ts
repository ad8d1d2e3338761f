import { shardOf } from '@lockstep/api';
import {
  explainAnomaly,
  explainAnswer,
  explainDivergence,
  explainNamed,
  findAnomaly,
  keysOf,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { ShardSeen } from '../src/seen.ts';
import { isAbout } from '../src/words.ts';
import { explainSkip, ShardRun } from './configurations.ts';
import { explainController } from './controller.ts';
import { explainHandover, explainOwner } from './handovers.ts';
import { describeShardLog } from './shard-log.ts';
import { explainStall } from './stalls.ts';
import { explainConflict, explainTransaction } from './transactions.ts';

/** Explains a failure of the sharded store. */
export function* explainShards(run: FailedRun<ShardSeen>): Iterable<Finding> {
  const { violation } = run;
  const { kind } = violation;
  if (kind !== 'safety' && kind !== 'liveness' && !isAbout(violation, 'contract')) return;
  const store = new ShardRun(run);
  const anomaly = findAnomaly(store);
  const conflict = anomaly === undefined ? explainConflict(store) : [];
  if (isAbout(violation, 'configurations')) yield* explainController(store, run);
  else if (conflict.length > 0) yield* conflict;
  else if (anomaly?.missed?.input.op === 'transact')
    yield* explainTransaction(store, anomaly.missed, anomaly.key, anomaly.operation);
  else if (anomaly !== undefined)
    yield* [...explainHandover(store, anomaly), ...explainAnomaly(store, anomaly)];
  else if (isAbout(violation, 'only the owner serves')) yield* explainServed(store);
  else if (kind !== 'liveness') yield* explainNamed(store);
  yield* explainStall(store);
  yield* explainSkip(store);
  yield* explainDivergence(store, anomaly?.operation.returned?.atMs);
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
  const evidence = describeShardLog(store, group, { key, untilMs: answer.atMs });
  return [...explainOwner(store, key, answer), explainAnswer(store, answer, operation), { evidence }];
}
