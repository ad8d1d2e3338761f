import { worded, type Sentence } from '@lockstep/sentences';
import { say, textOf } from '../suite/words.ts';
import { formatMs, visibleText } from '../text/index.ts';
import type { Failure } from './failure-file.ts';

/** Describes the violation, with its time and node. */
export function failedAt({ verdict, traceHash }: Pick<Failure, 'verdict' | 'traceHash'>): string | Sentence {
  const { message, phrase, node, atMs } = verdict;
  const what = worded(message, phrase);
  const at = formatMs(atMs);
  if (node !== undefined) return say('failed on', { at, node, what: textOf(what) });
  // If the process died, we don't know the time.
  return traceHash === '' ? what : say('failed at', { at, what: textOf(what) });
}

/** Describes the first internal invariant that broke before the failure. */
export function firstBroken(explanation: NonNullable<Failure['verdict']['explanation']>): Sentence {
  const { atMs, property, message, phrase } = explanation;
  return say('first broken', {
    at: formatMs(atMs),
    property: textOf(property),
    what: worded(message, phrase),
  });
}

/** Describes a failure's explanation: an earlier broken invariant, or the cause that the harness found. */
export function describeExplanation(
  failure: { readonly property: string; readonly atMs?: number | undefined },
  explanation: NonNullable<Failure['verdict']['explanation']>,
): Sentence {
  const isFinding = explanation.property === failure.property && explanation.atMs === failure.atMs;
  return isFinding ? textOf(worded(explanation.message, explanation.phrase)) : firstBroken(explanation);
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
  const thrown = threw === undefined ? undefined : handlersThrew({ threw });
  const before = thrown === undefined ? [] : [thrown];
  const after = circumstances.map(({ message, phrase }) => textOf(worded(message, phrase)));
  if (explanation === undefined) return { before, after };
  if (explanation.property === verdict.property && explanation.atMs === verdict.atMs)
    return { before, after: [textOf(worded(explanation.message, explanation.phrase)), ...after] };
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
