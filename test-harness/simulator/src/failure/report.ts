import { worded, type Sentence } from '@lockstep/sentences';
import type { Explanation, Labeled, Told } from '../suite/verdict.ts';
import { say as sayWorld } from '../suite/words.ts';
import { firstSentence, visibleText } from '../text/index.ts';
import { isPhrase } from '../trace/bounded.ts';
import { expectationOf, headline } from '../suite/properties.ts';
import type { Failure } from './failure-file.ts';
import { withShortNames } from './short-names.ts';

/** The most words that a report's first sentence may have. */
export const MAX_SUMMARY_WORDS = 30;

/** A failed run's verdict, or a grader's record of one. */
export interface ReportedVerdict extends Labeled {
  readonly kind: string;
  readonly message: string;
  readonly phrase?: Told['phrase'] | undefined;
  readonly atMs?: number | undefined;
  readonly stack?: string | undefined;
  readonly explanation?: Explanation | undefined;
}

/** What a report is made from. A failure file will do. */
export interface Reported extends Partial<Pick<Failure, 'threw' | 'circumstances' | 'traceHash'>> {
  readonly verdict: ReportedVerdict;
  /** Without the seed, tokens don't get their numbers. */
  readonly seed?: string | undefined;
}

/** One fact of a report. */
export interface ReportRow {
  readonly text: string;
  readonly atMs?: number | undefined;
  /** The ids of the student's lines to quote: a line, and perhaps its caller. */
  readonly lines?: readonly number[];
  /** The row is the wait that cost the most time. */
  readonly isCulprit?: boolean;
  readonly isViolation?: boolean;
}

/** A failure in words, for the terminal and all pages. Its texts are translated, and safe to print. */
export interface FailureReport {
  readonly name: string;
  /** One sentence of at most {@link MAX_SUMMARY_WORDS} words. */
  readonly summary: string;
  /** The evidence in the order of time, followed by the facts without a time. */
  readonly rows: readonly ReportRow[];
  /** The rule that the code broke. */
  readonly rule: string | undefined;
  /** The verdict's stack, unless the rows say the same. */
  readonly stack: string | undefined;
  /** The rows tell how the run went wrong, so a timeline would repeat them. */
  readonly isComplete: boolean;
}

/** A story needs this many rows with a time. */
const STORY_ROWS = 3;

/** Returns the first thing that went wrong, unless that is the violation itself. */
export function firstMistake({
  property,
  atMs,
  explanation,
}: Pick<ReportedVerdict, 'property' | 'atMs' | 'explanation'>): Explanation | undefined {
  return explanation?.property === property && explanation.atMs === atMs ? undefined : explanation;
}

/**
 * Puts a failure of any release into words.
 *
 * @param say translates a text.
 */
