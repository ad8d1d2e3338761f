import type { NodeId } from '@lockstep/api';
import type { Fact } from '../trace/record.ts';
import type { Observation } from './types.ts';

/** The record of a run that has ended, as {@link Behaviors} see it. */
export interface CountedRun<Seen = Observation> {
  readonly facts: readonly Fact<Seen>[];
  /** Returns the facts of one kind, in the order in which they happened. */
  readonly of: <Kind extends Fact['kind']>(kind: Kind) => readonly (Fact<Seen> & { readonly kind: Kind })[];
  readonly servers: readonly NodeId[];
  /** The settings with which the nodes booted. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** See `RunResult.faults`. */
  readonly faults: Readonly<Record<string, number>>;
}

/**
 * Lists what a contract allows the world to do, by name. Each function finds its behavior in a run. It returns the
 * occurrences, their number, or whether there is one.
 */
export type Behaviors<Seen = Observation> = Readonly<
  Record<string, (run: CountedRun<Seen>) => readonly unknown[] | number | boolean | undefined>
>;
