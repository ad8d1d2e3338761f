import { store } from '@lockstep/linearizability';
import { exactlyOnce, linearizable, mutualExclusion } from '@lockstep/test-harness/judges';
import type { AppendEvent, HistoryEvent, LockEvent } from '@lockstep/test-harness/judges';
import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import { historyEventOf, machineOf } from '@lockstep/test-harness/services';
import type { OperationCalled, OperationReturned } from '@lockstep/test-harness/services';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { KvObservation } from '../src/seen.ts';
import type { KvSettings } from '../src/settings.ts';
import { contract } from './contract.ts';
import { majorities } from './majorities.ts';
import { reads } from './reads.ts';

/** Creates the judges for one run. */
export function judges(
  world: Pick<WorldView, 'servers' | 'causality'> & Partial<Pick<WorldView, 'settings'>>,
): readonly Judge<KvObservation>[] {
  const { isDrawn, reads: way }: KvSettings = world.settings ?? {};
  return [
    contract(),
    mutualExclusion(lockEventOf),
    exactlyOnce(appendEventOf),
    linearizable(store, historyOf),
    majorities(world),
    ...(isDrawn === true && way !== 'lease' ? [reads(world)] : []),
  ];
}

/** An operation with an unknown outcome counts as one that never returned: it may still take effect. */
function historyOf(seen: KvObservation): HistoryEvent<StoreInput, StoreOutput> | undefined {
  return seen.kind === 'called' || seen.kind === 'returned' ? historyEventOf(seen) : undefined;
}

function lockEventOf(seen: KvObservation): LockEvent | undefined {
  return seen.kind === 'acquired' || seen.kind === 'releasing'
    ? { kind: seen.kind, lock: seen.lock, holder: seen.holder, machine: machineOf(seen.holder) }
    : undefined;
}

function appendEventOf(seen: KvObservation): AppendEvent | undefined {
  if (seen.kind === 'called') return callOf(seen);
  return seen.kind === 'returned' ? endOf(seen) : undefined;
}

function callOf({ id, client: clerk, input }: OperationCalled<StoreInput>): AppendEvent {
  const client = machineOf(clerk);
  const { key } = input;
  if (input.op === 'get') return { kind: 'get', id, client, key };
  return input.op === 'append'
    ? { kind: 'append', id, client, key, token: input.value }
    : { kind: 'overwrite', key, value: input.value };
}

function endOf({ id, output }: OperationReturned<StoreOutput>): AppendEvent {
  return typeof output === 'object' ? { kind: 'read', id, value: output.value } : { kind: 'appended', id };
}
