import { inVocabulary, type Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import { boundedViolation } from '../suite/verdict.ts';
import type { TraceEvent } from '../trace/event.ts';

/** Adds an explanation to the result of a failed run. */
export function explain(result: RunResult, run: FailedRun, lab: Lab): RunResult {
  const { verdict, trace = [] } = result;
  if (verdict.status === 'pass' || verdict.notImplemented === true) return result;
  const findings = (lab.explainers ?? []).flatMap((explainer) => [...explainer(run as FailedRun<never>)]);
  const [first] = findings
    .flatMap(({ wrong, ...finding }) => (wrong === undefined ? [] : [{ ...finding, ...wrong }]))
    .sort((a, b) => a.at.atMs - b.at.atMs);
  const known = verdict.explanation;
  if (first === undefined || (known !== undefined && known.atMs < first.at.atMs)) return result;
  const { vocabulary } = lab.traceHints ?? {};
  const phrase: Sentence =
    vocabulary === undefined ? first.sentence : inVocabulary(first.sentence, vocabulary);
  const { node, atMs, event } = first.at;
  const told = { kind: verdict.kind, property: first.title, message: String(phrase), phrase, node };
  const explanation = { ...boundedViolation(told), atMs, event };
  return { ...result, verdict: { ...verdict, explanation }, trace: pointingAt(trace, findings) };
}

/** Adds the events of the findings to the violation's event, so that the timeline shows them. */
function pointingAt(trace: readonly TraceEvent[], findings: readonly Finding[]): readonly TraceEvent[] {
  const end = trace.findLastIndex(({ kind }) => kind === 'violation');
  const violation = trace[end];
  if (violation === undefined) return trace;
  const events = findings
    .flatMap(({ wrong, events: others = [] }) => (wrong === undefined ? others : [wrong.at, ...others]))
    .map(({ node = '', atMs }) => ({ ...(node === '' ? {} : { node }), atUs: Math.round(atMs * 1000) }));
  return trace.with(end, { ...violation, contradicts: [...(violation.contradicts ?? []), ...events] });
}
