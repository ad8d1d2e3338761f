import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { isOnlyTimed, type Sent, type Wait } from '../../trace/record.ts';
import { fateOf, methodOf, outcomeOf, placeOf } from '../calls.ts';
import { leadOf, listNodes } from '../facts.ts';
import { quoteBriefly } from '../values.ts';
import { say } from '../words.ts';

/** Similar waits, and how much of the test's wait they fill together. One of them may have begun earlier. */
export interface Share {
  readonly waits: readonly [Wait, ...Wait[]];
  readonly ms: number;
}

/** A timeout this long stands for none, in ms. */
const NO_TIMEOUT_MS = 1e7;

/** Returns a key that is equal for waits that one row can describe. */
export function kindOfWait({ kind, name, call, lines, error }: Wait): string {
  const fate = kind === 'call' && call !== undefined ? fateOf(call) : '';
  // Unrelated code often waits in the same helper.
  const place = lines.slice(0, kind === 'await' || kind === 'blocked' ? 2 : 1).map((line) => line.name);
  return [kind, call === undefined ? name : methodOf(call), fate, place, error !== undefined].join();
}

/**
 * Describes a share as one row, by its longest wait on a node that the test was waiting for.
 *
 * @param endedBy the wait that each event ended.
 */
export function describeShare(
  run: FailedRun<unknown>,
  { waits, ms }: Share,
  endedBy: ReadonlyMap<number, Wait>,
): Evidence {
  const awaited = waits.filter(({ node }) => leadOf<Stall>(run, 'stall')?.waiting?.includes(node));
  const wait = (awaited.length > 0 ? awaited : waits).reduce((most, one) =>
    lengthOf(run, one) >= lengthOf(run, most) ? one : most,
  );
  const rivals = [...new Set(wait.rivals?.map(({ name }) => name))];
  const nodes = listNodes(waits.map(({ node }) => node));
  const notes = [
    ...(waits.length === 1
      ? []
      : [say('waiting/similar', { count: waits.length, nodes, time: formatMs(ms) })]),
    ...(rivals.length === 0 ? [] : [say('waiting/rivals', { lines: rivals })]),
  ];
  const what = describeWait(run, wait, endedBy.get(wait.cause));
  // One of a goroutine's callers may hold the lock.
  const place = placeOf(wait.lines.slice(0, wait.kind === 'blocked' ? undefined : 2));
  const at = wait.call ?? { atMs: wait.atMs };
  return { at, line: lineToQuote(run, wait), sentence: say('waiting', { what, notes, place }) };
}

/** If several callers are suspended in one helper, such as a signal, only the caller's line says what it waits for. */
function lineToQuote(
  { waits = [] }: FailedRun<unknown>,
  { kind, lines: [own, caller] }: Wait,
): Evidence['line'] {
  const isShared = ({ lines }: Wait): boolean => lines[0]?.id === own?.id && lines[1]?.id !== caller?.id;
  return kind === 'await' && caller !== undefined && waits.some(isShared) ? caller : own;
}

/** Returns how long a wait took, or has taken so far. */
export function lengthOf({ endMs }: FailedRun<unknown>, { atMs, ended }: Wait): number {
  return (ended?.atMs ?? endMs) - atMs;
}

function describeWait(run: FailedRun<unknown>, wait: Wait, before: Wait | undefined): Sentence {
  const { kind, node, name = '', call, ended, error, ms = 0 } = wait;
  const values = { node, name, time: formatMs(lengthOf(run, wait)) };
  if (call !== undefined) return describeCall(run, wait, call);
  if (wait.on !== undefined) {
    const what = say(`on/${wait.on === 'receive' && isOnlyTimed(wait) ? 'timer' : wait.on}`, {});
    const after = isOnlyTimed(wait) ? describeCause(before) : '';
    return say(ended === undefined ? 'waiting/blocked' : 'waiting/resumed', { ...values, what, after });
  }
  if (kind === 'await') return say('waiting/await', values);
  if (kind === 'disk') return say('waiting/disk', values);
  if (error !== undefined) return say('waiting/refused', { ...values, error });
  if (kind !== 'timer') return say(ended === undefined ? 'waiting/open' : 'waiting/device', values);
  const timer = { ...values, ms: Math.round(ms * 10) / 10, after: describeCause(before) };
  return say(ended === undefined ? 'waiting/pending' : 'waiting/timer', timer);
}

function describeCall(run: FailedRun<unknown>, wait: Wait, call: Sent): Sentence {
  const { node, to, atMs, deadlineMs } = call;
  const values = { node, to, method: methodOf(call), time: formatMs(lengthOf(run, wait)) };
  if (wait.kind === 'request' || wait.kind === 'reply') return say(`waiting/${wait.kind}`, values);
  const open = deadlineMs - atMs < NO_TIMEOUT_MS ? 'open' : 'endless';
  const id = wait.ended === undefined ? open : wait.ended.atMs < deadlineMs ? 'ended' : 'timeout';
  const end = say(`call/${id}`, { ...values, timeout: formatMs(deadlineMs - atMs) });
  return say('waiting/call', { ...values, outcome: outcomeOf(call, run), end });
}

/** A timer is often a pause before a retry, so the result before it says why the node waits. */
function describeCause(before: Wait | undefined): Sentence | '' {
  const { kind, call, name = '', error } = before ?? {};
  if (kind === 'device') return say(error === undefined ? 'after/returned' : 'after/failed', { name });
  if (call === undefined || kind === 'request') return '';
  const values = { name: methodOf(call), to: call.to, reply: quoteBriefly(call.reply?.value) };
  return say(kind === 'reply' ? 'after/reply' : 'after/failed', values);
}

/** Maps each event to the wait that it ended. A reply wins over its call, because it leads to the handler. */
export function byEnd(waits: readonly Wait[]): Map<number, Wait> {
  const ends = new Map<number, Wait>();
  for (const wait of waits) if (wait.ended !== undefined) ends.set(wait.ended.event, wait);
  return ends;
}
