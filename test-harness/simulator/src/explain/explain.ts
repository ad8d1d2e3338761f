import { inVocabulary, worded, type Sentence } from '@lockstep/sentences';
import type { Explainer, FailedRun, Finding } from '../suite/explainer.ts';
import type { RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import type { Explanation, Told } from '../suite/verdict.ts';
import { textOf } from '../suite/words.ts';
import { cut, cutPhrase } from '../trace/bounded.ts';
import { contradictedBy, type TraceEvent } from '../trace/event.ts';
import { formatMs } from '../text/index.ts';
import { describeMessage } from './calls.ts';
import { messageAt } from './facts.ts';
import { lostValue } from './copies.ts';
import { diskSpace } from './disk-space.ts';
import { firstException } from './exceptions.ts';
import { stateOfTheWorld } from './outages.ts';
import { stalledCalls } from './stalls.ts';
import { lockedUp } from './time/locked-up.ts';
import { longestWaits } from './time/open-waits.ts';
import { traffic } from './traffic.ts';
import { say } from './words.ts';

/** The maximum number of paragraphs after the first. */
const MAX_DETAILS = 13;

/**
 * Adds an explanation to the result of a failed run. It opens with the first thing that went wrong, which is a finding
 * or an advisory judge's violation. The findings that are only background follow in order.
 */
export function explain(result: RunResult, run: FailedRun, lab: Lab): RunResult {
  const { verdict, trace = [] } = result;
  if (verdict.status === 'pass' || verdict.notImplemented === true) return result;
  const { vocabulary } = lab.traceHints ?? {};
  const tell = (sentence: Sentence): Told => {
    const phrase = vocabulary === undefined ? sentence : inVocabulary(sentence, vocabulary);
    return { message: cut(String(phrase)), phrase: cutPhrase(phrase) };
  };
  const findings = findingsOf(run, lab, verdict.explanation !== undefined);
  const { kind, property, atMs, explanation: advisory } = verdict;
  const mistakes = findings.flatMap(({ sentence, wrong }): Explanation[] => {
    if (wrong === undefined || sentence === undefined) return [];
    const { node, atMs: thenMs, event } = wrong.at;
    const place = node === '' ? {} : { node, event };
    return [{ kind, property: wrong.title, ...tell(sentence), ...place, atMs: thenMs }];
  });
  const [first, next] = [...mistakes, ...(advisory === undefined ? [] : [advisory])].sort(
    (a, b) => a.atMs - b.atMs,
  );
  // An advisory judge sees only a node's state, and not the message that changed it.
  const trigger =
    first !== undefined && first === advisory && first.atMs < atMs
      ? messageAt(run, first.node ?? '', first.atMs)
      : undefined;
  const details = [
    ...(trigger === undefined
      ? []
      : [say('before', { at: formatMs(trigger.atMs), what: describeMessage(trigger) })]),
    // The first mistake may have been harmless. Any after the second are most likely consequences.
    ...(next === undefined ? [] : [describeNext(next, atMs)]),
    ...findings.filter(({ wrong }) => wrong === undefined).flatMap(({ sentence }) => sentence ?? []),
  ].map(tell);
  const opening = first ?? details.shift();
  if (opening === undefined) return result;
  const more = details.length === 0 ? {} : { details: details.slice(0, MAX_DETAILS) };
  const explanation = { kind, property, atMs, ...opening, ...more };
  return { ...result, verdict: { ...verdict, explanation }, trace: pointingAt(trace, findings) };
}

function describeNext({ message, phrase, atMs }: Explanation, endMs: number): Sentence {
  const what = textOf(worded(message, phrase));
  return atMs < endMs ? say('before', { at: formatMs(atMs), what }) : what;
}

function findingsOf(run: FailedRun, { explainers = [], layers }: Lab, hasAdvisory: boolean): Finding[] {
  const ask = (explainer: Explainer<never>): Finding[] => {
    try {
      return [...explainer(run as FailedRun<never>)];
    } catch (error) {
      // A bug in an explainer must not cost the user the report.
      return [{ sentence: say('no explanation', { error: String(error) }) }];
    }
  };
  const stuck = ask(lockedUp);
  // A stuck server breaks the lab's rules about progress, but those aren't its bug.
  const own = stuck.length > 0 ? stuck : explainers.flatMap(ask);
  const lead = own.find(({ stall }) => stall !== undefined)?.stall;
  const stalled: FailedRun =
    lead === undefined ? run : { ...run, violation: { ...run.violation, kind: 'liveness', lead } };
  const thrown = ask(firstException);
  const isExplained = hasAdvisory || own.some(({ wrong }) => wrong !== undefined);
  return [
    ...thrown,
    ...[traffic, diskSpace].flatMap(ask),
    // A lab knows better which calls and which copies matter.
    ...(own.length > 0 ? own : [stalledCalls, lostValue].flatMap(ask)),
    ...ask(stateOfTheWorld),
    // After an exception, the nodes wait for work that it cut short.
    ...(thrown.length > 0 ? [] : ask(() => longestWaits(stalled, layers, isExplained))),
  ];
}

/** Adds the events of the findings to the violation's event, so that the timeline shows them. */
function pointingAt(trace: readonly TraceEvent[], findings: readonly Finding[]): readonly TraceEvent[] {
  const end = trace.findLastIndex(({ kind }) => kind === 'violation');
  const violation = trace[end];
  const events = findings.flatMap(({ wrong, events: others = [] }) =>
    wrong === undefined ? others : [wrong.at, ...others],
  );
  if (violation === undefined || events.length === 0) return trace;
  return trace.with(end, {
    ...violation,
    contradicts: [...(violation.contradicts ?? []), ...events.map(contradictedBy)],
  });
}
