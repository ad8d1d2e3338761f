import { withPhrase, type Sentence } from '@lockstep/sentences';
import {
  unstartedWorkIn,
  type Explanation,
  type ViolationLabelParts,
  type StoredSentence,
} from '../suite/verdict.ts';
import { say as sayWorld } from '../suite/words.ts';
import { firstSentence, visibleText } from '../text/index.ts';
import { isPhrase } from '../trace/bounded.ts';
import type { SourceLines } from '../trace/source-lines.ts';
import { expectationOf, headline } from '../suite/properties.ts';
import type { Failure } from './failure-file.ts';
import { isProfile, profileIn, type Profile } from './profile.ts';
import { withShortNames } from './short-names.ts';

/** The most words that a report's first sentence may have. */
export const MAX_SUMMARY_WORDS = 30;

/** A failed run's verdict, or a grader's record of one. */
export interface ReportedVerdict extends ViolationLabelParts {
  readonly kind: string;
  readonly message: string;
  readonly phrase?: StoredSentence['phrase'] | undefined;
  readonly atMs?: number | undefined;
  readonly stack?: string | undefined;
  readonly explanation?: Explanation | undefined;
  readonly doubt?: StoredSentence | undefined;
}

/** What a report is made from. A failure file will do. */
export interface ReportInput extends Partial<Pick<Failure, 'threw' | 'circumstances' | 'traceHash'>> {
  readonly verdict: ReportedVerdict;
  readonly lines?: Pick<SourceLines, 'cited'> | undefined;
  /** Without the seed, tokens don't get their numbers. */
  readonly seed?: string | undefined;
}

/** One fact of a report. */
export interface ReportRow {
  readonly text: string;
  readonly atMs?: number | undefined;
  /** Sorts the lines that ran. Their times can't, because a step takes no time. */
  readonly order?: number;
  /** The id of the student's line to quote. */
  readonly line?: number | undefined;
  readonly isViolation?: boolean;
  /** The other rows show the cause, so a short report can leave this one out. */
  readonly isMinor?: boolean;
}

/** A failure in words, for the terminal and all pages. Its texts are translated, and safe to print. */
export interface FailureReport {
  readonly name: string;
  /** One sentence of at most {@link MAX_SUMMARY_WORDS} words. A short value in braces may count as one. */
  readonly summary: string;
  /** For a missed limit: what used it up. The first row may say what stands out. */
  readonly profile?: Profile | undefined;
  /** The evidence in the order of time, followed by the facts without a time. */
  readonly rows: readonly ReportRow[];
  /** What a few of the student's lines did, starting with the most direct. Show them in the order of time. */
  readonly ran?: readonly ReportRow[];
  /** The rule that the code broke. */
  readonly rule: string | undefined;
  /** The verdict's stack, unless the rows say the same. */
  readonly stack: string | undefined;
  /** The rows tell how the run went wrong, so a timeline would repeat them. */
  readonly isComplete: boolean;
}

/** The code under test may throw an error with any number of sentences. The later ones share a row. */
const MAX_SENTENCES = 6;

/** A shorter clause is only a label, as in `n1 crashed:`. */
const MIN_CLAUSE_WORDS = 10;

const NOT_LINEARIZABLE = 'world/linearizability/broken';

type Message = Pick<ReportedVerdict, 'message' | 'phrase'>;
type Explained = Pick<ReportedVerdict, 'property' | 'atMs' | 'explanation'>;

/** A story needs this many rows with a time. */
const STORY_ROWS = 3;

/** Returns the first thing that went wrong, unless that is the violation itself. */
export function firstMistake({ property, atMs, explanation }: Explained): Explanation | undefined {
  return explanation?.property === property && explanation.atMs === atMs ? undefined : explanation;
}

/**
 * Puts a failure into words.
 *
 * @param translate translates a text.
 */
