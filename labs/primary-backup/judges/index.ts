import { misused } from '@lockstep/test-harness/suite';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';
import { clients } from './clients.ts';
import { outputRule } from './output-rule.ts';
import { Witness } from './witness.ts';

/** Reports breaches of the contract that no other judge covers. */
const contract: Judge<PrimaryBackupObservation> = {
  property: 'contract' satisfies Property,
  observe: (observation) => (observation.kind === 'misused' ? misused(observation.what) : undefined),
};

/** Creates an advisory judge that reports an input for a halted guest, or a repeated disk completion. */
function rejectedInputs(witness: Witness): Judge<PrimaryBackupObservation> {
  return {
    property: 'genuine inputs' satisfies Property,
    advisory: true,
    observe(observation, { node = '' }) {
      if (observation.kind !== 'rejected') return undefined;
      const { input, id, haltedAt: at } = observation;
      if (at !== undefined) return broken('genuine inputs/halted', { node, input, at });
      return input === 'disk' ? witness.repeatedCompletion(node, id) : undefined;
    },
  };
}

/** No loop needs this many runs in a row that execute nothing and take no time. */
const EMPTY_RUNS = 1_000;

/** Creates an advisory judge that explains a loop around a guest that can't continue. */
function spinning(): Judge<PrimaryBackupObservation> {
  let [lastMs, runs] = [-1, 0];
  return {
    property: 'availability' satisfies Property,
    advisory: true,
    observe(observation, { node = '', atMs }) {
      if (observation.kind !== 'ran' && observation.kind !== 'input') return undefined;
      runs = observation.kind === 'ran' && atMs === lastMs ? runs + 1 : 0;
      lastMs = atMs;
      if (runs !== EMPTY_RUNS) return undefined;
      return broken('availability/spinning', { node, runs, at: observation.count }, { kind: 'liveness' });
    },
  };
}

/** Creates the judges for one run. */
export function judges(world: WorldView): readonly Judge<PrimaryBackupObservation>[] {
  const witness = new Witness(world);
  return [contract, witness, outputRule(world), clients(), rejectedInputs(witness), spinning()];
}
