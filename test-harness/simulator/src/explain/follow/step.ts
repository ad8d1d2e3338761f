/*
 * Describes one step on a value's way: what a node did, for which request, and at which line. For example:
 * `n2 wrote "log" = [3 items], for n1's appendEntries request (raft.ts:88 ← raft.ts:140)`.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import { cut } from '../../trace/bounded.ts';
import type {
  Origin,
  ReceivedFact,
  ReturnedFact,
  SentFact,
  Stamp,
  DeviceCallFact,
  DiskWriteFact,
} from '../../trace/record.ts';
import { ageOf, methodOf, placeOf } from '../calls.ts';
import { factsOf, perRun, type Facts } from '../facts.ts';
import { MAX_KEY } from '../shares.ts';
import { fieldsOf, quote, quoteBriefly } from '../values.ts';
import { EXPLAIN } from '../words.ts';
import { say } from './words.ts';

/** The line itself is often in a helper, so a row also names two callers. */
const MAX_LINES = 3;

/** A line's name, such as `raft.ts:88`. */
const CITED_LINE = /[^\s()]+:\d+/g;

/** A row quotes several keys and values only if they fit into this many characters. */
const MAX_BATCH = 120;

/** A row names only the first and the last key of a batch that has more than these. */
const MAX_KEYS = 3;

/** The methods that a node called more than once, each as `node method`. */
const repeatedCalls = perRun((run) => {
  const called = new Set<string>();
  const repeated = new Set<string>();
  for (const call of factsOf(run, 'sent')) {
    const key = callerAndMethod(call);
    if (called.has(key)) repeated.add(key);
    else called.add(key);
  }
  return repeated;
});

function callerAndMethod({ node, method }: SentFact): string {
  return `${node} ${method}`;
}

/**
 * Returns the request or the assignment that a fact belongs to. That is the message that started its outermost
 * function, unless it only started a main loop, as the reply to a registration does.
 */
export function requestBehind(
  run: Facts,
  { within = [], during }: Origin,
): ReceivedFact | ReturnedFact | undefined {
  if (within.length === 0) return during;
  // A node registers once, but asks for work again and again.
  const startsTask = ({ kind, call }: ReceivedFact | ReturnedFact): boolean =>
    kind === 'received' || repeatedCalls(run).has(callerAndMethod(call));
  return within.find(startsTask) ?? within[0];
}

/**
 * Makes a row from a clause without its period, and adds the request and the lines behind the fact.
 *
 * @param similar all the facts that the row stands for, in order.
 */
export function stepOf(
  run: Facts,
  fact: Stamp & Origin,
  what: Sentence,
  similar: readonly Stamp[] = [fact],
): Evidence {
  const until = formatMs(similar.at(-1)?.atMs ?? 0);
  const times = similar.length > 1 ? say('times', { count: similar.length, until }) : '';
  const place = placeOf((fact.lines ?? []).slice(0, MAX_LINES));
  const message = requestBehind(run, fact);
  const sentence = say('step', { what, times, request: describeRequest(message, fact.atMs), place });
  return { at: fact, sentence: message?.kind === 'received' ? withSender(sentence, message.call) : sentence };
}

/** Adds the line that sent a request, unless the sentence has it. A correct handler may act on a wrong request. */
export function withSender(sentence: Sentence, request: SentFact): Sentence {
  const line = request.lines?.[0];
  const cited: readonly string[] = String(sentence).match(CITED_LINE) ?? [];
  if (line === undefined || cited.includes(line.name)) return sentence;
  return say('with its sender', { what: sentence, frame: senderOf(request) });
}

/** Names the line that sent a request, and its callers. */
export function senderOf({ lines = [] }: SentFact): string {
  const names = lines.slice(0, MAX_LINES).map(({ name }) => name);
  return names.join(' ← ');
}

/** Makes a row for a fact that no line of the student's is behind, such as an applied entry. */
export function noteAt({ node, atMs }: Pick<Stamp, 'node' | 'atMs'>, sentence: Sentence): Evidence {
  return { at: { node, atMs }, sentence };
}

/** Ends a clause with a period. */
export function asSentence(what: Sentence): Sentence {
  return say('step', { what, times: '', request: '', place: '' });
}

function describeRequest(message: ReceivedFact | ReturnedFact | undefined, nowMs: number): Sentence | '' {
  if (message === undefined) return '';
  const method = methodOf(message.call);
  if (message.kind === 'received')
    return say('for a request', { from: message.call.node, method, age: ageOf(message) });
  const values = { method, from: message.call.to, at: formatMs(message.atMs) };
  return say(message.atMs === nowMs ? 'on a reply' : 'for a reply', values);
}

/** Describes a call of a device, as a clause. */
export function describeUse({ node, name, args, error }: DeviceCallFact): Sentence {
  const shown = fieldsOf(args).map(([, value]) => describeArgument(value));
  const outcome = error === undefined ? '' : say('refused', { error });
  return say('used', { node, name, args: shown, outcome });
}

function describeArgument(value: unknown): Sentence | string {
  return value instanceof Uint8Array ? say('bytes', { count: value.length }) : quote(value);
}

/** Describes a write by its keys, as a clause. */
export function describeBatch({ node, entries, lostMs }: DiskWriteFact): Sentence {
  const what = describeEntries(entries);
  if (lostMs === undefined) return say('wrote', { node, what });
  return say('write lost', { node, what, lost: formatMs(lostMs) });
}

/** Quotes the keys and values if they fit into a row, and otherwise counts them. */
function describeEntries(entries: DiskWriteFact['entries']): Sentence | string[] {
  if (entries.length <= MAX_KEYS) {
    const quoted = entries.map(([key, value]) => `"${cut(key, MAX_KEY)}" = ${quoteBriefly(value)}`);
    if (entries.length <= 1 || quoted.join().length <= MAX_BATCH) return quoted;
  }
  const keys = entries.map(([key]) => cut(key, MAX_KEY));
  return EXPLAIN.say('many keys', { count: keys.length, first: keys[0] ?? '', last: keys.at(-1) ?? '' });
}
