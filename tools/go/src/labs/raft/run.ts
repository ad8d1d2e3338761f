import type { ApplyMessage, NodeId, StartResult } from '@lockstep/api';
import { freshGoRun, type GoRun } from '../../run/judging.ts';
import { NoOps, type NoOpRule } from './no-ops.ts';
import type { TakenSnapshot } from './snapshots.ts';

/** What the servers of one run share with the test. The solution can't reach it. */
export interface RaftRun extends GoRun {
  /** What the services have passed to `Snapshot`, by index. */
  readonly snapshots: Map<number, TakenSnapshot>;
  readonly noOps: NoOps;
  /** The commands that each server has applied in any boot, by index. */
  readonly applied: Map<NodeId, Map<number, ApplyMessage>>;
  /** Some Rafts count their terms from -1. If they use term 0, the lab sees each term one higher. */
  startsBelowZero: boolean;
  termOffset: number;
  /** `ApplyMsg` has no term, so we remember the one that `Start` returned for each command. */
  readonly terms: Map<string, number>;
  /** A call of `GetState` was blocked at the end of an event, so the judges may have missed a term. */
  hasMissedStatus: boolean;
  /** Some judges have missed the result of a {@link SlowStart}. */
  hasMissedStart: boolean;
  /** For each server that was the leader as soon as it had booted, its term. */
  readonly resumed: Map<NodeId, number>;
  /** Set if the latest call of `start` was slow. */
  slowStart?: SlowStart | undefined;
}

/**
 * A call of `Start` whose result the lab's synchronous `start` can't return. Either the call blocked, or the server had
 * left the term by the end of the event. The script waits for the result, and most judges never see it.
 */
export interface SlowStart {
  isOver: boolean;
  result?: StartResult;
  onOver?: () => void;
}

/** Returns the state at the start of a run. */
export function freshRun(noOpRule?: NoOpRule): RaftRun {
  return {
    ...freshGoRun(),
    snapshots: new Map(),
    noOps: new NoOps(noOpRule),
    applied: new Map(),
    terms: new Map(),
    resumed: new Map(),
    startsBelowZero: false,
    termOffset: 0,
    hasMissedStatus: false,
    hasMissedStart: false,
  };
}
