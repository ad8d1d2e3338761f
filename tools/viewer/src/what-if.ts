import type { PackedRun } from './columns.ts';

/** The choices that the user has changed, keyed by the same names as in a failure file. */
export type Overrides = Readonly<Record<string, number>>;

/** A served page's request to repeat the run, or to save it as a failure file. */
export interface WhatIfRequest {
  readonly overrides: Overrides;
}

/** The run that the overrides produce. */
export interface WhatIfAnswer {
  readonly run: PackedRun;
}

/** The path of a saved failure file, and the command that replays it. */
export interface SavedAnswer {
  readonly file: string;
  readonly command: string;
}

/**
 * Repeats a page's run with different choices. The command line uses a server for this, and the site uses a worker.
 */
export interface Rerunner {
  /** Repeats the run with these overrides in place of {@link given}. */
  run(overrides: Overrides): Promise<WhatIfAnswer>;
  /** The overrides of the page's first run that the user may undo. */
  readonly given?: Overrides | undefined;
  /** Keeps the user's changes across a reload. */
  readonly memory?: { read(): Overrides | undefined; write(overrides: Overrides): void };
  /** Absent if the page can't write files. */
  readonly save?: (overrides: Overrides) => Promise<SavedAnswer>;
}
