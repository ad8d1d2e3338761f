import { transactions } from '@lockstep/linearizability';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import { exactlyOnce, linearizable } from '@lockstep/test-harness/judges';
import type { AppendEvent, HistoryEvent } from '@lockstep/test-harness/judges';
import { historyEventOf, machineOf } from '@lockstep/test-harness/services';
import type { OperationCalled, OperationReturned } from '@lockstep/test-harness/services';
import type { Judge } from '@lockstep/test-harness/suite';
import type { ShardObservation } from '../src/seen.ts';
import { conservation } from './conservation.ts';
import { configurations } from './configurations.ts';
import { majorities } from './majorities.ts';
import type { MajoritiesView } from './majorities.ts';

/** Creates the judges for one run. */
export function judges(world: MajoritiesView): readonly Judge<ShardObservation>[] {
  return [
    configurations(),
    exactlyOnce(appendEventsOf),
    conservation(),
    linearizable(transactions, historyOf),
    majorities(world),
  ];
}

/** A transaction is one operation over all its keys, so linearizability here means strict serializability. */
function historyOf(seen: ShardObservation): HistoryEvent<TransactionsInput, TransactionsOutput> | undefined {
  return seen.kind === 'called' || seen.kind === 'returned' ? historyEventOf(seen) : undefined;
}

function appendEventsOf(seen: ShardObservation): readonly AppendEvent[] {
  if (seen.kind === 'called') return callsOf(seen);
  return seen.kind === 'returned' ? endsOf(seen) : [];
}

function callsOf({ id, client: clerk, input }: OperationCalled<TransactionsInput>): AppendEvent[] {
  const client = machineOf(clerk);
  switch (input.op) {
    case 'get':
      return [{ kind: 'get', id, client, key: input.key }];
    case 'append':
      return [{ kind: 'append', id, client, key: input.key, token: input.value }];
    case 'transact':
      return [
        ...input.reads.map((key, place) => ({ kind: 'get' as const, id: `${id}/${place}`, client, key })),
        ...input.writes.map(({ key }) => ({ kind: 'overwrite' as const, key })),
      ];
    default:
      return [{ kind: 'overwrite', key: input.key }];
  }
}

function endsOf({ id, output }: OperationReturned<TransactionsOutput>): AppendEvent[] {
  if (typeof output !== 'object') return [{ kind: 'appended', id }];
  if (!('entries' in output)) return [{ kind: 'read', id, value: output.value }];
  return output.entries.map(({ value }, place) => ({ kind: 'read', id: `${id}/${place}`, value }));
}
