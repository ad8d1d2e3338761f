/* The sums in a job's progress (§4.8, §4.9). Events keep them up to date, because `progress()` must be cheap. */
import type { JobProgress } from '@lockstep/api';
import type { Phase } from './phase.ts';
import type { FileRange, Result } from './rpc.ts';

export class Totals {
  readonly #counters = new Map<string, number>();
  readonly #totalBytes: number;
  #doneBytes = 0;
  #skipped = 0;

  constructor(maps: Phase<FileRange>, reduces: Phase<number>) {
    this.#totalBytes = maps.tasks.reduce((sum, task) => sum + sizeOf(task.input), 0);
    maps.on('finish', (split, result, replaced) => {
      this.#doneBytes += sizeOf(split);
      // A task counts once, however often it runs.
      if (replaced) this.#add(replaced, -1);
      this.#add(result, 1);
    });
    maps.on('reopen', (split) => (this.#doneBytes -= sizeOf(split)));
    reduces.on('finish', (_, result) => this.#add(result, 1));
  }

  progress(): Pick<JobProgress, 'inputBytes' | 'counters' | 'skipped'> {
    return {
      inputBytes: { total: this.#totalBytes, done: this.#doneBytes },
      counters: Object.fromEntries(this.#counters),
      skipped: this.#skipped,
    };
  }

  #add({ counters, skipped }: Result, sign: 1 | -1): void {
    for (const [name, value] of counters) {
      this.#counters.set(name, (this.#counters.get(name) ?? 0) + sign * value);
    }
    this.#skipped += sign * skipped;
  }
}

function sizeOf({ start, end }: FileRange): number {
  return end - start;
}
