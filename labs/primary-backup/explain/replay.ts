/* Goes back from a machine that diverges or lags behind to the input that it lacks. */
import { leadOf, observationsOf, type Finding, type Lead } from '@lockstep/test-harness/explain';
import type { MachineRecord, Recorded } from '../judges/record.ts';
import { nameOfInput } from '../src/input-names.ts';
import { deliveryOf, lostEntry } from './channel.ts';
import { copyOf, machinesOf, row, victoryOf, type Run } from './service.ts';
import { say } from './words.ts';

/** A machine's latest input differs from the next entry of its log. */
interface WrongInput extends Lead {
  readonly kind: 'wrong input';
}

/** Explains a wrong input, a rejected input, or a backup in a different state. */
export function divergence(run: Run): Finding[] {
  const [rejected] = observationsOf(run, 'rejected');
  const { node = rejected?.node, kind } = run.violation;
  const machine = machinesOf(run).findLast((one) => one.node === node);
  if (machine === undefined || kind === 'liveness') return [];
  if (leadOf<WrongInput>(run, 'wrong input') !== undefined) return wrongInput(run, machine);
  const due = machine.part === 'follower' ? machine.model?.inputs[machine.inputs.length] : undefined;
  if (due === undefined || due.count > machine.count) return [];
  if (rejected !== undefined)
    return rejected.seen.input === due.input.kind ? [] : [missed(run, machine, due)];
  return due.count < machine.count ? [missed(run, machine, due, 'ran past')] : [];
}

function wrongInput(run: Run, machine: MachineRecord): Finding[] {
  const { node, inputs, model, part } = machine;
  const made = inputs.at(-1);
  const [due, ...later] = model?.inputs.slice(inputs.length - 1) ?? [];
  if (made === undefined) return [];
  const values = { node, what: nameOfInput(made.input), count: made.count };
  const isSame = (other: Recorded): boolean => contentOf(other) === contentOf(made);
  const origin = (matches: (input: Recorded) => boolean): Finding[] => {
    const again = inputs.slice(0, -1).findLast(matches);
    if (again === undefined) return [];
    return [{ summary: say('injected twice', values), evidence: [injection(run, again)] }];
  };
  // Clients retry, so equal contents prove less than the very same instruction. Timer interrupts all look alike.
  const exact = made.input.kind === 'timer' ? [] : origin(({ key }) => key === made.key);
  if (exact.length > 0) return exact;
  const isLater = later.some((one) => (made.input.kind === 'timer' ? one.key === made.key : isSame(one)));
  if (due !== undefined && !isSame(due) && isLater) return [missed(run, machine, due)];
  if (part !== 'follower') return [];
  if (due === undefined) return made.input.kind === 'timer' ? [] : origin(isSame);
  if (isSame(due) && made.count > due.count) return [missed(run, machine, due, 'ran past')];
  const other = { other: nameOfInput(due.input), primary: due.node, due: due.count };
  const summary = say(isSame(due) ? 'too early' : 'other input', { ...values, ...other });
  return [{ summary, evidence: [injection(run, due)] }];
}

/** Explains a backup that has stopped before the primary's position. */
export function lag(run: Run, backup: MachineRecord): Finding {
  const { node, count, inputs, model } = backup;
  const due = model?.inputs[inputs.length];
  if (due !== undefined) return missed(run, backup, due, due.count > count ? 'stopped before' : 'never got');
  const last = inputs.at(-1);
  return { summary: say('not run further', { node, count }), evidence: [last && injection(run, last)] };
}

function missed(
  run: Run,
  machine: MachineRecord,
  due: Recorded,
  id: 'never got' | 'ran past' | 'stopped before' = 'never got',
): Finding {
  const { node, count, copy } = machine;
  const summary = say(id, { node, count, what: nameOfInput(due.input), primary: due.node, due: due.count });
  const isDuringCopy = copy !== undefined && due.atMs <= copy.restoredMs;
  const way = isDuringCopy ? copyOf(run, machine) : deliveryOf(run, due, node);
  // A wrong input can end the run before a retry is due.
  const lost = isDuringCopy || run.violation.kind !== 'liveness' ? [] : lostEntry(run, due, node, count);
  const evidence = [injection(run, due), ...lost, ...way, victoryOf(run, machine)];
  if (isDuringCopy) return { summary, evidence, rule: say('rule/copy', {}) };
  return { summary, evidence, rule: id === 'ran past' ? say('rule/whole log', {}) : undefined };
}

function injection(run: Run, { node, atMs, count, input }: Recorded): ReturnType<typeof row> {
  const at = observationsOf(run, 'input').find(
    (one) => one.node === node && one.atMs === atMs && one.seen.count === count,
  );
  return row(at, say('injected', { node, what: nameOfInput(input), count }));
}

/** A key is the count, a colon and the input. */
function contentOf({ key }: Recorded): string {
  return key.slice(key.indexOf(':'));
}
