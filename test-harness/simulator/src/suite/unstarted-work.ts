import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Counters } from './counters.ts';
import type { Observation, ScriptWorld } from './types.ts';
import type { Violation } from './verdict.ts';

/** A run that has failed, without a record. */
export interface EndedRun {
  /** The test's id without the lab's, such as `C/persist-1`. */
  readonly test: string;
  readonly violation: Violation;
  readonly counters: Counters;
  /** True if any node has sent a message to a node of another one of these groups. */
  crosses(groups: readonly (readonly NodeId[])[]): boolean;
}

/** Work that the code shows no sign of. */
export interface UnstartedWork {
  /** What the code never did, although the run called for it. */
  readonly sentence: Sentence;
  /** The first test that needs this work, without the lab's id. The report names that test's step. */
  readonly test: string;
}

/**
 * Watches one run for code that never uses what its part is about, such as the disk. Unlike an explainer, it sees
 * every run, so that a table of results can fold the whole part. It changes only the report, never the verdict.
 */
export type UnstartedWorkFinder<Driver = unknown, Seen = Observation> = (
  world: Pick<ScriptWorld<Driver>, 'settings' | 'nodes' | 'servers' | 'driver'>,
) => { observe?(seen: Seen): void; find(run: EndedRun): UnstartedWork | false | undefined };