export function describeFailure(
  { verdict, seed, threw, circumstances = [], traceHash, lines }: ReportInput,
  translate: (text: string | Sentence) => string = String,
): FailureReport {
  const show = (text: string | Sentence): string => withShortNames(visibleText(translate(text)), seed);
  const split = (message: Message): string[] =>
    sentencesIn(withLimit(show(plainly(message)), message.phrase));
  const { explanation } = verdict;
  const stored = explanation === undefined ? [] : [explanation, ...(explanation.details ?? [])];
  const mistake = firstMistake(verdict);
  const isDeadlock = mistake?.phrase?.id.startsWith('explain/deadlock/') === true;
  const loop = isDeadlock ? undefined : blockingLoop(verdict);
  const opening = loop ?? mistake ?? stored.find(({ phrase }) => phrase?.id === 'explain/summary');
  const [first = '', ...rest] = split(opening ?? verdict);
  const [summary, ...overflow] = withinLimit(first);
  const [violation = '', ...remarks] = opening === undefined ? [] : split(verdict);
  const rule = stored.find(({ phrase }) => phrase?.id === 'explain/rule');
  const evidence = stored
    .filter((sentence) => sentence !== opening && sentence !== rule && !isProfile(sentence))
    .map((sentence) => rowOf(sentence, show));
  const remark = stored
    .filter((sentence) => isProfile(sentence) && sentence.message !== '')
    .map((sentence) => rowOf(sentence, show));
  const isThrowShown = [mistake, ...evidence].some((one) => one?.atMs === threw?.atMs);
  // The violation's further sentences are about the symptom, and would lead away from a known cause.
  const isUnbegun = unstartedWorkIn(verdict) !== undefined;
  const isCauseKnown =
    isUnbegun || rule !== undefined || (mistake !== undefined && verdict.kind !== 'safety');
  const isRetold = verdict.phrase?.id === NOT_LINEARIZABLE;
  const rows: ReportRow[] = [
    ...(threw === undefined || isThrowShown ? [] : [{ text: show(describeThrow(threw)), atMs: threw.atMs }]),
    ...[...overflow, ...rest].map((text) => ({ text })),
    // If the process died, we don't know the time.
    ...(violation === '' || violation === first
      ? []
      : [{ text: violation, atMs: traceHash === '' ? undefined : verdict.atMs, isViolation: true }]),
    ...(isCauseKnown || isRetold ? [] : remarks).map((text) => ({ text })),
    ...evidence,
    ...[...circumstances, ...(verdict.doubt ? [verdict.doubt] : [])].map(({ message, phrase }) => ({
      text: show(withPhrase(message, phrase)),
    })),
  ];
  const dated = rows
    .filter(({ atMs }) => atMs !== undefined)
    .sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0) || Number(a.isViolation ?? 0) - Number(b.isViolation ?? 0));
  const isBare = verdict.kind === 'safety' && opening === undefined && rest.length === 0;
  const expected = isBare ? expectationOf(verdict) : undefined;
  const demand = rule === undefined ? expected : withPhrase(rule.message, rule.phrase);
  // After a timeout, the stack lists the blocked goroutines. A busy loop keeps waking up, so it's never a long wait.
  const isListed =
    verdict.kind === 'liveness' &&
    verdict.stack?.includes('[busy loop]') !== true &&
    rows.some(({ line }) => line !== undefined);
  return {
    name: show(loop ? 'busy loop' : headline(isUnbegun && mistake ? mistake : verdict)),
    summary,
    profile: profileIn(explanation, show),
    rows: [...remark, ...dated, ...rows.filter(({ atMs }) => atMs === undefined)],
    ...(lines?.cited && { ran: lines.cited.map((one) => ({ ...rowOf(one, show), atMs: one.atMs })) }),
    rule: demand === undefined ? undefined : asSentence(show(demand).replace(/^[a-z]+ /, capitalized)),
    stack: isListed ? undefined : verdict.stack,
    isComplete:
      isUnbegun ||
      dated.length >= STORY_ROWS ||
      (mistake !== undefined && rule !== undefined) ||
      (verdict.kind === 'budget' && (evidence.length > 0 || remark.length > 0)) ||
      (verdict.kind === 'liveness' && evidence.filter(({ atMs }) => atMs !== undefined).length > 1),
  };
}

/** A busy loop alone may only be polling. If goroutines on the same node wait for a lock, it's the place to look. */
function blockingLoop({ stack = '' }: ReportedVerdict): StoredSentence | undefined {
  const blocked = [...stack.matchAll(/^(\S+): \d+ × \[sync\.\w+\.R?Lock\]/gm)].map(([, node]) => node);
  for (const [, node = '', place = ''] of stack.matchAll(
    /^(\S+): \d+ × \[busy loop\]\n {2}at \S+ \((\S+)\)$/gm,
  ))
    if (blocked.includes(node)) return toStoredSentence(sayWorld('busy loop', { node, place }));
  return undefined;
}

