import type { PackedRun } from './columns.ts';

/** Choices that a person makes otherwise, by the names that a failure file has for them. */
export type Overrides = Readonly<Record<string, number>>;

/** The request of a served page: the run with these choices, or a failure file of it. */
export interface WhatIfRequest {
  readonly overrides: Overrides;
}

/** The run with other choices. */
export interface WhatIfAnswer {
  readonly run: PackedRun;
}

/** The place of a written failure file, and how it is run again. */
export interface SavedAnswer {
  readonly file: string;
  readonly command: string;
}

/** Repeats a page's run with other choices. A server does this for the command line, and a worker for the site. */
export interface Rerunner {
  run(overrides: Overrides): Promise<WhatIfAnswer>;
  /** Absent if the page can't write files. */
  readonly save?: (overrides: Overrides) => Promise<SavedAnswer>;
}
