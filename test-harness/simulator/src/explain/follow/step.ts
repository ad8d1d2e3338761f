/* One step of a value's way: what a node did, at which line, and for which request. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence } from '../../suite/explainer.ts';
import { formatMs } from '../../text/index.ts';
import { cut } from '../../trace/bounded.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Origin, Received, Returned, Stamp, Used, Wrote } from '../../trace/record.ts';
import { ageOf, methodOf, placeOf } from '../calls.ts';
import { factsOf, perRun, type Facts } from '../facts.ts';
import { MAX_KEY } from '../shares.ts';
import { fieldsOf, quote, quoteBriefly } from '../values.ts';
import { EXPLAIN } from '../words.ts';
import { say } from './words.ts';

/** The line itself is often in a helper, so a row also names two callers. */
const MAX_LINES = 3;

/** A row quotes several keys and values only if they fit into this many characters. */
const MAX_BATCH = 120;

/** The methods that a node called more than once, each as `node method`. */
const repeatedCalls = perRun((run) => {
  const keys = factsOf(run, 'sent').map(({ node, method }) => `${node} ${method}`);
  return new Set(groupBy(keys, (key) => key).flatMap(([, second]) => second ?? []));
});

/**
 * Returns the request or the assignment that a fact belongs to. That is the message that started its outermost
 * function, unless it only started a main loop, as the reply to a registration does.
 */
export function requestBehind(run: Facts, { within = [], during }: Origin): Received | Returned | undefined {
  const isTask = ({ kind, call }: Received | Returned): boolean =>
    kind === 'received' || repeatedCalls(run).has(`${call.node} ${call.method}`);
  return within.find(isTask) ?? within[0] ?? during;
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
  const request = describeRequest(requestBehind(run, fact), fact.atMs);
  return { at: fact, sentence: say('step', { what, times, request, place }) };
}

/** Makes a row for a fact that no line of the student's is behind, such as an applied entry. */
export function noteAt({ node, atMs }: Pick<Stamp, 'node' | 'atMs'>, sentence: Sentence): Evidence {
  return { at: { node, atMs }, sentence };
}

/** Ends a clause with a period. */
export function asSentence(what: Sentence): Sentence {
  return say('step', { what, times: '', request: '', place: '' });
}

function describeRequest(message: Received | Returned | undefined, nowMs: number): Sentence | '' {
  if (message === undefined) return '';
  const method = methodOf(message.call);
  if (message.kind === 'received')
    return say('for a request', { from: message.call.node, method, age: ageOf(message) });
  const values = { method, from: message.call.to, at: formatMs(message.atMs) };
  return say(message.atMs === nowMs ? 'on a reply' : 'for a reply', values);
}

/** Describes a call of a device, as a clause. */
export function describeUse({ node, name, args, error }: Used): Sentence {
  const shown = fieldsOf(args).map(([, value]) =>
    value instanceof Uint8Array ? say('bytes', { count: value.length }) : quote(value),
  );
  const outcome = error === undefined ? '' : say('refused', { error });
  return say('used', { node, name, args: shown, outcome });
}

/** Describes a write by its keys, as a clause. */
export function describeBatch({ node, entries, lostMs }: Wrote): Sentence {
  const [first = '', ...others] = entries.map(([key]) => cut(key, MAX_KEY));
  const quoted = entries.slice(0, 3).map(([key, value]) => `"${cut(key, MAX_KEY)}" = ${quoteBriefly(value)}`);
  const what =
    entries.length > 3 || (entries.length > 1 && quoted.join().length > MAX_BATCH)
      ? EXPLAIN.say('many keys', { count: entries.length, first, last: others.at(-1) ?? '' })
      : quoted;
  return lostMs === undefined
    ? say('wrote', { node, what })
    : say('write lost', { node, what, lost: formatMs(lostMs) });
}
