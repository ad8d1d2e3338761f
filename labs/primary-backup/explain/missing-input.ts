import type { Input } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import type { Cause } from './causes.ts';
import { shortHex, toHex } from '../src/hex.ts';
import type { Seen } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';
import type { MachineRecord, Recorded } from '../judges/record.ts';

/**
 * Explains why a backup's machine lags behind the machine that it replays. Either it lacks an input, or its server
 * isn't running it.
 */
export function whyBehind(machine: MachineRecord | undefined): Cause {
  if (machine === undefined) return { why: '' };
  const next = machine.model?.inputs[machine.inputs.length];
  const { node, count } = machine;
  if (next === undefined) return { why: say('not run further', { node }) };
  if (next.count <= count) return neverGot(machine, next);
  const values = { node, count, what: nameOf(next.input), primary: next.node, at: next.count };
  return { why: say('stopped before', values), ...gapBefore(machine, next) };
}

/** Reports a backup whose state differs from the primary's at a checkpoint. It may have run past an input. */
export function otherState(machine: MachineRecord, at: number): Violation {
  const next = machine.model?.inputs[machine.inputs.length];
  const { why, ...facts } = next !== undefined && next.count < at ? ranPast(machine, next) : { why: '' };
  return broken('deterministic replay/state', { node: machine.node, at, why }, facts);
}

/**
 * Reports that a backup's latest input differs from the primary's.
 *
 * @param primaries the machines that are or were live.
 */
export function wrongInput(
  machine: MachineRecord,
  made: Recorded,
  primaries: readonly MachineRecord[],
): Violation {
  const number = machine.inputs.length;
  const values = { node: machine.node, input: made.input.kind, at: made.count, number };
  const [there, ...later] = machine.model?.inputs.slice(number - 1) ?? [];
  const isSame = (other: Recorded): boolean => contentOf(other) === contentOf(made);
  const isEqual = ({ key }: Recorded): boolean => key === made.key;
  // A match at the very same instruction is stronger evidence than equal contents, since clients retry.
  const origin = fromOldLog(machine, isEqual, primaries) || repeated(machine, isEqual);
  if (there === undefined) {
    const why = origin || fromOldLog(machine, isSame, primaries) || repeated(machine, isSame);
    return broken('deterministic replay/no input', { ...values, why });
  }
  const both = { ...values, other: there.input.kind, there: there.count };
  if (isSame(there) && origin === '') {
    const early = { why: say('injected early', {}) };
    const { why, ...facts }: Cause = made.count > there.count ? ranPast(machine, there) : early;
    return broken('deterministic replay/input', { ...both, why }, facts);
  }
  if (origin === '' && later.some(isSame)) {
    const { why, ...facts } = neverGot(machine, there);
    return broken('deterministic replay/skipped', { ...values, why }, facts);
  }
  const inputs = say('two inputs', {
    node: machine.node,
    own: nameOf(made.input),
    other: nameOf(there.input),
  });
  if (there.input.kind === made.input.kind && there.count === made.count && origin === '')
    return broken('deterministic replay/like input', { ...both, why: inputs });
  return broken('deterministic replay/input', {
    ...both,
    why: origin || repeated(machine, isSame) || inputs,
  });
}

/** If a new primary's latest input comes from further on in the log, names the input that it skipped. */
export function skippedInput(machine: MachineRecord, made: Recorded): Sentence | '' {
  const [skipped, ...later] = machine.model?.inputs.slice(machine.inputs.length - 1) ?? [];
  if (skipped === undefined || !later.some((one) => contentOf(one) === contentOf(made))) return '';
  const values = {
    node: machine.node,
    primary: skipped.node,
    what: nameOf(skipped.input),
    at: skipped.count,
  };
  return say('skipped in the takeover', values);
}

/** Names another primary that got a matching input after its history had diverged from the replayed one. */
function fromOldLog(
  machine: MachineRecord,
  matches: (input: Recorded) => boolean,
  primaries: readonly MachineRecord[],
): Sentence | '' {
  const isOwn = (one: Recorded, index: number): boolean =>
    one.input.kind !== 'timer' && matches(one) && machine.model?.inputs[index]?.key !== one.key;
  const former = primaries.find((other) => other !== machine && other.inputs.some(isOwn));
  return former === undefined ? '' : say('from an old log', { former: former.node });
}

/** Names an earlier input that matches the latest one. Timer interrupts all look alike, so they don't count. */
function repeated({ node, inputs }: MachineRecord, matches: (input: Recorded) => boolean): Sentence | '' {
  const first = inputs.slice(0, -1).findLastIndex((one) => one.input.kind !== 'timer' && matches(one));
  return first < 0 ? '' : say('injected twice', { node, number: first + 1 });
}

/**
 * Creates an advisory judge that explains a rejected input. Either the guest has halted, or a follower's machine needed
 * another kind of input.
 */
export function rejectedInputs(follower: (node: string) => MachineRecord | undefined): Judge<Seen> {
  return {
    property: 'deterministic replay',
    advisory: true,
    observe(seen, { node = '' }) {
      if (seen.kind === 'rejected' && seen.haltedAt !== undefined) {
        const values = { node, input: seen.input, at: seen.haltedAt };
        return broken('genuine inputs/halted', values, { node });
      }
      const machine = seen.kind === 'rejected' ? follower(node) : undefined;
      const next = machine?.model?.inputs[machine.inputs.length];
      if (seen.kind !== 'rejected' || machine === undefined || next === undefined) return undefined;
      if (next.count > machine.count || next.input.kind === seen.input) return undefined;
      return broken('deterministic replay/rejected', { node, why: neverGot(machine, next).why });
    },
  };
}

function neverGot(machine: MachineRecord, missing: Recorded): Cause {
  const { node, copy } = machine;
  const values = { node, what: nameOf(missing.input), primary: missing.node, at: missing.count };
  const time = formatMs(missing.atMs);
  if (copy === undefined || missing.atMs > copy.restoredMs)
    return { why: say('never got', values), ...gapBefore(machine, missing) };
  const times = { time, saved: formatMs(copy.savedMs), restored: formatMs(copy.restoredMs) };
  return { why: say('input during the copy', { ...values, ...times }) };
}

function ranPast(machine: MachineRecord, missing: Recorded): Cause {
  const { node: primary, input, count: at, atMs } = missing;
  const values = { node: machine.node, what: nameOf(input), primary, at, time: formatMs(atMs) };
  return { why: say('ran past', values), ...gapBefore(machine, missing) };
}

/** Asks the harness what became of the first message that could have carried an input's log entry. */
function gapBefore({ node: to }: MachineRecord, { node: from, atMs }: Recorded): Pick<Cause, 'lead'> {
  return { lead: { kind: 'gap', from, to, sinceMs: atMs } };
}

/** A key is the count, a colon and the input. */
function contentOf({ key }: Recorded): string {
  return key.slice(key.indexOf(':'));
}

function nameOf(input: Input): Sentence {
  switch (input.kind) {
    case 'disk':
      return say('a completion', { id: input.id });
    case 'packet':
      return say('an input: packet', { value: shortHex(toHex(input.packet)) });
    case 'clock':
      return say('an input: clock', { value: input.microseconds });
    case 'entropy':
      return say('an input: entropy', { value: input.word });
    case 'timer':
      return say('an input: timer', {});
  }
}
