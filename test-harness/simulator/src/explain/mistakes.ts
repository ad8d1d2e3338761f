/* Separates the mistakes that can have caused a failure from the others. */
import { worded, type Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../suite/explainer.ts';
import { propertyOf } from '../suite/properties.ts';
import { unbegunIn, type Explanation, type Property } from '../suite/verdict.ts';
import { textOf } from '../suite/words.ts';
import { describeMessage } from './calls.ts';
import { messageAt } from './facts.ts';
import { isOnChain } from './relevance.ts';
import { say } from './words.ts';

/** How many further mistakes a report names. */
const MAX_OTHERS = 3;

/** A finding about a wrong step, or an advisory judge's violation. */
export interface Mistake {
  readonly finding: Finding;
  readonly summary: Sentence;
  readonly head: Omit<Explanation, 'message'>;
  readonly declared: Partial<Property>;
}

/** Sets aside the mistakes that the lab has ruled out, and an advisory judge's violation that isn't on the chain. */
export function byRelevance(
  run: FailedRun,
  findings: readonly Finding[],
  judged: Explanation | undefined,
): { own: Finding[]; advisory: Explanation | undefined; unrelated: Mistake[] } {
  const titles = findings.flatMap(({ ruledOut = [] }) => ruledOut);
  const ruledOut = findings.filter(({ wrong }) => wrong !== undefined && titles.includes(wrong.title));
  const own = findings.filter((one) => one.ruledOut === undefined && !ruledOut.includes(one));
  // A broken invariant doesn't say what used up a limit. The profile does.
  const isCost = run.violation.kind === 'budget' && judged?.kind === 'safety';
  const isAside =
    judged !== undefined &&
    unbegunIn({ explanation: judged }) === undefined &&
    (isCost || titles.includes(judged.property) || !isOnChain(run, own, judged.node));
  return isAside
    ? { own, advisory: undefined, unrelated: mistakesIn(run, ruledOut, judged) }
    : { own, advisory: judged, unrelated: mistakesIn(run, ruledOut, undefined) };
}

/** Returns the mistakes in the order of time. */
export function mistakesIn(
  run: FailedRun,
  findings: readonly Finding[],
  advisory: Explanation | undefined,
): Mistake[] {
  const mistakes = findings.flatMap((finding): Mistake[] => {
    const { wrong, sentence, summary = sentence } = finding;
    if (wrong === undefined || summary === undefined) return [];
    const { node, atMs, event } = wrong.at;
    const place = node === '' ? {} : { node, event };
    const head = { kind: run.violation.kind, property: wrong.title, ...place, atMs };
    return [{ finding, summary, head, declared: { blame: wrong.blame } }];
  });
  if (advisory !== undefined) {
    const { message, phrase, ...head } = advisory;
    // An advisory judge sees only a node's state, and not the message that changed it.
    const at = head.atMs < run.endMs ? messageAt(run, head.node ?? '', head.atMs) : undefined;
    const finding = { evidence: [at && { at, sentence: describeMessage(at) }] };
    const summary = textOf(worded(message, phrase));
    mistakes.push({ finding, summary, head, declared: propertyOf(advisory) });
  }
  return mistakes.sort((a, b) => a.head.atMs - b.head.atMs);
}

/** Gives one row to each further kind of mistake. The first two causes are already in the report. */
export function otherMistakes(causes: readonly Mistake[], unrelated: readonly Mistake[]): Evidence[] {
  const later = causes
    .filter(({ head }, i) => i > 1 && causes.findIndex((one) => one.head.property === head.property) === i)
    .map(({ summary, head: { atMs } }) => ({ at: { atMs }, sentence: summary }));
  return [...later, ...unrelated.map(({ summary, head }) => aside(summary, head))].slice(0, MAX_OTHERS);
}

/** Makes a row for an unrelated mistake. It has no node, so the timeline doesn't follow it. */
export function aside(what: Sentence, { atMs }: Pick<Explanation, 'atMs'>): Evidence {
  return { at: { atMs }, sentence: say('aside', { what }) };
}
