import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Observation } from '../suite/types.ts';
import type { Violation } from '../suite/verdict.ts';
import type { Fact, RepliedFact, SentFact } from '../trace/record.ts';
import type { Piece, Text, Tone } from './parts.ts';

/** What a painter knows besides the facts. The getters follow the latest fact. */
export interface Scene {
  readonly nodes: readonly NodeId[];
  readonly servers: readonly NodeId[];
  readonly settings: Readonly<Record<string, unknown>>;
  /** How the run will end, if it fails. A picture that must leave things out should keep what this mentions. */
  readonly violation: (Violation & { readonly atMs: number }) | undefined;
  /** True in the last picture of a run that fails. */
  readonly hasFailed: boolean;
  /** True in the playground. Only there do rows need their offers. */
  readonly isPlayed: boolean;
  isDown(node: NodeId): boolean;
  /** Adds a line to the playground's list of events. */
  tell(sentence: Sentence, tone?: Tone): void;
  /** Reports that the run has met the challenge with this id. */
  reach(goal: string): void;
}

/**
 * Follows the record of one run, and describes the system at any moment. It runs after the run, so it can't affect a
 * verdict or a trace hash. Messages, commands and disk entries come from the code under test, so check their shape.
 */
export interface Painter<Seen = Observation> {
  readonly width: number;
  readonly height: number;
  /** Takes the next fact. Returns true if the picture may have changed. */
  see(fact: Fact<Seen>): boolean;
  /** Returns the current picture. It must not change the painter. */
  draw(): Piece[];
  /**
   * Returns a few words for the message that `see` has just taken, such as `append a`. An empty text means no label.
   * The default is `gistOf(message)`.
   */
  label?(message: SentFact | RepliedFact): Text | undefined;
}

/** Creates the painter for one run. */
export type Picture<Seen = Observation> = (scene: Scene) => Painter<Seen>;
