import type { Application, Job } from '@lockstep/api';
import { runSequentially } from './sequential.ts';
import type { Input } from './sequential.ts';

/** What the script knows about a job. It's used only to explain failures. */
export class JobFacts {
  readonly app: Application;
  readonly job: Job;
  readonly #run: (app: Application) => unknown;
  #origins: Origins | undefined;

  constructor(app: Application, job: Job, inputs: readonly Input[], isBad?: (record: string) => boolean) {
    this.app = app;
    this.job = job;
    this.#run = (traced) => runSequentially(traced, job, inputs, isBad);
  }

  /** Returns the key for which a sequential run writes a line. */
  keyOf(line: string): string | undefined {
    return this.#trace().keys.get(line);
  }

  /** Returns how many values map emits for a key from each input file. */
  sourcesOf(key: string): ReadonlyMap<string, number> {
    return this.#trace().sources.get(key) ?? new Map();
  }

  /** Runs the job once more, so that passing runs don't pay for the bookkeeping. */
  #trace(): Origins {
    if (this.#origins !== undefined) return this.#origins;
    const { app } = this;
    const origins: Origins = { keys: new Map(), sources: new Map() };
    this.#run({
      ...app,
      map: (line, { path, count, emit }) =>
        app.map(line, {
          path,
          count,
          emit(key, value) {
            const files = origins.sources.get(key) ?? new Map<string, number>();
            origins.sources.set(key, files.set(path, (files.get(path) ?? 0) + 1));
            emit(key, value);
          },
        }),
      reduce: (key, values, { count }) =>
        app.reduce(key, values, { count, write: (line) => void origins.keys.set(line, key) }),
    });
    return (this.#origins = origins);
  }
}

interface Origins {
  readonly keys: Map<string, string>;
  readonly sources: Map<string, Map<string, number>>;
}
