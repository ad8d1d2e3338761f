/*
 * Separates the mistakes that can have caused a failure from the others. Code with one bug often has a second. If two
 * leaders were elected, a wrong commit index on a third server isn't the cause, so the report only mentions it.
 */
import { withPhrase, type Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../suite/explainer.ts';
import { propertyOf } from '../suite/properties.ts';
import { unstartedWorkIn, type Explanation, type Property } from '../suite/verdict.ts';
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

/** What the explainers and the advisory judges found, by whether it can have caused the failure. */
interface Relevance {
  readonly relevant: Finding[];
  /** An advisory judge's violation, if it's relevant. */
  readonly advisory: Explanation | undefined;
  readonly unrelated: Mistake[];
}

/** Sets aside the mistakes that the lab has ruled out, and an advisory judge's violation that isn't on the chain. */
export function byRelevance(
  run: FailedRun,
  findings: readonly Finding[],
  advisory: Explanation | undefined,
): Relevance {
  const ruledOutTitles = findings.flatMap(({ ruledOut = [] }) => ruledOut);
  const ruledOut = findings.filter(
    ({ wrong }) => wrong !== undefined && ruledOutTitles.includes(wrong.title),
  );
  const relevant = findings.filter(
    (finding) => finding.ruledOut === undefined && !ruledOut.includes(finding),
  );
  if (advisory !== undefined && isUnrelated(run, advisory, relevant, ruledOutTitles))
    return { relevant, advisory: undefined, unrelated: mistakesIn(run, ruledOut, advisory) };
  return { relevant, advisory, unrelated: mistakesIn(run, ruledOut, undefined) };
}

function isUnrelated(
  run: FailedRun,
  advisory: Explanation,
  findings: readonly Finding[],
  ruledOutTitles: readonly string[],
): boolean {
  // Work that isn't begun explains any failure.
  if (unstartedWorkIn({ explanation: advisory }) !== undefined) return false;
  // A broken invariant doesn't say what used up a limit. The profile does.
  if (run.violation.kind === 'budget' && advisory.kind === 'safety') return true;
  if (ruledOutTitles.includes(advisory.property)) return true;
  return !isOnChain(run, findings, advisory.node);
}

/** Returns the mistakes in the order of time. */
export function mistakesIn(
  run: FailedRun,
  findings: readonly Finding[],
  advisory: Explanation | undefined,
): Mistake[] {
  const mistakes = findings.flatMap((finding) => mistakeOfFinding(run, finding) ?? []);
  if (advisory !== undefined) mistakes.push(mistakeOfJudge(run, advisory));
  return mistakes.sort((a, b) => a.head.atMs - b.head.atMs);
}

function mistakeOfFinding({ violation }: FailedRun, finding: Finding): Mistake | undefined {
  const { wrong, summary } = finding;
  if (wrong === undefined || summary === undefined) return undefined;
  const { node, atMs, event } = wrong.at;
  // A fact of a device or of the test has no node.
  const place = node === '' ? {} : { node, event };
  const head = { kind: violation.kind, property: wrong.title, ...place, atMs };
  return { finding, summary, head, declared: { blame: wrong.blame } };
}

function mistakeOfJudge(run: FailedRun, advisory: Explanation): Mistake {
  const { message, phrase, ...head } = advisory;
  const { node = '', atMs } = head;
  // An advisory judge sees only a node's state, and not the message that changed it.
  const trigger = atMs < run.endMs ? messageAt(run, node, atMs) : undefined;
  const finding = { evidence: [trigger && { at: trigger, sentence: describeMessage(trigger) }] };
  const summary = textOf(withPhrase(message, phrase));
  return { finding, summary, head, declared: propertyOf(advisory) };
}

/** Gives one row to each further kind of mistake. The first two causes are already in the report. */
export function otherMistakes(causes: readonly Mistake[], unrelated: readonly Mistake[]): Evidence[] {
  const shownProperties = new Set(causes.slice(0, 2).map(({ head }) => head.property));
  const rows: Evidence[] = [];
  for (const { summary, head } of causes) {
    if (shownProperties.has(head.property)) continue;
    shownProperties.add(head.property);
    rows.push({ at: { atMs: head.atMs }, sentence: summary });
  }
  for (const { summary, head } of unrelated) rows.push(aside(summary, head));
  return rows.slice(0, MAX_OTHERS);
}

/** Makes a row for an unrelated mistake. It has no node, so the timeline doesn't follow it. */
export function aside(what: Sentence, { atMs }: Pick<Explanation, 'atMs'>): Evidence {
  return { at: { atMs }, sentence: say('aside', { what }) };
}
