/* Makes the rows of a traffic profile: one for each method and line, with notes on what became of its calls. */
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import { nonEmptyGroups } from '../../trace/groups.ts';
import type { RepliedFact, SentFact } from '../../trace/record.ts';
import { countOf, messageOutcomeOf, IN_FLIGHT_MS, methodOf, outageOf } from '../calls.ts';
import { factsOf } from '../facts.ts';
import { largestFirst, sumOf } from '../shares.ts';
import { quoteBriefly, shapeOf } from '../values.ts';
import { contentOf, typicalOf, type Calls } from './call-sizes.ts';
import { repeatsIn, type Repeats } from './repeats.ts';
import { totalOf, type Cost, type Row, type Scope } from './table.ts';
import { say } from './words.ts';

/** The calls of one method from one line. */
export interface CallRow extends Row {
  readonly calls: Calls;
  readonly repeated: Repeats;
}

/** A request or a reply. */
type Message = SentFact | RepliedFact;

/** A row with this fraction of the bytes, or a reply to this fraction of a row's calls, is worth a note. */
const LARGE_SHARE = 0.2;

/**
 * Groups messages by their call's method and line, most expensive group first.
 *
 * @param layers the scopes of the layers below the student's code.
 */
export function rowsOf(
  run: FailedRun<unknown>,
  messages: readonly Message[],
  unit: Scope['unit'],
  layers: readonly string[],
): CallRow[] {
  const totalBytes = bytesIn(messages);
  const isForTest = recognizeTestCalls(run);
  const rows: CallRow[] = [];
  for (const group of nonEmptyGroups(messages, rowKeyOf)) {
    const first = callOf(group[0]);
    const [, ...others] = new Set(group.map(callOf));
    const calls: Calls = [first, ...others];
    // A lower layer's heartbeats always repeat, and the student can't change that.
    const [layer = ''] = first.scope.split('/');
    const repeated = repeatsIn(layers.includes(layer) ? [] : calls);
    const contents =
      unit === 'bytes' ? describeSize(calls, bytesIn(group), totalBytes) : describeReplies(calls);
    rows.push({
      what: methodOf(first),
      line: first.lines?.[0],
      count: countOf(calls),
      repeats: countOf(repeated.keys()),
      costs: group.map((message) => costOf(message, unit)),
      notes: [...contents, ...describeCounts(run, calls, isForTest)],
      calls,
      repeated,
    });
  }
  return rows.sort((a, b) => totalOf(b) - totalOf(a));
}

function callOf(message: Message): SentFact {
  return message.kind === 'sent' ? message : message.call;
}

function rowKeyOf(message: Message): string {
  const call = callOf(message);
  return `${methodOf(call)} ${call.lines?.[0]?.id}`;
}

function bytesIn(messages: readonly Message[]): number {
  return sumOf(messages, ({ bytes }) => bytes);
}

function costOf(message: Message, unit: Scope['unit']): Cost {
  const amount = unit === 'bytes' ? message.bytes : 1;
  // In the record of a flood, one call stands for several.
  const { weight = 1 } = callOf(message);
  const event = message.kind === 'sent' ? message.event : undefined;
  return { atMs: message.atMs, amount: amount * weight, event };
}

/** Says where a large row's bytes are. If the row has all bytes, the sentence above the table already says that. */
function describeSize(calls: Calls, bytes: number, totalBytes: number): Sentence[] {
  if (bytes < LARGE_SHARE * totalBytes || bytes >= totalBytes) return [];
  return [contentOf(typicalOf(calls)).where];
}

/** If many calls got one kind of reply and many another, the first may be refusals. */
function describeReplies(calls: Calls): Sentence[] {
  const replies = calls.flatMap(({ reply }) => reply ?? []);
  const kinds = largestFirst(replies, ({ value }) => shapeOf(value));
  const common = kinds.filter(({ length }) => length >= LARGE_SHARE * calls.length);
  if (common.length < 2) return [];
  return common.slice(0, 2).map((alike) => {
    const count = countOf(alike.map(({ call }) => call));
    return say('got', { count, reply: quoteBriefly(alike[0].value) });
  });
}

/** Counts the calls that the test asked for, and the calls that got no reply. */
function describeCounts(
  run: FailedRun<unknown>,
  calls: Calls,
  isForTest: (call: SentFact) => boolean,
): Sentence[] {
  const notes: Sentence[] = [];
  const forTest = countOf(calls.filter(isForTest));
  if (forTest > 0) notes.push(say('for the test', { count: forTest }));

  const outcomes = calls.map((call) => outcomeOf(run, call));
  for (const outcome of ['lost', 'timed out', 'in flight'] as const) {
    const count = countOf(calls.filter((_, i) => outcomes[i] === outcome));
    if (count > 0) notes.push(say(outcome, { count }));
  }
  return notes;
}

/** The test causes a call that a node makes as soon as the test invokes it, or while it handles such a call. */
function recognizeTestCalls(run: FailedRun<unknown>): (call: SentFact) => boolean {
  const boots = new Set(factsOf(run, 'boot').map(({ node, atMs }) => `${node} ${atMs}`));
  // If no other wait woke the node, then the test or a boot did.
  const unprompted = new Set<SentFact | undefined>();
  for (const { kind, cause, call } of run.waits ?? []) {
    if (kind === 'call' && cause === 0) unprompted.add(call);
  }
  const isDirect = (call: SentFact): boolean => {
    if (!unprompted.has(call) || call.during !== undefined) return false;
    return !boots.has(`${call.node} ${call.atMs}`);
  };
  return (call) => {
    if (call.during?.kind === 'received') return isDirect(call.during.call);
    return isDirect(call);
  };
}

/** Says how a call ended. It was lost if the network or a crash is to blame, and timed out otherwise. */
export function outcomeOf(
  run: FailedRun<unknown>,
  call: SentFact,
): 'answered' | 'in flight' | 'timed out' | 'lost' {
  const fate = messageOutcomeOf(call);
  if (fate === 'answered') return fate;
  const isCallerWaiting = call.deadlineMs > run.endMs;
  const mayGetReply = fate === 'no reply' || call.atMs > run.endMs - IN_FLIGHT_MS;
  if (isCallerWaiting && mayGetReply) return 'in flight';
  const isLost = fate.endsWith('missing') || outageOf(run, call) !== undefined;
  return isLost ? 'lost' : 'timed out';
}
