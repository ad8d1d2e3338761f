import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { RunRecord, Stamp } from '../trace/record.ts';
import type { Observation } from './types.ts';
import type { Occurrence, Stall, Violation } from './verdict.ts';

/** A failed run, as an {@link Explainer} sees it. */
export interface FailedRun<Seen = Observation> extends RunRecord<Seen> {
  readonly violation: Violation;
  /** When the run failed, in virtual ms. */
  readonly endMs: number;
  readonly servers: readonly NodeId[];
  /** See `TraceHints.replicationScopes`. */
  readonly replicationScopes?: readonly string[];
  /** The test's `settings`, or an empty object. */
  readonly settings: Readonly<Record<string, unknown>>;
}

/** One short paragraph of an explanation. It states only what the record proves. */
export interface Finding {
  /** Without a sentence, a finding only adds its events to the timeline. */
  readonly sentence?: Sentence;
  /**
   * Set this if the paragraph is about something that went wrong, and isn't merely background. The earliest such
   * finding opens the report, and its `title` goes into the one-line summary. `at` is the deciding step: pass the fact
   * itself. A title is a few lower-case words, such as `no leader`, and is translated in `properties.json`.
   */
  readonly wrong?: { readonly title: string; readonly at: Stamp };
  /** Set this if the finding is about something that never happened. The report then lists the waits of that period. */
  readonly stall?: Stall;
  /** Other events that the timeline should show. Facts will do. */
  readonly events?: readonly Occurrence[];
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
