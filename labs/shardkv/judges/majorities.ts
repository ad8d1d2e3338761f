import type { NodeId } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import { majority } from '@lockstep/test-harness/judges';
import type { MajorityEvent } from '@lockstep/test-harness/judges';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { ShardObservation } from '../src/seen.ts';
import { say } from '../src/words.ts';

/** The part of the world that this judge needs. */
export type MajoritiesView = Pick<WorldView, 'servers' | 'causality'> &
  Partial<Pick<WorldView, 'settings' | 'isWriting'>>;

/**
 * Checks that a write isn't acknowledged until a majority of some group could have stored it on disk. The same goes
 * for a new configuration and the controller's servers. Any group will do, because a shard may move while an
 * operation is in flight.
 */
export function majorities({
  servers,
  causality,
  isWriting,
  settings = {},
}: MajoritiesView): Judge<ShardObservation> {
  const isDurable = settings['isForgetful'] !== true;
  const groups = new Map<string, readonly NodeId[]>();

  function read(seen: ShardObservation): MajorityEvent | undefined {
    switch (seen.kind) {
      case 'asked':
        if (seen.input.op === 'join')
          for (const group of Object.values(seen.input.groups)) groups.set(group.join(' '), group);
        // A second controller runs on different servers.
        return seen.controller === servers[0] ? { kind: 'proposed', id: seen.id } : undefined;
      case 'told':
        if (typeof seen.output !== 'number') return undefined;
        return { kind: 'committed', id: seen.id, what: say('told', { what: seen.text }), isDurable };
      case 'called':
        return writes(seen.input) ? { kind: 'proposed', id: seen.id } : undefined;
      case 'returned':
        if (!hasTakenEffect(seen.output)) return undefined;
        return {
          kind: 'committed',
          id: seen.id,
          what: say('told', { what: seen.text ?? '' }),
          groups: [...groups.values()],
          isDurable,
        };
      default:
        return undefined;
    }
  }

  return majority({ servers, causality, ...(isWriting && { isWriting }) }, read);
}

function writes(input: TransactionsInput): boolean {
  return input.op === 'transact' ? input.writes.length > 0 : input.op !== 'get';
}

function hasTakenEffect(output: TransactionsOutput): boolean {
  if (typeof output === 'object') return 'entries' in output && output.hasCommitted;
  return typeof output === 'number';
}
