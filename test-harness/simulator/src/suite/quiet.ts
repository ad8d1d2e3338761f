/*
 * A quiet period has no faults and no requests, so it shows whether a system recovers without help. A test's usual
 * last step, retrying a request until it succeeds, would repair what it should check.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Stall } from './verdict.ts';

/** Work that a system owes, and hasn't done yet. */
export interface PendingWork {
  /** A clause such as `n2 has applied only 3 of its leader's 5 commands`. */
  readonly what: Sentence | string;
  /** The nodes that could do the work, the likeliest first. The report shows the last thing that each one did. */
  readonly actors: readonly NodeId[];
  /** Further fields of the violation's lead, for the lab's explainers. */
  readonly lead?: object | undefined;
}

/** See `ScriptWorld.quiet`. */
export interface QuietPeriod {
  /** The nodes that stay down or cut off. The report names them. */
  readonly without: readonly NodeId[];
  readonly withinMs: number;
  /** Allows other threads of the script to cause faults or send requests. That ends the period without a verdict. */
  readonly isInterruptible?: boolean;
  /** Looks at the lab's own state. It must not call a node, because a request may do the work. */
  readonly undone: () => PendingWork | undefined;
}

/** The lead of a run that left work undone in a quiet period. */
export interface QuietStall extends Stall {
  readonly actors: readonly NodeId[];
  /** The nodes that stayed away. */
  readonly without?: readonly NodeId[];
  /** How many actors get a row. A script that can't tell which one is the likeliest asks for all. */
  readonly maxActors?: number;
}
