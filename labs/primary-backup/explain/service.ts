/* What the record says about the servers and their machines. */
import type { NodeId } from '@lockstep/api';
import { factsOf, fieldsOf, observationsOf, quote, restartOf, stepOf } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { MachineRecord } from '../judges/record.ts';
import { Witness } from '../judges/witness.ts';
import type { Seen } from '../src/seen.ts';
import { say } from './words.ts';

/** A failed run of this lab. */
export type Run = FailedRun<Seen>;

/** Returns the machines of all boots, as they were at the first violation. */
export function machinesOf({ facts, servers, settings }: Run): MachineRecord[] {
  const boots = new Map<NodeId, number>();
  const up = new Set<NodeId>();
  const witness = new Witness({ servers, settings, isUp: (node) => up.has(node) });
  for (const fact of facts) {
    const { node, atMs, event: sequence } = fact;
    if (fact.kind === 'boot') boots.set(node, (boots.get(node) ?? 0) + 1);
    if (fact.kind === 'boot') up.add(node);
    if (fact.kind === 'crash') up.delete(node);
    const moment = { node, boot: boots.get(node) ?? 0, atMs, sequence };
    if (fact.kind === 'seen' && witness.observe(fact.seen, moment) !== undefined) break;
  }
  return witness.machines;
}

/** Makes a row, if there is a time for it. */
export function row(at: Evidence['at'], sentence: Sentence): Evidence | undefined {
  return at && { at, sentence };
}

/** Returns the latest epoch that a server has won. */
export function epochOf(run: Run): number {
  return observationsOf(run, 'won').at(-1)?.seen.epoch ?? 1;
}

/** Returns the role that a server last reported by `untilMs`. */
export function roleOf(run: Run, server: NodeId, untilMs = Infinity) {
  return observationsOf(run, 'role').findLast(({ node, atMs }) => node === server && atMs <= untilMs);
}

/** Shows when a machine last went live, unless it was the first primary. */
export function victoryOf(run: Run, { node, boot }: MachineRecord): Evidence | undefined {
  const at = observationsOf(run, 'won').findLast(({ seen }) => seen.server === node && seen.boot === boot);
  return row(at, say('won', { node, epoch: at?.seen.epoch ?? 0 }));
}

/** Shows when a machine's snapshot was taken and restored, if it's a copy. */
export function copyOf(run: Run, { node, copy }: MachineRecord): (Evidence | undefined)[] {
  const saved = observationsOf(run, 'saved').find(({ atMs }) => atMs === copy?.savedMs);
  const restored = observationsOf(run, 'restored').find(({ atMs }) => atMs === copy?.restoredMs);
  const count = saved?.seen.count ?? 0;
  return [
    row(saved, say('saved', { node: saved?.node ?? '', count })),
    row(restored, say('restored', { node })),
  ];
}

/** Shows the last call of a device that a server made for an epoch, a packet or a disk request, and how it ended. */
export function lastCall(
  run: Run,
  node: NodeId,
  name: string,
  number: number,
  toMs = Infinity,
): Evidence | Sentence {
  const bootMs = restartOf(run, node, 0, toMs)?.atMs ?? 0;
  const calls = factsOf(run, 'used').filter(
    (use) =>
      use.node === node &&
      use.atMs >= bootMs &&
      use.atMs <= toMs &&
      use.name === name &&
      (fieldsOf(use.args)[0]?.[1] ?? use.args) === number,
  );
  const last = calls.at(-1);
  if (last === undefined) return say('never called', { node, name, number });
  const isOpen = run.waits?.some(({ event, ended }) => event === last.event && ended === undefined) === true;
  const { error, result } = last;
  const answer = result === undefined ? '' : say('returned', { result: quote(result, 60) });
  const outcome = error === undefined ? (isOpen ? say('open', {}) : answer) : say('failed', {});
  const count = calls.length > 1 ? say('last of', { count: calls.length }) : '';
  return stepOf(
    run,
    { ...last, within: [], during: undefined },
    say('called', { node, name, number, count, outcome }),
  );
}