/** Converts a sentence for a file or a page. */
export function toStoredSentence(sentence: Sentence): StoredSentence {
  return { message: String(sentence), phrase: { id: sentence.id, values: sentence.values } };
}

function rowOf({ message, phrase }: StoredSentence, show: (text: string | Sentence) => string): ReportRow {
  const { atMs, at, what, line: id, minor, order } = phrase?.values ?? {};
  const line = typeof id === 'number' && id > 0 ? id : undefined;
  const isDated = phrase?.id === 'explain/dated' && typeof at === 'string' && message.startsWith(`${at}: `);
  if (isDated && typeof atMs === 'number' && isPhrase(what))
    return {
      text: asSentence(show(withPhrase(message.slice(`${at}: `.length), what))),
      atMs,
      line,
      ...(minor === 1 && { isMinor: true }),
    };
  return {
    text: asSentence(show(withPhrase(message, phrase))),
    line,
    ...(typeof order === 'number' && { order }),
  };
}

function describeThrow({ node, times, message, phrase }: NonNullable<Failure['threw']>): Sentence {
  return sayWorld(times === 1 ? 'threw once' : 'threw often', {
    node,
    times,
    error: withPhrase(message, phrase),
  });
}

/** The name of the failure already says that a history isn't linearizable, so the reason stands alone. */
function plainly({ message, phrase }: Message): string | Sentence {
  const { key = '', why } = phrase?.values ?? {};
  if (phrase?.id !== NOT_LINEARIZABLE || !isPhrase(why) || why.id.endsWith('/no order'))
    return withPhrase(message, phrase);
  const start = String(sayWorld('linearizability/broken', { key, why: '' }));
  // The stored English may have another wording than today's sentence.
  return message.startsWith(start)
    ? withPhrase(message.slice(start.length), why)
    : withPhrase(message, phrase);
}

/** Splits a sentence that is too long to open a report, at a colon or a semicolon if it has one. */
function withinLimit(sentence: string): [first: string, ...rest: string[]] {
  const words = sentence.split(' ');
  if (words.length <= MAX_SUMMARY_WORDS) return [sentence];
  const end = words.slice(0, MAX_SUMMARY_WORDS).findLastIndex((word) => /[:;]$/.test(word)) + 1;
  const clause = words.slice(0, end).join(' ').slice(0, -1);
  const isOpen = clause.split(/[({[]/).length > clause.split(/[)}\]]/).length;
  if (end >= MIN_CLAUSE_WORDS && !isOpen) return [asSentence(clause), asSentence(words.slice(end).join(' '))];
  if (sentence.replaceAll(/\{[^{}]{1,80}\}/g, '{}').split(' ').length <= MAX_SUMMARY_WORDS) return [sentence];
  return [`${words.slice(0, MAX_SUMMARY_WORDS).join(' ')}…`, `…${words.slice(MAX_SUMMARY_WORDS).join(' ')}`];
}

/** A measured value means little without its limit, which is the next sentence. */
function withLimit(text: string, phrase: ReportedVerdict['phrase']): string {
  if (phrase?.id !== 'world/bound/missed') return text;
  return text.replace(/\. (\w)|。(?=.)/, (_, next?: string) => (next ? `; ${next.toLowerCase()}` : '；'));
}

function sentencesIn(text: string): string[] {
  const sentences: string[] = [];
  for (let rest = text.trim(); rest !== '';) {
    const first = sentences.length < MAX_SENTENCES ? firstSentence(rest) : rest;
    sentences.push(asSentence(first));
    rest = rest.slice(first.length).trimStart();
  }
  return sentences;
}

/** Many messages are clauses. Only common words get a capital, because a name such as `n1` or `map` keeps its case. */
function asSentence(text: string): string {
  const begun = text.replace(/^(?:the|an?|at|after|all|each|no|none|only|it|its|one|two) /, capitalized);
  if (/[.?!…:。：]$|\. \([^()]*\)$|。（[^（）]*）$/.test(begun)) return begun;
  // An English sentence may quote Chinese data.
  const ownWords = begun.replace(/"(?:[^"\\]|\\.)*"/g, '');
  return begun + (/\p{Script=Han}/u.test(ownWords) ? '。' : '.');
}

function capitalized(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
