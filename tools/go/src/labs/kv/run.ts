import type { StoreInput } from '@lockstep/linearizability';
import { freshGoRun, type GoRun } from '../../run/judging.ts';

/** A versioned Put. */
export type Put = Extract<StoreInput, { op: 'put-if' }>;

/** What the machines of one run share with the test. The solution can't reach it. */
export interface StoreRun extends GoRun {
  /** The highest version of each key that a clerk has seen. Up to 2024, we count the writes instead. */
  readonly versions: Map<string, number>;
  /** The versioned Puts that have returned, with their results. */
  readonly puts: (Put & { readonly error: string })[];
  /** The keys that a Put of version 0 may have created. */
  readonly created: Set<string>;
  /** For each client machine, when the current operation of each of its clerks began. */
  readonly pendingSince: Map<string, ReadonlyMap<number, number>>;
  /** How many clerks there are, and when the latest was made. */
  clerks: number;
  latestClerkMs: number;
  /** How many calls of a clerk have returned. */
  answers: number;
  latestAnswerMs: number;
  /** In 2026, MIT's test of a minority asks a clerk which server leads. */
  checksLeader?: boolean;
  /** MIT's test fails if a Put of an old version returns ErrNoKey. */
  checksRejections?: boolean;
}

/** Returns the state at the start of a run. */
export function freshRun(): StoreRun {
  const counts = { clerks: 0, latestClerkMs: 0, answers: 0, latestAnswerMs: -Infinity };
  return {
    ...freshGoRun(),
    versions: new Map(),
    puts: [],
    created: new Set(),
    pendingSince: new Map(),
    ...counts,
  };
}
