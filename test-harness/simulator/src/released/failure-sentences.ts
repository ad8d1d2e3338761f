/* The first releases' ways to put a failure into words. Lockstep itself uses `describeFailure`. */
import { worded, type Sentence } from '@lockstep/sentences';
import { EXPLAIN } from '../explain/words.ts';
import type { Failure } from '../failure/failure-file.ts';
import { headline } from '../suite/properties.ts';
import { firstMistake, type ReportedVerdict } from '../failure/report.ts';
import type { Explanation, Told } from '../suite/verdict.ts';
import { say, textOf } from '../suite/words.ts';
import { formatMs, visibleText } from '../text/index.ts';

const LANGUAGE_ERROR = /\b(Type|Range|Reference|Syntax)Error\b/;

type Explained = Pick<ReportedVerdict, 'property' | 'atMs' | 'explanation'>;

/** One row of the list of waits. */
export interface WaitRow {
  readonly sentence: Sentence;
  /** The id of the student's line, or 0. */
  readonly line: number;
  /** The id of the line that called it, or 0. */
  readonly caller: number;
  /** True if this wait is known to have cost the most time. */
  readonly isCulprit: boolean;
}

/** A failure's sentences, sorted into sections. */
export interface Report {
  /** What went wrong before the violation. */
  readonly first: readonly Sentence[];
  readonly happened: string | Sentence;
  readonly stack: string | undefined;
  readonly notes: readonly Sentence[];
  /** Where the time went. */
  readonly waits: { readonly heading: Sentence; readonly rows: readonly WaitRow[] } | undefined;
}

/** @deprecated Use `describeFailure`. */
export function reportOf(
  failure: Pick<Failure, 'verdict' | 'threw' | 'circumstances' | 'traceHash'>,
): Report {
  const { before, after } = causesOf(failure);
  const heading = after.find(({ id }) => id.startsWith('explain/waits/'));
  const waits = heading === undefined ? [] : after.filter(({ id }) => id === 'explain/wait');
  const rows = waits.map((sentence, i) => ({
    sentence,
    line: Number(sentence.values['line']),
    caller: Number(sentence.values['caller'] ?? 0),
    isCulprit: i === 0 && heading?.id === 'explain/waits/path',
  }));
  return {
    first: before,
    happened: failedAt(failure),
    stack: failure.verdict.stack,
    notes: after.filter((sentence) => sentence !== heading && !waits.includes(sentence)),
    waits: heading && { heading, rows },
  };
}

/** @deprecated Use `describeFailure`. */
export function failedAt({ verdict, traceHash }: Pick<Failure, 'verdict' | 'traceHash'>): string | Sentence {
  const { message, phrase, node, atMs } = verdict;
  const what = worded(message, phrase);
  const at = formatMs(atMs);
  if (node !== undefined) return say('failed on', { at, node, what: textOf(what) });
  return traceHash === '' ? what : say('failed at', { at, what: textOf(what) });
}

/** @deprecated Use `describeFailure`. */
export function firstBroken({ atMs, property, message, phrase }: Explanation): Sentence {
  const name = textOf(headline({ kind: 'safety', property }));
  return say('first broken', { at: formatMs(atMs), property: name, what: worded(message, phrase) });
}

/** @deprecated Use `headline`. */
export function summaryOf(verdict: Explained & Parameters<typeof headline>[0]): string {
  const { property = verdict.property } = firstMistake(verdict) ?? {};
  return headline(property === verdict.property ? verdict : { kind: 'safety', property });
}

/** @deprecated Use `describeFailure`. */
export function describeExplanation({ property, atMs }: Explained, explanation: Explanation): Sentence {
  const isMistake = firstMistake({ property, atMs, explanation }) !== undefined;
  const opening = isMistake ? firstBroken(explanation) : sentenceOf(explanation);
  return EXPLAIN.say('sentences', { parts: [opening, ...(explanation.details ?? []).map(sentenceOf)] });
}

/** @deprecated Use `describeFailure`. */
export function causesOf({
  verdict,
  threw,
  circumstances = [],
}: Pick<Failure, 'verdict' | 'threw' | 'circumstances'>): {
  readonly before: readonly Sentence[];
  readonly after: readonly Sentence[];
} {
  const { explanation } = verdict;
  const isTold = threw?.atMs === explanation?.atMs && threw?.node === explanation?.node;
  const thrown = threw === undefined || isTold ? undefined : handlersThrew({ threw });
  const before = thrown !== undefined && LANGUAGE_ERROR.test(threw?.message ?? '') ? [thrown] : [];
  const after = [...(explanation?.details ?? []), ...circumstances].map(sentenceOf);
  if (thrown !== undefined && before.length === 0) after.push(thrown);
  if (explanation === undefined) return { before, after };
  if (firstMistake(verdict) === undefined) return { before, after: [sentenceOf(explanation), ...after] };
  const isFirst = explanation.atMs <= (threw?.atMs ?? Infinity);
  return { before: before.toSpliced(isFirst ? 0 : 1, 0, firstBroken(explanation)), after };
}

/** @deprecated Use `describeFailure`. */
export function handlersThrew({ threw }: Pick<Failure, 'threw'>): Sentence | undefined {
  if (threw === undefined) return undefined;
  const { times, node, atMs, message } = threw;
  const values = { at: atMs.toFixed(1), node, error: visibleText(message) };
  return times === 1 ? say('a handler threw', values) : say('handlers threw', { times, ...values });
}

/** @deprecated Use `describeFailure`. */
export function threwSentence(failure: Pick<Failure, 'threw'>): string | undefined {
  return handlersThrew(failure)?.toString();
}

function sentenceOf({ message, phrase }: Told): Sentence {
  return textOf(worded(message, phrase));
}
