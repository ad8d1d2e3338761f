import { worded, type Sentence, type Value } from '@lockstep/sentences';
import { say, textOf } from '../suite/words.ts';
import { formatMs, visibleText } from '../text/index.ts';
import { EXPLAIN } from '../explain/words.ts';
import type { Explanation, Told } from '../suite/verdict.ts';
import { faultName } from './faults.ts';
import { headline, type Failure } from './failure-file.ts';

const LANGUAGE_ERROR = /\b(Type|Range|Reference|Syntax)Error\b/;

/** A verdict, or a grader's summary of one. */
interface Explained {
  readonly property: string;
  readonly atMs?: number | undefined;
  readonly explanation?: Explanation | undefined;
}

/** Describes the violation, with its time and node. */
export function failedAt({ verdict, traceHash }: Pick<Failure, 'verdict' | 'traceHash'>): string | Sentence {
  const { message, phrase, node, atMs } = verdict;
  const what = worded(message, phrase);
  const at = formatMs(atMs);
  if (node !== undefined) return say('failed on', { at, node, what: textOf(what) });
  // If the process died, we don't know the time.
  return traceHash === '' ? what : say('failed at', { at, what: textOf(what) });
}

/** Describes the first thing that went wrong. */
export function firstBroken(explanation: Explanation): Sentence {
  const { atMs, property, message, phrase } = explanation;
  return say('first broken', {
    at: formatMs(atMs),
    property: textOf(faultName(property)),
    what: worded(message, phrase),
  });
}

/** Returns the first thing that went wrong, unless that is the violation itself. */
export function firstMistake({ property, atMs, explanation }: Explained): Explanation | undefined {
  return explanation?.property === property && explanation.atMs === atMs ? undefined : explanation;
}

/** Names a failure after the first thing that went wrong. */
export function summaryOf(verdict: Explained & Parameters<typeof headline>[0]): string {
  const first = firstMistake(verdict)?.property;
  return first === undefined || first === verdict.property
    ? headline(verdict)
    : visibleText(faultName(first));
}

/** Returns a failure's whole explanation as one paragraph. */
export function describeExplanation({ property, atMs }: Explained, explanation: Explanation): Sentence {
  const isMistake = firstMistake({ property, atMs, explanation }) !== undefined;
  const opening = isMistake ? firstBroken(explanation) : sentenceOf(explanation);
  const { details = [] } = explanation;
  return details.length === 0
    ? opening
    : EXPLAIN.say('sentences', { parts: [opening, ...details.map(sentenceOf)] });
}

function mentionsThrow(value: Value): boolean {
  if (typeof value !== 'object') return false;
  return 'id' in value
    ? value.id === 'explain/threw/handler' || mentionsThrow(Object.values(value.values))
    : value.some(mentionsThrow);
}

function sentenceOf({ message, phrase }: Told): Sentence {
  return textOf(worded(message, phrase));
}

/**
 * Returns sentences about the cause of a failure, split into those shown before the violation and those shown after
 * it.
 */
export function causesOf({
  verdict,
  threw,
  circumstances = [],
}: Pick<Failure, 'verdict' | 'threw' | 'circumstances'>): {
  readonly before: readonly Sentence[];
  readonly after: readonly Sentence[];
} {
  const { explanation } = verdict;
  const isTold =
    (threw?.atMs === explanation?.atMs && threw?.node === explanation?.node) ||
    explanation?.details?.some(({ phrase }) => mentionsThrow(phrase ?? [])) === true;
  const thrown = threw === undefined || isTold ? undefined : handlersThrew({ threw });
  // An error that a handler may have thrown on purpose is only background.
  const before = thrown !== undefined && LANGUAGE_ERROR.test(threw?.message ?? '') ? [thrown] : [];
  const after = [...(explanation?.details ?? []), ...circumstances].map(sentenceOf);
  if (thrown !== undefined && before.length === 0) after.push(thrown);
  if (explanation === undefined) return { before, after };
  if (firstMistake(verdict) === undefined) return { before, after: [sentenceOf(explanation), ...after] };
  const isFirst = explanation.atMs <= (threw?.atMs ?? Infinity);
  return { before: before.toSpliced(isFirst ? 0 : 1, 0, firstBroken(explanation)), after };
}

/** Describes the handlers that threw. Returns `undefined` if none did. */
export function handlersThrew({ threw }: Pick<Failure, 'threw'>): Sentence | undefined {
  if (threw === undefined) return undefined;
  const { times, node, atMs, message } = threw;
  const values = { at: atMs.toFixed(1), node, error: visibleText(message) };
  return times === 1 ? say('a handler threw', values) : say('handlers threw', { times, ...values });
}

/** Like {@link handlersThrew}, but returns English text. */
export function threwSentence(failure: Pick<Failure, 'threw'>): string | undefined {
  return handlersThrew(failure)?.toString();
}
