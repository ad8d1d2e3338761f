import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { CodeNote } from '../trace/change-log.ts';
import type { Line, RunRecord, Stamp } from '../trace/record.ts';
import type { SourceLines } from '../trace/source-lines.ts';
import type { StateChange } from '../trace/states.ts';
import type { Observation } from './types.ts';
import type { Occurrence, Stall, Violation } from './verdict.ts';

/** A failed run, as an {@link Explainer} sees it. */
export interface FailedRun<Seen = Observation> extends RunRecord<Seen> {
  /** The test's id. */
  readonly test?: string;
  readonly violation: Violation;
  /** When the run failed, in virtual ms. */
  readonly endMs: number;
  readonly servers: readonly NodeId[];
  /** `servers`, and the extra nodes with the role `server`, such as a sharded store's groups. */
  readonly allServers?: readonly NodeId[];
  /** The nodes that were still starting when the run ended. */
  readonly booting?: readonly NodeId[];
  /** See `TraceHints.replicationScopes`. */
  readonly replicationScopes?: readonly string[];
  /** The student's lines behind the events of the trace. */
  readonly lines?: SourceLines | undefined;
  /** What those lines changed, and the conditions at which they left, in order. */
  readonly notes?: readonly CodeNote[] | undefined;
  /** The changes of the nodes' visible state, such as the fields of a Go server. */
  readonly states?: readonly StateChange[] | undefined;
  /** The test's `settings`, or an empty object. */
  readonly settings: Readonly<Record<string, unknown>>;
}

/** One row of a report: a single fact, in about a dozen words. */
export interface Evidence {
  /** It doesn't mention the time, which has a column of its own. */
  readonly sentence: Sentence;
  /** When it happened. Pass the fact itself, so that the row names the student's line and the page shows the event. */
  readonly at?: (Pick<Stamp, 'atMs'> & Partial<Stamp>) | undefined;
  /** A line of the student's code to quote below the row. */
  readonly line?: Line | undefined;
}

/** A part of an explanation. It states only what the record proves. */
export interface Finding {
  /**
   * One sentence of at most thirty words that a student could repeat to a friend. A report opens with the summary of
   * the earliest `wrong` finding that isn't ruled out, or else with the first summary, or else with the violation.
   */
  readonly summary?: Sentence | undefined;
  /** The report merges the evidence of all findings in the order of time. A plain sentence has no time. */
  readonly evidence?: readonly (Evidence | Sentence | undefined | false)[];
  /** The rule that the code broke. It's shown if this finding opens the report. */
  readonly rule?: Sentence | undefined;
  /**
   * Set this if the summary is about a step that was wrong, and isn't merely a symptom. `at` is that step: pass the
   * fact itself. `title` names the kind of mistake in stored results, in a few lower-case words. The report shows
   * the step's line if the step replies or reports something, unless `blame` says otherwise.
   */
  readonly wrong?:
    | { readonly title: string; readonly at: Stamp; readonly blame?: boolean | undefined }
    | undefined;
  /**
   * The step that led to what the summary says, although it may be correct. The report prefers that node's lines,
   * and the page opens there.
   */
  readonly decision?: Stamp | undefined;
  /**
   * The mistakes that can't cause this violation, by `wrong.title` or by an advisory judge's property. The report lists
   * them as possibly unrelated. Return this in a finding of its own.
   */
  readonly ruledOut?: readonly string[];
  /** Set this if the finding is about something that never happened. The report then lists the waits of that period. */
  readonly stall?: Stall;
  /** If a server is stuck on a lock or has a broken log, the report drops a lab's findings, unless they set this. */
  readonly isAlwaysShown?: boolean;
  /** Other events that the timeline should show. Facts will do. */
  readonly events?: readonly Occurrence[];
}

/** A possible cause of a failure. The report names it only if the test passes without it. */
export interface Suspicion {
  /** These come before the lab's other findings. */
  readonly findings: readonly Finding[];
  /** Settings that remove the cause. The run is repeated with each, and must pass every time. */
  readonly controls: readonly Readonly<Record<string, unknown>>[];
}

/**
 * Reads the record of a failed run and returns what it finds, which is often nothing. A lab lists its explainers in
 * `Lab.explainers`, and keeps them in its `explain` folder.
 *
 * Explainers run once, after the rerun that records a failure. So they cost passing runs nothing, and can't affect a
 * verdict or a trace hash. They read values, never the text of an event. Messages come from the code under test, so
 * check their shape first, and return nothing if you don't recognize them. To get more facts into the record, call
 * `context.peek` from the lab's per-node code.
 */
export type Explainer<Seen = Observation> = (run: FailedRun<Seen>) => Iterable<Finding>;
