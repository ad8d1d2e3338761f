import type { Phrase, Vocabulary } from '@lockstep/sentences';
import type { Picture } from '../picture/painter.ts';
import type { UnstartedWorkFinder } from '../suite/unstarted-work.ts';

/** What a lab declares about its system, so that the simulator can explain failures. Verdicts don't depend on it. */
export interface TraceHints {
  /**
   * The Host scopes that replicate a log. Servers that exchange messages in these scopes form a group. Default: the
   * lab's `layers`.
   */
  readonly replicationScopes?: readonly string[];
  /** Draws the system for failure pages and the playground. Default: the nodes, each with its latest observation. */
  readonly picture?: Picture<never>;
  /** Recognizes work that isn't begun. */
  readonly unbegun?: UnstartedWorkFinder<never, never>;
  /** The `fingerprintOf` each of the starter's helper files, by its name. Reports and ranges leave out what they do. */
  readonly helperFiles?: Readonly<Record<string, string>>;
  /** Set this if the lab uses another lab's sentences, but its handout has other words for the same things. */
  readonly vocabulary?: Vocabulary;
}

/** Reports whether a phrase is a note of `noteScales`, which starts a round of a test. */
export function isScalesNote(phrase: Phrase | undefined): boolean {
  return phrase?.id === 'world/scales' || phrase?.id === 'world/usual scales';
}
