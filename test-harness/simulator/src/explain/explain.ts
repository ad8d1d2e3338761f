import { inVocabulary, type Sentence } from '@lockstep/sentences';
import type { Evidence, Explainer, FailedRun, Finding } from '../suite/explainer.ts';
import type { RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import { unbegunIn, withDeclaration, type Told } from '../suite/verdict.ts';
import { cut, cutPhrase } from '../trace/bounded.ts';
import { contradictedBy, type TraceEvent } from '../trace/event.ts';
import type { Origin, Stamp } from '../trace/record.ts';
import { lineBeside, LineIndex } from '../trace/source-lines.ts';
import { formatMs } from '../text/index.ts';
import { firstException } from './follow/crash.ts';
import { stalledCalls } from './follow/handover.ts';
import { lostValue } from './follow/history.ts';
import { citing } from './follow/notes.ts';
import { relevantRestart } from './follow/restart.ts';
import { notesBehind } from './follow/writers.ts';
import { stateOfTheWorld } from './outages.ts';
import { profileSpace } from './profile/disk.ts';
import { profileCount, profileStall } from './profile/traffic.ts';
import { aside, byRelevance, mistakesIn, otherMistakes, type Mistake } from './mistakes.ts';
import { isOnChain } from './relevance.ts';
import { brokenLog } from './store/broken-log.ts';
import { swallowedErrors } from './swallowed.ts';
import { lockedUp, stuckInBoot } from './time/locked-up.ts';
import { longestWaits } from './time/open-waits.ts';
import { say } from './words.ts';

/** The maximum number of rows of evidence. */
const MAX_ROWS = 12;

/** Once a finding names the cause, the terminal needs only this many rows. */
const MAIN_ROWS = 6;

const ALWAYS_SHOWN = ['explain/caught', 'explain/aside'];

/** The facts for which no single line stands. The step of a reply has the lines of whatever the node did next. */
const LINELESS: readonly unknown[] = ['boot', 'crash', 'seen', 'applied', 'returned', 'read'];

/**
 * Adds an explanation to the result of a failed run. It opens with the first mistake that can have caused it,
 * which is a finding or an advisory judge's violation. `describeFailure` reads it back.
 */
export function explain(result: RunResult, run: FailedRun, lab: Lab): RunResult {
  const { verdict, trace = [] } = result;
  if (verdict.status === 'pass' || verdict.notImplemented === true) return result;
  const { kind, property, atMs, explanation: judged } = verdict;
  const { own, advisory, unrelated } = byRelevance(run, labFindings(run, lab), judged);
  const found = findingsOf(run, lab, own);
  // Whatever else went wrong follows from the missing work, so no step, rule or cost is to blame.
  const findings: readonly Finding[] =
    unbegunIn(verdict) === undefined
      ? found
      : found.flatMap(({ wrong, evidence = [], events = [] }) =>
          wrong || kind === 'budget' ? [] : { evidence, events },
        );
  const mistakes = mistakesIn(run, findings, advisory);
  const [first] = mistakes;
  const lead = first?.finding ?? findings.find(({ summary }) => summary !== undefined);
  const evidence = chooseEvidence(run, [...new Set([...(lead ? [lead] : []), ...findings])], mistakes);
  const minor = minorRows(evidence, lead);
  if (unbegunIn(verdict) === undefined) evidence.push(...otherMistakes(mistakes, unrelated));
  const lines = new LineIndex(result.lines);
  const summary = first?.summary ?? lead?.summary;
  const story = {
    summary,
    wrong: first?.finding.wrong?.at ?? first?.head,
    decision: lead?.decision,
    evidence: evidence.filter((row) => !minor.includes(row)),
  };
  let cited = result;
  try {
    if (unbegunIn(verdict) === undefined && run.notes?.length)
      cited = citing(result, notesBehind(run, story), lines);
  } catch (error) {
    // Like an explainer, this must not cost the user the report.
    evidence.push({ sentence: say('no explanation', { error: String(error) }) });
  }
  const isMistake = first !== undefined && (first.head.property !== property || first.head.atMs !== atMs);
  const { vocabulary } = lab.traceHints ?? {};
  const [opening, ...details] = [
    ...(summary === undefined ? [] : [isMistake ? summary : say('summary', { what: summary })]),
    ...evidence.toSorted(byTime).map((one) => rowOf(one, lines, minor.includes(one))),
    ...(lead?.rule === undefined ? [] : [say('rule', { what: lead.rule })]),
  ].map((sentence): Told => {
    const phrase = vocabulary === undefined ? sentence : inVocabulary(sentence, vocabulary);
    return { message: cut(String(phrase)), phrase: cutPhrase(phrase) };
  });
  if (opening === undefined) return cited;
  const explanation = {
    kind,
    property,
    atMs,
    ...first?.head,
    ...opening,
    ...(opening.phrase && { phrase: withDeclaration(opening.phrase, first?.declared ?? {}) }),
    ...(details.length > 0 && { details }),
  };
  return { ...cited, verdict: { ...verdict, explanation }, trace: pointingAt(trace, findings) };
}

/** Picks the rows of a report. Earlier findings get their places first. */
function chooseEvidence(
  { endMs }: FailedRun,
  findings: readonly Finding[],
  [first, next, ...later]: readonly Mistake[],
): Evidence[] {
  // The first mistake may have been harmless, so the second keeps its evidence.
  const second = next && (next.head.atMs < endMs || next.finding.evidence === undefined) ? next : undefined;
  const rows = findings.flatMap((finding) => {
    if (later.some((mistake) => mistake.finding === finding)) return [];
    const all = evidenceOf(finding);
    if (finding === first?.finding) return all;
    const isSummed = ({ at }: Evidence): boolean => at !== undefined && at === second?.finding.wrong?.at;
    return all.filter((one) => !isSummed(one));
  });
  return [...(second ? [{ sentence: second.summary, at: second.head }] : []), ...rows]
    .filter((one, i, all) => all.findIndex((other) => isSame(one, other)) === i)
    .slice(0, MAX_ROWS);
}

/** Returns the rows that can be left to the page. The first quoted line stays, because it says where to look. */
function minorRows(rows: readonly Evidence[], lead: Finding | undefined): Evidence[] {
  // The evidence for a stall is the list of waits.
  if (lead === undefined || lead.stall !== undefined) return [];
  const kept = [...evidenceOf(lead), rows.find(({ line }) => line !== undefined)];
  return rows
    .slice(MAIN_ROWS)
    .filter((row) => !kept.includes(row) && !ALWAYS_SHOWN.includes(row.sentence.id));
}

function byTime({ at: a }: Evidence, { at: b }: Evidence): number {
  const last = Number.MAX_SAFE_INTEGER;
  return (a?.atMs ?? last) - (b?.atMs ?? last) || (a?.event ?? last) - (b?.event ?? last);
}

function evidenceOf({ evidence = [], sentence, wrong }: Finding): Evidence[] {
  return [wrong === undefined && sentence, ...evidence].flatMap((one) =>
    !one ? [] : 'sentence' in one ? one : { sentence: one },
  );
}

function isSame(one: Evidence, other: Evidence): boolean {
  const isSameLine = one.line !== undefined && one.line.id > 0 && one.line.id === other.line?.id;
  return one.at?.atMs === other.at?.atMs && (isSameLine || String(one.sentence) === String(other.sentence));
}

function lineOfAct(at: Partial<Stamp> & Origin & { kind?: string }, index: LineIndex): number | undefined {
  if (at.event === undefined || at.node === '' || LINELESS.includes(at.kind)) return undefined;
  // A fact's event may be the delivery during which it happened, and that has the line of the reply.
  return at.lines === undefined ? lineBeside(index, at.event) : at.lines[0]?.id;
}

/** Turns evidence into a sentence whose values have its time and its line. */
function rowOf({ sentence, at, line }: Evidence, lines: LineIndex, isMinor: boolean): Sentence {
  const id = line?.id ?? (at && lineOfAct(at, lines));
  const frame = line?.name ?? (id === undefined ? undefined : lines.nameOf(id));
  const isPlaced = frame === undefined || /\.\w+:\d/.test(String(sentence));
  const quoted = { what: sentence, place: isPlaced ? '' : say('place', { frame }), line: line?.id ?? 0 };
  const what = isPlaced && line === undefined ? sentence : say('with a line', quoted);
  if (at === undefined) return what;
  const dated = {
    at: formatMs(at.atMs),
    atMs: at.atMs,
    what,
    line: line?.id ?? 0,
    ...(isMinor && { minor: 1 }),
  };
  return say('dated', dated);
}

function findingsBy(run: FailedRun, explainer: Explainer<never>): Finding[] {
  try {
    return [...explainer(run as FailedRun<never>)];
  } catch (error) {
    // A bug in an explainer must not cost the user the report.
    return [{ evidence: [say('no explanation', { error: String(error) })] }];
  }
}

function labFindings(run: FailedRun, { explainers = [] }: Lab): Finding[] {
  const causes = [lockedUp, stuckInBoot, brokenLog].flatMap((explainer) => findingsBy(run, explainer));
  const own = explainers.flatMap((explainer) => findingsBy(run, explainer));
  // A server that is stuck, or whose log is broken, also breaks the lab's rules, but those aren't its bug.
  return causes.length > 0 ? [...causes, ...own.filter(({ isAlwaysShown }) => isAlwaysShown)] : own;
}

function findingsOf(run: FailedRun, { layers }: Lab, own: readonly Finding[]): Finding[] {
  const ask = (explainer: Explainer<never>): Finding[] => findingsBy(run, explainer);
  const lead = own.find(({ stall }) => stall !== undefined)?.stall;
  const stalled: FailedRun =
    lead === undefined ? run : { ...run, violation: { ...run.violation, kind: 'liveness', lead } };
  const exception = ask(firstException);
  const { summary, wrong: threw } = exception[0] ?? {};
  // A node can hold the others up by doing nothing, which leaves no trace on the chain.
  const isAside = summary && threw && run.violation.kind === 'safety' && !isOnChain(run, own, threw.at.node);
  const thrown = isAside ? [] : exception;
  // If the test waited for a size to shrink, the calls in that time are just healthy traffic.
  const general = run.violation.kind === 'budget' ? [lostValue] : [stalledCalls, lostValue];
  const isExplained = own.some(({ wrong }) => wrong !== undefined);
  return [
    ...thrown,
    ...ask(swallowedErrors),
    ...[() => profileCount(run, layers), profileSpace].flatMap(ask),
    ...(isExplained || thrown.length > 0 ? [] : ask(() => profileStall(stalled, layers))),
    // A lab knows better which calls and which copies matter.
    ...(own.length > 0 ? own : general.flatMap(ask)),
    ...(isAside ? [{ evidence: [aside(summary, threw.at)] }] : []),
    ...(isExplained ? [] : ask(() => relevantRestart(run, own))),
    ...ask(stateOfTheWorld),
    ...ask(() => longestWaits(stalled, layers, isExplained || thrown.length > 0)),
  ];
}

/** Adds the events of the findings to the violation's event, so that the timeline shows them. */
function pointingAt(trace: readonly TraceEvent[], findings: readonly Finding[]): readonly TraceEvent[] {
  const end = trace.findLastIndex(({ kind }) => kind === 'violation');
  const violation = trace[end];
  const events = findings.flatMap((finding) => [
    ...(finding.wrong === undefined ? [] : [finding.wrong.at]),
    ...evidenceOf(finding).flatMap(({ at }) => (at?.node ? [at] : [])),
    ...(finding.events ?? []),
  ]);
  if (violation === undefined || events.length === 0) return trace;
  // A path prefers the first events. Times without a node keep their order, which marks a measurement.
  const all = events.map(contradictedBy);
  const [placed, times] = [all.filter(({ node }) => node), all.filter(({ node }) => !node)];
  return trace.with(end, {
    ...violation,
    contradicts: [...placed, ...(violation.contradicts ?? []), ...times],
  });
}
