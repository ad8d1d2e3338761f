/* What the record says about the servers and their machines. */
import type { NodeId } from '@lockstep/api';
import { factsOf, fieldsOf, observationsOf, quote, restartOf, stepOf } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, ObservationFact, DeviceCallFact } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { MachineRecord } from '../judges/record.ts';
import { Witness } from '../judges/witness.ts';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** A failed run of this lab. */
export type Run = FailedRun<PrimaryBackupObservation>;

/** An observation of one kind, with its node and time. */
export type Observation<Kind extends PrimaryBackupObservation['kind']> = ObservationFact<
  PrimaryBackupObservation & { readonly kind: Kind }
>;

/** Returns the machines of all boots, as they were at the first violation. */
export function machinesOf({ facts, servers, settings }: Run): MachineRecord[] {
  const boots = new Map<NodeId, number>();
  const up = new Set<NodeId>();
  const witness = new Witness({ servers, settings, isUp: (node) => up.has(node) });
  for (const fact of facts) {
    const { node, atMs, event: sequence } = fact;
    if (fact.kind === 'boot') {
      boots.set(node, (boots.get(node) ?? 0) + 1);
      up.add(node);
    }
    if (fact.kind === 'crash') up.delete(node);
    if (fact.kind !== 'seen') continue;
    const violation = witness.observe(fact.seen, { node, boot: boots.get(node) ?? 0, atMs, sequence });
    if (violation !== undefined) break;
  }
  return witness.machines;
}

/** Makes a row, if there is a time for it. */
export function row(at: Evidence['at'], sentence: Sentence): Evidence | undefined {
  return at && { at, sentence };
}

/** Makes a row for a call of the machine or of a device, with the line that made it and that line's callers. */
export function describeStep(
  run: Run,
  call: DeviceCallFact | ObservationFact<PrimaryBackupObservation>,
  clause: Sentence,
): Evidence {
  // The message that the server was handling is beside the point here, so the row leaves it out.
  return stepOf(run, { ...call, within: [], during: undefined }, clause);
}

/** Returns the latest epoch that a server has won. */
export function epochOf(run: Run): number {
  return observationsOf(run, 'won').at(-1)?.seen.epoch ?? 1;
}

/** Returns the role that a server last reported by `untilMs`. */
export function roleOf(run: Run, server: NodeId, untilMs = Infinity): Observation<'role'> | undefined {
  return observationsOf(run, 'role').findLast(({ node, atMs }) => node === server && atMs <= untilMs);
}

/** Shows the role that a server last reported. */
export function describeRole(run: Run, node: NodeId): Evidence | undefined {
  const report = roleOf(run, node);
  if (report === undefined) return undefined;
  const { role, epoch } = report.seen;
  return { at: { atMs: report.atMs }, sentence: say('role', { node, role, epoch }) };
}

/** Shows that a guest produced a packet. */
export function describeOutput(made: Observation<'output-made'>): Evidence {
  const { number, count } = made.seen;
  return { at: made, sentence: say('made', { node: made.node, number, count }) };
}

/** Shows when a machine last went live, unless it was the first primary. */
export function describeTakeover(run: Run, { node, boot }: MachineRecord): Evidence | undefined {
  const won = observationsOf(run, 'won').findLast(({ seen }) => seen.server === node && seen.boot === boot);
  if (won === undefined) return undefined;
  return { at: won, sentence: say('won', { node, epoch: won.seen.epoch }) };
}

/** Shows when a machine's snapshot was taken and restored, if it's a copy. */
export function describeCopy(run: Run, { node, copy }: MachineRecord): (Evidence | undefined)[] {
  if (copy === undefined) return [];
  const saved = observationsOf(run, 'saved').find(({ atMs }) => atMs === copy.savedMs);
  const restored = observationsOf(run, 'restored').find(({ atMs }) => atMs === copy.restoredMs);
  return [
    saved && describeStep(run, saved, say('called snapshot', { node: saved.node, count: saved.seen.count })),
    restored && describeStep(run, restored, say('called restore', { node })),
  ];
}

/**
 * Shows the last call of a device that a server made since its boot, and how it ended. `number` is the call's epoch,
 * packet or disk request. If there was no such call, the result says so; see `wasCalled`.
 */
export function lastCall(
  run: Run,
  node: NodeId,
  name: string,
  number: number,
  toMs = Infinity,
): Evidence | Sentence {
  const bootMs = restartOf(run, node, 0, toMs)?.atMs ?? 0;
  const sinceBoot = factsOf(run, 'used').filter(
    (use) => use.node === node && use.atMs >= bootMs && use.atMs <= toMs,
  );
  const calls = sinceBoot.filter((use) => use.name === name && numberIn(use) === number);
  const last = calls.at(-1);
  if (last === undefined) return say('never called', { node, name, number });

  const count = calls.length > 1 ? say('last of', { count: calls.length }) : '';
  const sentence = say('called', { node, name, number, count, outcome: outcomeOf(run, last) });
  return describeStep(run, last, sentence);
}

/** True if `lastCall` found a call. */
export function wasCalled(result: Evidence | Sentence): boolean {
  return 'at' in result;
}

/** The number is either the whole argument of a call, or its first field. */
function numberIn({ args }: DeviceCallFact): unknown {
  const [firstField] = fieldsOf(args);
  return firstField?.[1] ?? args;
}

function outcomeOf(run: Run, call: DeviceCallFact): Sentence | '' {
  if (call.error !== undefined) return say('failed', {});
  const isPending = run.waits?.some(({ event, ended }) => event === call.event && ended === undefined);
  if (isPending === true) return say('open', {});
  if (call.result === undefined) return '';
  return say('returned', { result: quote(call.result, 60) });
}
