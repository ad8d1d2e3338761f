/*
 * Builds the explanation of a failed run:
 *
 * 1. Run the lab's explainers and the general ones (findings.ts).
 * 2. Find the first mistake that can have caused the failure (mistakes.ts). It opens the report.
 * 3. Pick the rows of evidence (rows.ts), and the student's lines that they lead to (follow/writers.ts).
 * 4. Choose the range of time that deserves a closer look (focus.ts).
 * 5. Store all that in the result.
 */
import { inVocabulary, type Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../suite/explainer.ts';
import type { RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import { unstartedWorkIn, withDeclaration, type Explanation, type StoredSentence } from '../suite/verdict.ts';
import { cut, cutPhrase } from '../trace/bounded.ts';
import { contradictedBy, type TraceEvent } from '../trace/event.ts';
import { LineIndex } from '../trace/source-lines.ts';
import { labFindings, withGeneralFindings } from './findings.ts';
import { focusOf } from './focus.ts';
import { citing } from './follow/notes.ts';
import { notesBehind } from './follow/writers.ts';
import { byRelevance, mistakesIn, otherMistakes, type Mistake } from './mistakes.ts';
import { chooseEvidence, describeRows, evidenceOf, minorRows } from './rows.ts';
import { say } from './words.ts';

/** What an explanation is about, unless it has a mistake of its own. */
type Failure = Pick<Explanation, 'kind' | 'property' | 'atMs'>;

/** What a report says, before it's put into words. */
interface Outline {
  readonly firstMistake: Mistake | undefined;
  /** The finding that opens the report. */
  readonly lead: Finding | undefined;
  readonly summary: Sentence | undefined;
  readonly evidence: Evidence[];
  /** The part of the evidence that only the page shows. */
  readonly minor: readonly Evidence[];
}

/**
 * Adds an explanation to the result of a failed run. It opens with the first mistake that can have caused it,
 * which is a finding or an advisory judge's violation. `describeFailure` reads it back.
 */
export function explain(result: RunResult, run: FailedRun, lab: Lab): RunResult {
  const { verdict, trace = [] } = result;
  if (verdict.status === 'pass' || verdict.notImplemented === true) return result;
  const isUnbegun = unstartedWorkIn(verdict) !== undefined;

  const { relevant, advisory, unrelated } = byRelevance(run, labFindings(run, lab), verdict.explanation);
  const allFindings = withGeneralFindings(run, lab, relevant);
  const findings = isUnbegun ? withoutBlame(allFindings, verdict) : allFindings;
  const mistakes = mistakesIn(run, findings, advisory);
  const outline = outlineOf(run, findings, mistakes);

  const lines = new LineIndex(result.lines);
  let cited = result;
  if (!isUnbegun) {
    outline.evidence.push(...otherMistakes(mistakes, unrelated));
    try {
      cited = withFocus(withCitedLines(result, run, outline, lines), run, outline);
    } catch (error) {
      // Like an explainer, this must not cost the user the report.
      outline.evidence.push({ sentence: say('no explanation', { error: String(error) }) });
    }
  }

  const paragraphs = sentencesOf(outline, verdict, lines).map((sentence) => toStored(sentence, lab));
  const explanation = explanationOf(verdict, outline, paragraphs);
  if (explanation === undefined) return cited;
  return { ...cited, verdict: { ...verdict, explanation }, trace: pointingAt(trace, findings) };
}

/** If the work isn't begun, whatever else went wrong follows from that. So no step, rule or cost is to blame. */
function withoutBlame(findings: readonly Finding[], { kind }: Failure): Finding[] {
  if (kind === 'budget') return [];
  const neutral = findings.filter(({ wrong }) => wrong === undefined);
  return neutral.map(({ evidence = [], events = [] }) => ({ evidence, events }));
}

function outlineOf(run: FailedRun, findings: readonly Finding[], mistakes: readonly Mistake[]): Outline {
  const [firstMistake] = mistakes;
  const lead = firstMistake?.finding ?? findings.find(({ summary }) => summary !== undefined);
  const summary = firstMistake?.summary ?? lead?.summary;
  const leadFirst = new Set(lead === undefined ? findings : [lead, ...findings]);
  const evidence = chooseEvidence(run, [...leadFirst], mistakes);
  return { firstMistake, lead, summary, evidence, minor: minorRows(evidence, lead) };
}

function withCitedLines(result: RunResult, run: FailedRun, outline: Outline, lines: LineIndex): RunResult {
  if (!run.notes?.length) return result;
  const { firstMistake, lead, summary, evidence, minor } = outline;
  const notes = notesBehind(run, {
    summary,
    opening: summary?.toString(),
    wrong: firstMistake?.finding.wrong?.at ?? firstMistake?.head,
    decision: lead?.decision,
    evidence: evidence.filter((row) => !minor.includes(row)),
  });
  return citing(result, notes, lines);
}

function withFocus(result: RunResult, run: FailedRun, outline: Outline): RunResult {
  const { firstMistake, lead, summary, evidence } = outline;
  const step = firstMistake?.head ?? lead?.decision;
  const focus = focusOf(run, { opening: summary, step, evidence });
  return focus === undefined ? result : { ...result, focus };
}

/** Returns the summary, the rows in the order of time, and the rule that the code broke. */
function sentencesOf(outline: Outline, failure: Failure, lines: LineIndex): Sentence[] {
  const { firstMistake, lead, summary, evidence, minor } = outline;
  const sentences: Sentence[] = [];
  if (summary !== undefined) {
    // A reader of the stored explanation recognizes a mistake by its own property or time. Other summaries need a mark.
    const isOwnMistake = firstMistake !== undefined && !isSameFailure(firstMistake.head, failure);
    sentences.push(isOwnMistake ? summary : say('summary', { what: summary }));
  }
  sentences.push(...describeRows(evidence, minor, lines));
  if (lead?.rule !== undefined) sentences.push(say('rule', { what: lead.rule }));
  return sentences;
}

function isSameFailure(a: Failure, b: Failure): boolean {
  return a.property === b.property && a.atMs === b.atMs;
}

/** Puts a sentence into the lab's terms, such as "epoch" for "term", and limits its size. */
function toStored(sentence: Sentence, { traceHints }: Lab): StoredSentence {
  const vocabulary = traceHints?.vocabulary;
  const phrase = vocabulary === undefined ? sentence : inVocabulary(sentence, vocabulary);
  return { message: cut(String(phrase)), phrase: cutPhrase(phrase) };
}

function explanationOf(
  { kind, property, atMs }: Failure,
  { firstMistake, lead }: Outline,
  [opening, ...details]: readonly StoredSentence[],
): Explanation | undefined {
  if (opening === undefined) return undefined;
  const place = firstMistake?.head ?? (lead?.decision && { event: lead.decision.event });
  let explanation: Explanation = { kind, property, atMs, ...place, ...opening };
  if (opening.phrase !== undefined) {
    const phrase = withDeclaration(opening.phrase, firstMistake?.declared ?? {});
    explanation = { ...explanation, phrase };
  }
  return details.length === 0 ? explanation : { ...explanation, details };
}

/** Adds the events of the findings to the violation's event, so that the timeline shows them. */
function pointingAt(trace: readonly TraceEvent[], findings: readonly Finding[]): readonly TraceEvent[] {
  const position = trace.findLastIndex(({ kind }) => kind === 'violation');
  const violation = trace[position];
  const events = findings.flatMap(eventsOf).map(contradictedBy);
  if (violation === undefined || events.length === 0) return trace;
  // A path prefers the first events. Times without a node keep their order, which marks a measurement.
  const steps = events.filter(({ node }) => node);
  const times = events.filter(({ node }) => !node);
  const { contradicts = [] } = violation;
  return trace.with(position, { ...violation, contradicts: [...steps, ...contradicts, ...times] });
}

function eventsOf(finding: Finding): NonNullable<Finding['events']> {
  const { wrong, events = [] } = finding;
  const wrongSteps = wrong === undefined ? [] : [wrong.at];
  const stepsOfRows = evidenceOf(finding).flatMap(({ at }) => (at?.node ? [at] : []));
  return [...wrongSteps, ...stepsOfRows, ...events];
}
