/* Puts waits into words, as in `c1 waited for a 500 ms timer when get failed. c1 spent 4.5 s in 9 waits like…`. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { isOnlyTimed, type SentFact, type Wait } from '../../trace/record.ts';
import { messageOutcomeOf, methodOf, outcomeOf, placeOf } from '../calls.ts';
import { leadOf, listNodes } from '../facts.ts';
import { quoteBriefly } from '../values.ts';
import { say } from '../words.ts';

/** Similar waits, and how much of the test's wait they fill together. One of them may have begun earlier. */
export interface Share {
  readonly waits: readonly [Wait, ...Wait[]];
  readonly ms: number;
}

/** The wait that each event ended. `endedBy.get(wait.cause)` is the wait that came before `wait`. */
export type EndedBy = ReadonlyMap<number, Wait>;

/** A timeout this long stands for none, in ms. */
const NO_TIMEOUT_MS = 1e7;

/** Maps each event to the wait that it ended. A reply wins over its call, because it leads to the handler. */
export function byEnd(waits: readonly Wait[]): EndedBy {
  const endedBy = new Map<number, Wait>();
  for (const wait of waits) if (wait.ended !== undefined) endedBy.set(wait.ended.event, wait);
  return endedBy;
}

/** Returns how long a wait took, or has taken so far. */
export function lengthOf({ endMs }: FailedRun<unknown>, { atMs, ended }: Wait): number {
  return (ended?.atMs ?? endMs) - atMs;
}

/** True for an `await` or a blocked goroutine. Of those we know the line, but not who will wake it. */
export function isSuspended({ kind }: Wait): boolean {
  return kind === 'await' || kind === 'blocked';
}

/** Returns the nodes that the test was waiting for, if it has named them. */
export function awaitedNodes(run: FailedRun<unknown>): readonly NodeId[] {
  return leadOf<Stall>(run, 'stall')?.waiting ?? [];
}

/** Returns a key that is equal for waits that one row can describe. */
export function kindOfWait(wait: Wait): string {
  const { kind, name, call, lines, error } = wait;
  const callee = call === undefined ? name : methodOf(call);
  const fate = kind === 'call' && call !== undefined ? messageOutcomeOf(call) : '';
  // Unrelated code often waits in the same helper, so the caller counts too.
  const depth = isSuspended(wait) ? 2 : 1;
  const place = lines.slice(0, depth).map((line) => line.name);
  return [kind, callee, fate, place, error !== undefined].join();
}

/** Describes a share as one row, by its longest wait on a node that the test was waiting for. */
export function describeShare(run: FailedRun<unknown>, share: Share, endedBy: EndedBy): Evidence {
  const wait = exampleOf(run, share);
  const what = describeWait(run, wait, endedBy.get(wait.cause));
  const notes = notesOn(share, wait);
  // One of a goroutine's callers may hold the lock, so a goroutine shows them all.
  const lines = wait.kind === 'blocked' ? wait.lines : wait.lines.slice(0, 2);
  return {
    at: wait.call ?? { atMs: wait.atMs },
    line: lineToQuote(run, wait),
    sentence: say('waiting', { what, notes, place: placeOf(lines) }),
  };
}

/** Of equally long waits, it returns the last. */
function exampleOf(run: FailedRun<unknown>, { waits }: Share): Wait {
  const nodes = awaitedNodes(run);
  const awaited = waits.filter(({ node }) => nodes.includes(node));
  const candidates = awaited.length > 0 ? awaited : waits;
  return candidates.reduce((longest, wait) =>
    lengthOf(run, wait) >= lengthOf(run, longest) ? wait : longest,
  );
}

/** Says how many waits the example stands for, and which other goroutines may have been the ones that woke. */
function notesOn({ waits, ms }: Share, example: Wait): Sentence[] {
  const notes: Sentence[] = [];
  if (waits.length > 1) {
    const nodes = listNodes(waits.map(({ node }) => node));
    notes.push(say('waiting/similar', { count: waits.length, nodes, time: formatMs(ms) }));
  }
  const rivals = new Set(example.rivals?.map(({ name }) => name));
  if (rivals.size > 0) notes.push(say('waiting/rivals', { lines: [...rivals] }));
  return notes;
}

/** If several callers are suspended in one helper, such as a signal, only the caller's line says what it waits for. */
function lineToQuote({ waits = [] }: FailedRun<unknown>, wait: Wait): Evidence['line'] {
  const [line, caller] = wait.lines;
  if (wait.kind !== 'await' || caller === undefined) return line;
  const hasOtherCaller = waits.some(({ lines }) => lines[0]?.id === line?.id && lines[1]?.id !== caller.id);
  return hasOtherCaller ? caller : line;
}

function describeWait(run: FailedRun<unknown>, wait: Wait, previous: Wait | undefined): Sentence {
  const { kind, node, name = '', call, on, error, ms = 0 } = wait;
  if (call !== undefined) return describeCall(run, wait, call);
  const values = { node, name, time: formatMs(lengthOf(run, wait)) };
  const isOpen = wait.ended === undefined;
  if (on !== undefined) {
    const isTimed = isOnlyTimed(wait);
    const isOnTicker = isTimed && on === 'receive';
    const what = say(isOnTicker ? 'on/timer' : `on/${on}`, {});
    const after = isTimed ? describeCause(previous) : '';
    return say(isOpen ? 'waiting/blocked' : 'waiting/resumed', { ...values, what, after });
  }
  if (kind === 'await') return say('waiting/await', values);
  if (kind === 'disk') return say('waiting/disk', values);
  if (error !== undefined) return say('waiting/refused', { ...values, error });
  if (kind === 'timer') {
    const timer = { ...values, ms: Math.round(ms * 10) / 10, after: describeCause(previous) };
    return say(isOpen ? 'waiting/pending' : 'waiting/timer', timer);
  }
  return say(isOpen ? 'waiting/open' : 'waiting/device', values);
}

function describeCall(run: FailedRun<unknown>, wait: Wait, call: SentFact): Sentence {
  const { node, to, atMs, deadlineMs } = call;
  const values = { node, to, method: methodOf(call), time: formatMs(lengthOf(run, wait)) };
  if (wait.kind === 'request' || wait.kind === 'reply') return say(`waiting/${wait.kind}`, values);
  const timeout = formatMs(deadlineMs - atMs);
  const end = say(`call/${stateOfCall(wait, call)}`, { ...values, timeout });
  return say('waiting/call', { ...values, outcome: outcomeOf(call, run), end });
}

function stateOfCall(
  { ended }: Wait,
  { atMs, deadlineMs }: SentFact,
): 'open' | 'endless' | 'ended' | 'timeout' {
  if (ended !== undefined) return ended.atMs < deadlineMs ? 'ended' : 'timeout';
  return deadlineMs - atMs < NO_TIMEOUT_MS ? 'open' : 'endless';
}

/** A timer is often a pause before a retry, so the result before it says why the node waits. */
function describeCause(previous: Wait | undefined): Sentence | '' {
  if (previous === undefined) return '';
  const { kind, call, name = '', error } = previous;
  if (kind === 'device') return say(error === undefined ? 'after/returned' : 'after/failed', { name });
  if (call === undefined || kind === 'request') return '';
  const values = { name: methodOf(call), to: call.to, reply: quoteBriefly(call.reply?.value) };
  return say(kind === 'reply' ? 'after/reply' : 'after/failed', values);
}
