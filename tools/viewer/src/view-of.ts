import { msg } from '@lockstep/sentences';
import {
  allWithShortNames,
  describeFailure,
  emptyReplies,
  failureFileName,
  firstMistake,
  headline,
  nodesOf,
  Phrases,
  roleOf,
  toStoredSentence,
  type Failure,
  type PhraseOfText,
  type ReportInput,
  type Sentence,
  type SourceLines,
  type StateChange,
  type TraceEvent,
} from '@lockstep/test-harness/trace';
import { isRoleState } from './page/roles.ts';
import type { FailureView, RunView, LocalizedFailure } from './run-view.ts';

type Explanation = NonNullable<ReportInput['verdict']['explanation']>;

/** A recorded run. */
export interface RecordedRun {
  readonly traceHash?: string;
  readonly trace?: readonly TraceEvent[];
  readonly states?: readonly StateChange[];
  readonly phrases?: readonly PhraseOfText[];
  readonly lines?: SourceLines | undefined;
  readonly film?: RunView['film'] | undefined;
}

/** Makes a page from a failure file alone, without running the test again. It shows the events that the file kept. */
export function viewOfFailure(failure: Failure, commands: RunView['commands']): RunView {
  const { lab, test, seed, overrides, implementation, trace, states, lines, film } = failure;
  const facts = {
    lab,
    test,
    seed,
    overrides,
    implementation: implementation.name,
    commands,
    layers: Object.keys(failure.layers),
  };
  const recorded = {
    traceHash: failure.traceHash,
    ...(trace === null ? {} : { trace: trace.events }),
    ...(states === undefined ? {} : { states }),
    lines,
    film,
  };
  const view = viewOf(recorded, facts, failure);
  const left = (trace?.total ?? 0) - (trace?.events.length ?? 0);
  const shown = { ...view, nodes: trace?.nodes ?? [] };
  if (left <= 0) return shown;
  const known = new Phrases(view.phrases);
  const note = known.add(msg`Showing ${trace?.events.length ?? 0} of ${trace?.total ?? 0} events.`);
  return { ...shown, notes: [note], phrases: known.entries() };
}

/** Makes the page of a failure file for the site. If the file has no recording, the page says how to get one. */
export function viewOfFile(failure: Failure): RunView {
  if (failure.trace !== null || failure.traceHash === '') return viewOfFailure(failure, []);
  const command = `npx lockstep view ${failureFileName(failure.test.id, failure.seed)} --recorded`;
  return {
    ...viewOfFailure(failure, [{ name: 'View all events', command }]),
    notes: [
      'This file has no timeline, because "lockstep test" records only the failure that it explains. ' +
        'To see the timeline, run the command below in the folder where you ran the test.',
    ],
  };
}

/** The information that a page shows in addition to the recording. */
export type ViewFacts = Pick<
  RunView,
  'lab' | 'test' | 'seed' | 'overrides' | 'implementation' | 'commands' | 'layers'
>;

/** The parts of a failure that a page shows. */
type ShownFailure = Pick<Failure, 'verdict' | 'threw' | 'circumstances' | 'why' | 'phrases' | 'prints'> &
  Partial<Pick<Failure, 'traceHash'>>;

/** Makes the page of a run. */
export function viewOf(recorded: RecordedRun, facts: ViewFacts, failure?: ShownFailure): RunView {
  const { lines } = recorded;
  const { trace, states, phrases, film, why, changes } = allWithShortNames(
    {
      trace: recorded.trace ?? [],
      states: recorded.states ?? [],
      phrases: [...(recorded.phrases ?? []), ...(failure?.phrases ?? [])],
      film: recorded.film,
      changes: lines?.changes ?? [],
      why: failure?.why ?? [],
    },
    facts.seed,
  );
  const first = trace[0]?.sequence ?? 1;
  const known = new Phrases(phrases).addEvents(trace);
  const empty = failure && emptyReplies(failure.verdict.kind, trace, lines?.files);
  const unrecorded = failure?.traceHash
    ? 'This run has no recording, so there are no events to list.'
    : 'The run crashed its process, so there is no recording.';
  const dropped = first > 1 ? [known.add(msg`The first ${first - 1} events of this run were dropped.`)] : [];
  const roles = new Set(states.flatMap(([, , , name, value]) => (isRoleState(name) ? (value ?? []) : [])));
  return {
    ...facts,
    traceHash: recorded.traceHash,
    ...(failure === undefined ? {} : { failure: failureView(failure, facts.seed, empty, lines?.cited) }),
    nodes: nodesOf(trace),
    trace,
    states,
    phrases: known.entries(),
    roles: Object.fromEntries([...roles].map((text) => [text, roleOf(known.of(text))])),
    ...(lines === undefined
      ? {}
      : { lines: { files: lines.files, steps: lines.steps, events: lines.events, changes } }),
    ...(film === undefined || film.frames.length === 0 ? {} : { film }),
    why,
    notes: [
      ...(trace.length === 0 ? [unrecorded] : []),
      ...(trace.at(-1)?.phrase?.id === 'trace/test cut short'
        ? ["The test stopped early, because it can't go on without a node that you crashed."]
        : []),
      ...dropped,
    ],
  };
}

/** Puts a verdict into English. */
export function localizedFailure(verdict: ReportInput['verdict'], seed: string): LocalizedFailure {
  return { report: describeFailure({ verdict, seed }), reported: { verdict, seed } };
}

/** A verdict's fields are in another order once it has been read from a file, but its page must have the same bytes. */
function reportedPart({ stack, explanation, ...verdict }: Failure['verdict']): ReportInput['verdict'] {
  const common = ({ kind, property, message, phrase, atMs }: Explanation): Explanation => ({
    kind,
    property,
    message,
    ...(phrase && { phrase }),
    atMs,
  });
  const details = explanation?.details ?? [];
  return { ...common(verdict), stack, explanation: explanation && { ...common(explanation), details } };
}

function failureView(
  { verdict, threw, circumstances = [], traceHash, prints }: ShownFailure,
  seed: string,
  empty: Sentence | undefined,
  cited: SourceLines['cited'],
): FailureView {
  const { message, phrase, atMs, node, explanation } = verdict;
  const reported = {
    verdict: reportedPart(verdict),
    seed,
    circumstances: empty === undefined ? circumstances : [...circumstances, toStoredSentence(empty)],
    ...(threw && { threw }),
    ...(cited && { lines: { cited } }),
    ...(traceHash !== undefined && { traceHash }),
  };
  const report = describeFailure(reported);
  const mistake = firstMistake(verdict);
  const [waitLine] = report.rows.flatMap(({ line }) => line ?? []);
  return {
    report,
    reported,
    headline: report.name,
    ...(prints && { prints: allWithShortNames(prints, seed) }),
    message,
    ...(phrase === undefined ? {} : { phrase }),
    ...(traceHash === '' && node === undefined ? {} : { atMs }),
    ...(node === undefined ? {} : { node }),
    ...(explanation?.event === undefined ? {} : { event: explanation.event }),
    ...(mistake && {
      mistake: {
        message: mistake.message,
        ...(mistake.phrase && { phrase: mistake.phrase }),
        headline: String(headline(mistake)),
        atMs: mistake.atMs,
        node: mistake.node,
      },
    }),
    ...(waitLine !== undefined && { waitLine }),
  };
}
