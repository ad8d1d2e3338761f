import type { Sentence } from '@lockstep/linearizability';
import type { Judge } from '@lockstep/test-harness/suite';
import type { Seen } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';
import type { MachineRecord, Recorded } from './record.ts';

/**
 * Explains why a backup's machine lags behind the machine that it replays. Either the machine is missing an input, or
 * its server isn't running the machine.
 */
export function whyBehind(machine: MachineRecord | undefined): Sentence | '' {
  if (machine === undefined) return '';
  const next = machine.model?.inputs[machine.inputs.length];
  return next !== undefined && next.count <= machine.count
    ? neverGot(machine, next)
    : say('not run further', { node: machine.node });
}

/** If a backup's machine got an input too early, this names the input that it skipped. */
export function skippedInput(machine: MachineRecord, made: Recorded): Sentence | undefined {
  const [skipped, ...later] = machine.model?.inputs.slice(machine.inputs.length - 1) ?? [];
  // Each key has the form `count:input`.
  const isSame = ({ key }: Recorded): boolean => key.endsWith(made.key.slice(made.key.indexOf(':')));
  return skipped !== undefined && !isSame(skipped) && later.some(isSame)
    ? neverGot(machine, skipped)
    : undefined;
}

/** Names the input that a backup's machine was waiting for when it rejected an input of this kind. */
function neededFirst(machine: MachineRecord, kind: string): Sentence | undefined {
  const next = machine.model?.inputs[machine.inputs.length];
  const isOther = next !== undefined && next.count <= machine.count && next.input.kind !== kind;
  return isOther ? neverGot(machine, next) : undefined;
}

/** Creates an advisory judge that explains a rejected input. */
export function rejectedInputs(follower: (node: string) => MachineRecord | undefined): Judge<Seen> {
  return {
    property: 'deterministic replay',
    advisory: true,
    observe(seen, { node = '' }) {
      if (seen.kind !== 'rejected') return undefined;
      const machine = follower(node);
      const why = machine === undefined ? undefined : neededFirst(machine, seen.input);
      return why === undefined ? undefined : broken('deterministic replay/rejected', { node, why });
    },
  };
}

function neverGot({ node, model }: MachineRecord, { input, count }: Recorded): Sentence {
  const what =
    input.kind === 'disk' ? say('a completion', { id: input.id }) : say(`an input: ${input.kind}`, {});
  return say('never got', { node, what, primary: model?.node ?? '', at: count });
}
