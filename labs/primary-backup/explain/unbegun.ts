import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import type { Driver } from '../src/driver.ts';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes a primary that has lost its backup and has a spare, but doesn't copy its machine yet. */
export const unbegun: UnstartedWorkFinder<Driver, PrimaryBackupObservation> = (world) => {
  const kinds = new Set<PrimaryBackupObservation['kind']>();
  const hasRole = (role: string): boolean =>
    world.servers.some((server) => world.driver(server)?.role === role);
  // Correct code takes no snapshot either if the spare comes only after the primary is gone.
  let couldCopy = false;
  return {
    observe({ kind }) {
      kinds.add(kind);
      if (!couldCopy && kinds.has('won')) couldCopy = hasRole('spare') && hasRole('primary');
    },
    find({ test, violation }) {
      // Finding a spare is an earlier step than copying to it.
      const needsCopy = test.startsWith('D/') && test !== 'D/search';
      if (!needsCopy || violation.kind !== 'liveness') return false;
      if (!couldCopy || !hasRole('spare') || kinds.has('saved')) return false;
      return { sentence: say('no copy', {}), test: 'D/copy' };
    },
  };
};
