import { misused } from '@lockstep/test-harness/suite';
import type { Judge } from '@lockstep/test-harness/suite';
import type { KvSeen } from '../src/seen.ts';

/** Fails a run in which the implementation returns something that the contract forbids. */
export function contract(): Judge<KvSeen> {
  return {
    property: 'contract',
    observe(seen) {
      return seen.kind === 'misused' ? misused(seen.what) : undefined;
    },
  };
}
