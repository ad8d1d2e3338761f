import { worded, type Sentence } from '@lockstep/sentences';
import { say, textOf } from '../suite/words.ts';
import { formatMs } from '../text/index.ts';
import { causesOf, failedAt, firstMistake } from './describe.ts';
import type { Failure } from './failure-file.ts';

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

/** A failure's sentences, sorted into the sections of a report that has its summary as the headline. */
export interface Report {
  /** What went wrong before the violation. */
  readonly first: readonly Sentence[];
  readonly happened: string | Sentence;
  /** The verdict's stack, unless the waits say the same. */
  readonly stack: string | undefined;
  readonly notes: readonly Sentence[];
  /** Where the time went. */
  readonly waits: { readonly heading: Sentence; readonly rows: readonly WaitRow[] } | undefined;
}

/** Sorts a failure's sentences into sections. */
export function reportOf(
  failure: Pick<Failure, 'verdict' | 'threw' | 'circumstances' | 'traceHash'>,
): Report {
  const { before, after } = causesOf(failure);
  const mistake = firstMistake(failure.verdict);
  // Most messages begin with the node's name.
  const { node, ...verdict } = failure.verdict;
  const heading = after.find(({ id }) => id.startsWith('explain/waits/'));
  const waits = heading === undefined ? [] : after.filter(({ id }) => id === 'explain/wait');
  const rows = waits.map((sentence, i) => ({
    sentence,
    line: Number(sentence.values['line']),
    caller: Number(sentence.values['caller'] ?? 0),
    isCulprit: i === 0 && heading?.id === 'explain/waits/path',
  }));
  // A busy loop keeps waking up, so it's never a long wait.
  const isListed =
    waits.some(({ values }) => values['kind'] === 'blocked') &&
    verdict.kind === 'liveness' &&
    verdict.stack?.includes('[busy loop]') !== true;
  return {
    // The headline has already named the mistake.
    first: before.map((sentence) =>
      sentence.id === 'world/first broken' && mistake !== undefined
        ? say('failed at', {
            at: formatMs(mistake.atMs),
            what: textOf(worded(mistake.message, mistake.phrase)),
          })
        : sentence,
    ),
    happened: failedAt(
      node !== undefined && verdict.message.startsWith(node) ? { ...failure, verdict } : failure,
    ),
    stack: isListed ? undefined : verdict.stack,
    notes: after.filter((sentence) => sentence !== heading && !waits.includes(sentence)),
    waits: heading && { heading, rows },
  };
}