export function describeFailure(
  { verdict, seed, threw, circumstances = [], traceHash }: Reported,
  say: (text: string | Sentence) => string = String,
): FailureReport {
  const show = (text: string | Sentence): string => withShortNames(visibleText(say(text)), seed);
  const split = ({ message, phrase }: Pick<ReportedVerdict, 'message' | 'phrase'>): string[] =>
    sentencesIn(withLimit(show(worded(message, phrase)), phrase));
  const { explanation } = verdict;
  const stored = explanation === undefined ? [] : [explanation, ...(explanation.details ?? [])];
  const mistake = firstMistake(verdict);
  const opening = mistake ?? stored.find(({ phrase }) => phrase?.id === 'explain/summary');
  const [summary = '', ...rest] = split(opening ?? verdict);
  const [violation = '', ...remarks] = opening === undefined ? [] : split(verdict);
  const rule = stored.find(({ phrase }) => phrase?.id === 'explain/rule');
  const evidence = stored
    .filter((told) => told !== opening && told !== rule)
    .map((told, i, all) => rowOf(told, all[i - 1], show));
  const isThrowShown = [mistake, ...evidence].some((one) => one?.atMs === threw?.atMs);
  const words = summary.split(' ');
  const isTooLong = words.length > MAX_SUMMARY_WORDS;
  const rows: ReportRow[] = [
    ...(threw === undefined || isThrowShown ? [] : [{ text: show(describeThrow(threw)), atMs: threw.atMs }]),
    ...(isTooLong ? [summary, ...rest] : rest).map((text) => ({ text })),
    // If the process died, we don't know the time.
    ...(violation === '' || violation === summary
      ? []
      : [{ text: violation, atMs: traceHash === '' ? undefined : verdict.atMs, isViolation: true }]),
    // These are about the symptom, and would lead away from a known cause.
    ...(rule === undefined && (!mistake || verdict.kind === 'safety') ? remarks : []).map((text) => ({
      text,
    })),
    ...evidence,
    ...circumstances.map(({ message, phrase }) => ({ text: show(worded(message, phrase)) })),
  ];
  const dated = rows
    .filter(({ atMs }) => atMs !== undefined)
    .sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0) || Number(a.isViolation ?? 0) - Number(b.isViolation ?? 0));
  const expected = verdict.kind === 'safety' && !mistake ? expectationOf(verdict) : undefined;
  const demand = rule === undefined ? expected : worded(rule.message, rule.phrase);
  // After a timeout, the stack lists the blocked goroutines. A busy loop keeps waking up, so it's never a long wait.
  const isListed =
    verdict.kind === 'liveness' &&
    verdict.stack?.includes('[busy loop]') !== true &&
    rows.some(({ lines = [] }) => lines.length > 0);
  return {
    name: show(headline(verdict)),
    summary: isTooLong ? `${words.slice(0, MAX_SUMMARY_WORDS).join(' ')}…` : summary,
    rows: [...dated, ...rows.filter(({ atMs }) => atMs === undefined)],
    rule: demand === undefined ? undefined : asSentence(show(demand)),
    stack: isListed ? undefined : verdict.stack,
    isComplete:
      dated.length >= STORY_ROWS ||
      (mistake !== undefined && rule !== undefined) ||
      (verdict.kind === 'budget' && evidence.length > 0) ||
      (verdict.kind === 'liveness' && evidence.filter(({ atMs }) => atMs !== undefined).length > 1),
  };
}

function rowOf(
  { message, phrase }: Told,
  before: Told | undefined,
  show: (text: string | Sentence) => string,
): ReportRow {
  const { atMs, line, caller, at, what } = phrase?.values ?? {};
  const lines = [line, caller].filter((id): id is number => typeof id === 'number' && id > 0);
  if (
    phrase?.id !== 'explain/dated' ||
    typeof atMs !== 'number' ||
    typeof at !== 'string' ||
    !isPhrase(what)
  ) {
    const isCulprit = before?.phrase?.id === 'explain/waits/path';
    return { text: show(worded(message, phrase)), lines, isCulprit };
  }
  return { text: asSentence(show(worded(message.slice(`${at}: `.length), what))), atMs, lines };
}

function describeThrow({ node, times, message }: NonNullable<Failure['threw']>): Sentence {
  return sayWorld(times === 1 ? 'threw once' : 'threw often', { node, times, error: message });
}

/** A measured value means little without its limit, which is the next sentence. */
function withLimit(text: string, phrase: ReportedVerdict['phrase']): string {
  if (phrase?.id !== 'world/bound/missed') return text;
  return text.replace(/\. (\w)|。(?=.)/, (_, next?: string) => (next ? `; ${next.toLowerCase()}` : '；'));
}

function sentencesIn(text: string): string[] {
  const sentences: string[] = [];
  for (let rest = text.trim(); rest !== '';) {
    const first = firstSentence(rest);
    sentences.push(asSentence(first));
    rest = rest.slice(first.length).trimStart();
  }
  return sentences;
}

/** Many messages are clauses. Only common words get a capital, because a name such as `n1` or `map` keeps its case. */
function asSentence(text: string): string {
  const begun = text.replace(/^(?=(?:the|an?|at|after|all|each|no|none|only|it|its|one|two) )./, (one) =>
    one.toUpperCase(),
  );
  if (/[.?!…:。：]$|\. \([^()]*\)$|。（[^（）]*）$/.test(begun)) return begun;
  return begun + (/\p{Script=Han}/u.test(begun) ? '。' : '.');
}
