/**
 * A point in the log. Positions count entries, while indexes count only commands. An entry that the algorithm adds by
 * itself has a position but no index.
 */
export interface Place {
  readonly position: number;
  /** The index of the last command so far, and the term in which a leader accepted it. Both start at 0. */
  readonly index: number;
  readonly term: number;
}

/** The place before the first entry. */
export const START: Place = { position: 0, index: 0, term: 0 };

/** The service's state at a place in the log. It replaces all entries up to that place. */
export interface Snapshot extends Place {
  readonly data: unknown;
}

/** A command, and the term in which a leader accepted it. */
export interface Command {
  readonly term: number;
  readonly command: unknown;
}
