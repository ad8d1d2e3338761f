import { misused } from '@lockstep/test-harness/suite';
import type { Judge, WorldView } from '@lockstep/test-harness/suite';
import type { Seen } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';
import { clients } from './clients.ts';
import { rejectedInputs } from '../explain/missing-input.ts';
import { outputRule } from './output-rule.ts';
import { Witness } from './witness.ts';

/** Reports breaches of the contract that no other judge covers. */
const contract: Judge<Seen> = {
  property: 'contract' satisfies Property,
  observe: (seen) => (seen.kind === 'misused' ? misused(seen.what) : undefined),
};

/** Creates an advisory judge that explains why a live machine rejected a disk completion. */
function repeatedCompletions(witness: Witness): Judge<Seen> {
  return {
    property: 'genuine inputs' satisfies Property,
    advisory: true,
    observe: (seen, { node = '' }) =>
      seen.kind === 'rejected' && seen.input === 'disk'
        ? witness.repeatedCompletion(node, seen.id)
        : undefined,
  };
}

/** No loop needs this many runs in a row that execute nothing and take no time. */
const EMPTY_RUNS = 1_000;

/** Creates an advisory judge that explains a loop around a guest that can't continue. */
function spinning(): Judge<Seen> {
  let [lastMs, runs] = [-1, 0];
  return {
    property: 'availability' satisfies Property,
    advisory: true,
    observe(seen, { node = '', atMs }) {
      if (seen.kind !== 'ran' && seen.kind !== 'input') return undefined;
      runs = seen.kind === 'ran' && atMs === lastMs ? runs + 1 : 0;
      lastMs = atMs;
      if (runs !== EMPTY_RUNS) return undefined;
      return broken('availability/spinning', { node, runs, at: seen.count }, { kind: 'liveness' });
    },
  };
}

const witnesses = new WeakMap<WorldView, Witness>();

/** Returns a run's witness. The script asks it to explain its own failures. */
export function witnessOf(world: WorldView): Witness {
  const witness =
    witnesses.get(world) ??
    new Witness(world, world.settings['holdsOutputs'] === true ? world.causality() : undefined);
  witnesses.set(world, witness);
  return witness;
}

/** Creates the judges for one run. */
export function judges(world: WorldView): readonly Judge<Seen>[] {
  return [
    contract,
    witnessOf(world),
    outputRule(world),
    clients(),
    rejectedInputs((node) => witnessOf(world).follower(node)),
    repeatedCompletions(witnessOf(world)),
    spinning(),
  ];
}
