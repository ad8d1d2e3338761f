import {
  causesOf,
  emptyReplies,
  firstBroken,
  firstMistake,
  headline,
  summaryOf,
  nodesOf,
  Phrases,
  reportOf,
  roleOf,
  toldBy,
  type Failure,
  type PhraseOfText,
  type SourceLines,
  type StateChange,
  type TraceEvent,
} from '@lockstep/test-harness/trace';
import { isRoleState } from './page/roles.ts';
import type { FailureView, RunView } from './run-view.ts';

/** A recorded run. */
export interface RecordedRun {
  readonly trace?: readonly TraceEvent[];
  readonly states?: readonly StateChange[];
  readonly phrases?: readonly PhraseOfText[];
  readonly lines?: SourceLines | undefined;
  readonly film?: RunView['film'] | undefined;
}

/** Makes a page from a failure file alone, without running the test again. It shows the events that the file kept. */
export function viewOfFailure(failure: Failure, commands: RunView['commands']): RunView {
  const { lab, test, seed, implementation, trace, states, lines, film } = failure;
  const facts = {
    lab,
    test,
    seed,
    implementation: implementation.name,
    commands,
    layers: Object.keys(failure.layers),
  };
  const recorded = {
    ...(trace === null ? {} : { trace: trace.events }),
    ...(states === undefined ? {} : { states }),
    lines,
    film,
  };
  const view = viewOf(recorded, facts, failure);
  const left = (trace?.total ?? 0) - (trace?.events.length ?? 0);
  const note = `Showing ${trace?.events.length ?? 0} of ${trace?.total ?? 0} events.`;
  return { ...view, nodes: trace?.nodes ?? [], notes: left > 0 ? [note] : view.notes };
}

/** The information that a page shows in addition to the recording. */
export type ViewFacts = Pick<RunView, 'lab' | 'test' | 'seed' | 'implementation' | 'commands' | 'layers'>;

/** The parts of a failure that a page shows. */
type ShownFailure = Pick<Failure, 'verdict' | 'threw' | 'circumstances' | 'why' | 'phrases'> &
  Partial<Pick<Failure, 'traceHash'>>;

/** Makes the page of a run. */
export function viewOf(
  { trace = [], states = [], phrases = [], lines, film }: RecordedRun,
  facts: ViewFacts,
  failure?: ShownFailure,
): RunView {
  const first = trace[0]?.sequence ?? 1;
  const known = new Phrases([...phrases, ...(failure?.phrases ?? [])]).addEvents(trace);
  const roles = new Set(states.flatMap(([, , , name, value]) => (isRoleState(name) ? (value ?? []) : [])));
  return {
    ...facts,
    ...(failure === undefined ? {} : { failure: failureView(failure, trace, lines) }),
    nodes: nodesOf(trace),
    trace,
    states,
    phrases: known.entries(),
    roles: Object.fromEntries([...roles].map((text) => [text, roleOf(known.of(text))])),
    ...(lines === undefined ? {} : { lines }),
    ...(film === undefined || film.frames.length === 0 ? {} : { film }),
    why: failure?.why ?? [],
    notes: [
      ...(trace.length === 0 ? ['The run crashed its process, so there is no recording.'] : []),
      ...(trace.at(-1)?.phrase?.id === 'trace/test cut short'
        ? ["The test stopped early, because it can't go on without a node that you crashed."]
        : []),
      ...(first > 1 ? [`The first ${first - 1} events of this run were dropped.`] : []),
    ],
  };
}

function failureView(failure: ShownFailure, trace: readonly TraceEvent[], lines?: SourceLines): FailureView {
  const { verdict, traceHash } = failure;
  const { message, phrase, atMs, node } = verdict;
  const { before } = causesOf(failure);
  const first = firstMistake(verdict);
  const mistake = first && {
    message: first.message,
    ...(first.phrase && { phrase: first.phrase }),
    index: before.findIndex(({ id }) => id === firstBroken(first).id),
    headline: summaryOf(verdict),
    atMs: first.atMs,
    node: first.node,
  };
  const { waits, notes, stack } = reportOf({ traceHash: '', ...failure });
  const waitLine = waits?.rows[0]?.line ?? 0;
  const listed = waits === undefined ? [] : [waits.heading, ...waits.rows.map(({ sentence }) => sentence)];
  const hints = [...listed, ...notes, emptyReplies(verdict.kind, trace, lines?.files)];
  return {
    headline: headline(verdict),
    summary: summaryOf(verdict),
    message,
    ...(phrase === undefined ? {} : { phrase }),
    ...(traceHash === '' && node === undefined ? {} : { atMs }),
    ...(node === undefined ? {} : { node }),
    ...(verdict.explanation?.event === undefined ? {} : { event: verdict.explanation.event }),
    ...(mistake && { mistake }),
    ...(waitLine > 0 && { waitLine }),
    ...(waits && { waits: waits.rows.length }),
    earlier: before.map(toldBy),
    hints: hints.flatMap((hint) => (hint === undefined ? [] : [toldBy(hint)])),
    ...(stack === undefined ? {} : { stack }),
  };
}
