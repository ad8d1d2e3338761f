import { misused } from '@lockstep/test-harness/suite';
import type { Judge } from '@lockstep/test-harness/suite';
import type { KvObservation } from '../src/seen.ts';
import type { Property } from '../src/words.ts';

/** Fails a run in which the implementation returns something that the contract forbids. */
export function contract(): Judge<KvObservation> {
  return {
    property: 'contract' satisfies Property,
    observe(seen, { node }) {
      if (seen.kind !== 'misused') return undefined;
      // The report's heading names the node, so the message doesn't repeat it.
      return { ...misused(seen.what), ...(node === undefined ? {} : { node }) };
    },
  };
}
