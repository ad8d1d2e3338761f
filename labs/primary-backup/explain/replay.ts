/*
 * Goes back from a machine that diverges or lags behind to the input that it lacks.
 *
 * A backup must inject the inputs of its `model`, the machine that it replays, at the same instruction counts (§2.1).
 * If the primary injected a packet at instruction 500, a backup that runs to 600 without it has diverged.
 */
import {
  leadOf,
  observationsOf,
  type Evidence,
  type Finding,
  type Lead,
} from '@lockstep/test-harness/explain';
import type { MachineRecord, Recorded } from '../judges/record.ts';
import { nameOfInput } from '../src/input-names.ts';
import { describeDelivery, lostEntry } from './channel.ts';
import {
  describeCopy,
  describeStep,
  describeTakeover,
  machinesOf,
  type Observation,
  type Run,
} from './service.ts';
import { say } from './words.ts';

/** A machine's latest input differs from the next entry of its log. */
interface WrongInput extends Lead {
  readonly kind: 'wrong input';
}

/** Explains a wrong input, a rejected input, or a backup in a different state. */
export function divergence(run: Run): Finding[] {
  if (run.violation.kind === 'liveness') return [];
  const [rejected] = observationsOf(run, 'rejected');
  const node = run.violation.node ?? rejected?.node;
  const machine = machinesOf(run).findLast((record) => record.node === node);
  if (machine === undefined) return [];
  if (leadOf<WrongInput>(run, 'wrong input') !== undefined) return wrongInput(run, machine);

  if (machine.part !== 'follower') return [];
  const due = nextInput(machine);
  if (due === undefined || due.count > machine.count) return [];
  if (rejected !== undefined) {
    // If the machine rejected the very kind of input that was due, the backup didn't skip it.
    if (rejected.seen.input === due.input.kind) return [];
    return [otherKind(run, machine, due, rejected.seen.input)];
  }
  return due.count < machine.count ? [missedInput(run, machine, due, 'ran past')] : [];
}

/** We know only a rejected input's kind. If the guest has had that kind before, it may be a duplicate, not a gap. */
function otherKind(run: Run, machine: MachineRecord, due: Recorded, kind: string): Finding {
  const { node, inputs } = machine;
  const { evidence = [], ...finding } = missedInput(run, machine, due, 'never got');
  const earlier = inputs.findLast(({ input }) => input.kind === kind);
  if (earlier === undefined) return { ...finding, evidence };
  const values = { node, kind, what: nameOfInput(due.input), primary: due.node, due: due.count };
  return { summary: say('other kind', values), evidence: [describeInjection(run, earlier), ...evidence] };
}

/** Returns the first of the primary's inputs that a backup hasn't injected yet. */
function nextInput({ model, inputs }: MachineRecord): Recorded | undefined {
  return model?.inputs[inputs.length];
}

/** Says whether a machine's latest input is a duplicate, skips an input, or came at the wrong instruction. */
function wrongInput(run: Run, machine: MachineRecord): Finding[] {
  const { node, inputs, model, part } = machine;
  const injected = inputs.at(-1);
  if (injected === undefined) return [];
  const earlier = inputs.slice(0, -1);
  const [due, ...later] = model?.inputs.slice(earlier.length) ?? [];

  // Clients retry, so equal contents prove less than the very same instruction. Timer interrupts all look alike.
  const isTimer = injected.input.kind === 'timer';
  const isIdentical = (other: Recorded): boolean => other.key === injected.key;
  const hasSameContent = (other: Recorded): boolean => contentOf(other) === contentOf(injected);
  const values = { node, what: nameOfInput(injected.input), count: injected.count };
  const duplicateOf = (original: Recorded): Finding[] => [
    { summary: say('injected twice', values), evidence: [describeInjection(run, original)] },
  ];

  const identical = earlier.findLast(isIdentical);
  if (identical !== undefined && !isTimer) return duplicateOf(identical);

  const comesLater = later.some(isTimer ? isIdentical : hasSameContent);
  if (due !== undefined && !hasSameContent(due) && comesLater)
    return [missedInput(run, machine, due, 'never got')];
  if (part !== 'follower') return [];

  if (due === undefined) {
    // The log has ended, so this input can't be a new one with the same content.
    const similar = earlier.findLast(hasSameContent);
    return similar !== undefined && !isTimer ? duplicateOf(similar) : [];
  }
  const isRightInput = hasSameContent(due);
  if (isRightInput && injected.count > due.count) return [missedInput(run, machine, due, 'ran past')];
  const expected = { other: nameOfInput(due.input), primary: due.node, due: due.count };
  const summary = say(isRightInput ? 'too early' : 'other input', { ...values, ...expected });
  return [{ summary, evidence: [describeInjection(run, due)] }];
}

