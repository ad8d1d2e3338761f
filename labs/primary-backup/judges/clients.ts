import { kv } from '@lockstep/linearizability';
import type { KvInput, KvOutput } from '@lockstep/linearizability';
import { linearizable } from '@lockstep/test-harness/judges';
import type { HistoryEvent } from '@lockstep/test-harness/judges';
import type { Judge } from '@lockstep/test-harness/suite';
import type { PrimaryBackupObservation } from '../src/seen.ts';

/** Checks that the key/value guest's answers are linearizable. */
export function clients(): Judge<PrimaryBackupObservation> {
  return linearizable(kv, historyEventOf);
}

function historyEventOf(observation: PrimaryBackupObservation): HistoryEvent<KvInput, KvOutput> | undefined {
  if (observation.kind === 'called') {
    const { client, number, key, value } = observation;
    const input: KvInput =
      observation.operation === 'get' ? { op: 'get', key } : { op: observation.operation, key, value };
    return { kind: 'call', id: `${client}.${number}`, client: `client ${client}`, input };
  }
  if (observation.kind !== 'answered') return undefined;
  return { kind: 'return', id: `${observation.client}.${observation.number}`, output: observation.value };
}
