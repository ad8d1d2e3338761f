/* What this lab's judges and script tell its explainers. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Lead, LostValue, Stall } from '@lockstep/test-harness/explain';
import type { Occurrence } from '@lockstep/test-harness/suite';
import type { Command } from './commands.ts';
import type { RaftObservation } from './seen.ts';

/** A failed run of a replicated log. */
export type LogRun = FailedRun<RaftObservation>;

/** A wait has timed out, possibly for a server that needs the entry at `index`. */
export interface LogStall extends Stall {
  readonly behind?: { readonly node: NodeId; readonly index: number; readonly command: Command | undefined };
  /** True if no election could have ended the wait. The lack of a leader then explains nothing. */
  readonly needsNoLeader?: boolean;
}

/** An entry that a server has applied is missing on another. */
export interface LostEntry extends LostValue {
  /** The election of a leader that should have had the entry. */
  readonly election?: Occurrence;
  /** True if the entry may have been applied before it was committed. Then no server had to keep it. */
  readonly isInDoubt: boolean;
}

/** Two servers have won the same term. */
export interface TwoLeaders extends Lead {
  readonly kind: 'rivals';
  readonly winners: readonly { readonly node: NodeId; readonly atMs: number }[];
}

/** A server moved to a later term, although nothing had failed. */
export interface NeedlessElection extends Lead {
  readonly kind: 'unprovoked';
  readonly node: NodeId;
  readonly atMs: number;
}

/** A server has just answered a read that began at `sinceMs` with a stale index. */
export interface StaleRead extends Lead {
  readonly kind: 'stale read';
  readonly node: NodeId;
  readonly sinceMs: number;
  readonly rule: Sentence | undefined;
}