/** Explains a backup that has stopped before the primary's position. */
export function lag(run: Run, backup: MachineRecord): Finding {
  const { node, count, inputs } = backup;
  const due = nextInput(backup);
  if (due !== undefined)
    return missedInput(run, backup, due, due.count > count ? 'stopped before' : 'never got');
  const last = inputs.at(-1);
  return {
    summary: say('not run further', { node, count }),
    evidence: [last && describeInjection(run, last), describeRun(run, runOf(run, node, count))],
  };
}

/** Follows an input from the primary toward a machine that hasn't injected it. */
function missedInput(
  run: Run,
  machine: MachineRecord,
  due: Recorded,
  how: 'never got' | 'ran past' | 'stopped before',
): Finding {
  const { node, count, copy } = machine;
  const summary = say(how, { node, count, what: nameOfInput(due.input), primary: due.node, due: due.count });
  const injection = describeInjection(run, due);
  const takeover = describeTakeover(run, machine);

  // An input during a copy is too late for the snapshot, and too early for a log that starts after the copy.
  if (copy !== undefined && due.atMs <= copy.restoredMs) {
    const evidence = [injection, ...describeCopy(run, machine), takeover];
    return { summary, evidence, rule: say('rule/copy', {}) };
  }
  // A wrong input can end the run before a retry is due, so only a stall shows that an entry is lost for good.
  const lost = run.violation.kind === 'liveness' ? lostEntry(run, due, node, count) : [];
  const delivery = [...lost, ...describeDelivery(run, due, node), takeover];
  if (how !== 'ran past') return { summary, evidence: [injection, ...delivery] };

  // The run's row quotes the guilty line. A later call of `inject` only reveals the mistake.
  const call = runOf(run, node, due.count);
  const wrong = call && { title: 'ran past an input', at: call, blame: false };
  return {
    summary,
    wrong,
    evidence: [injection, describeRun(run, call), ...delivery],
    rule: say('rule/whole log', {}),
  };
}

function describeInjection(run: Run, { node, atMs, count, input }: Recorded): Evidence | undefined {
  const injection = observationsOf(run, 'input').find(
    (fact) => fact.node === node && fact.atMs === atMs && fact.seen.input === input,
  );
  return (
    injection && describeStep(run, injection, say('called inject', { node, what: nameOfInput(input), count }))
  );
}

/** Returns the last call of `machine.run` that began at or before an instruction count. */
function runOf(run: Run, node: string, byCount: number): Observation<'run-called'> | undefined {
  return observationsOf(run, 'run-called').findLast(
    (fact) => fact.node === node && fact.seen.count <= byCount,
  );
}

function describeRun(run: Run, call: Observation<'run-called'> | undefined): Evidence | undefined {
  if (call === undefined) return undefined;
  const { count, until = '' } = call.seen;
  return {
    ...describeStep(run, call, say('called run', { node: call.node, count, until })),
    line: call.lines?.[0],
  };
}

/** A key is the count, a colon and the input. */
function contentOf({ key }: Recorded): string {
  return key.slice(key.indexOf(':'));
}
