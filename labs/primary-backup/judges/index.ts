import { misused } from '@lockstep/test-harness/suite';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { Seen } from '../src/seen.ts';
import { clients } from './clients.ts';
import { outputRule } from './output-rule.ts';
import { Witness } from './witness.ts';

/** Reports breaches of the contract that no other judge covers. */
const contract: Judge<Seen> = {
  property: 'contract',
  observe: (seen) => (seen.kind === 'misused' ? misused(seen.what) : undefined),
};

/** Creates the judges for one run. */
export function judges(world: WorldView): readonly Judge<Seen>[] {
  return [
    contract,
    new Witness(world, world.settings['holdsOutputs'] === true ? world.causality() : undefined),
    outputRule(world),
    clients(),
  ];
}
