import { majority } from '@lockstep/test-harness/judges';
import type { MajorityEvent } from '@lockstep/test-harness/judges';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { KvObservation } from '../src/seen.ts';
import { say } from '../src/words.ts';

/**
 * Checks that a write isn't acknowledged until a majority of the servers could have stored it on disk (Raft §5.3,
 * §8). A lone server needs no disk. Reads aren't checked, because a leader with a lease answers them on its own.
 */
export function majorities(world: Pick<WorldView, 'servers' | 'causality'>): Judge<KvObservation> {
  const isDurable = world.servers.length > 1;
  return majority(world, (seen) => read(seen, isDurable));
}

function read(seen: KvObservation, isDurable: boolean): MajorityEvent | undefined {
  if (seen.kind === 'called' && seen.input.op !== 'get') return { kind: 'proposed', id: seen.id };
  // A write that took effect returns a version.
  if (seen.kind !== 'returned' || typeof seen.output !== 'number') return undefined;
  return { kind: 'committed', id: seen.id, what: say('told', { what: seen.text ?? '' }), isDurable };
}
