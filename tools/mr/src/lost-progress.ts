import type { JobProgress } from '@lockstep/api';

/**
 * Counts how often a job has lost finished map tasks since it last got further than ever before.
 *
 * A worker that is busy with one record can't send heartbeats. It times out, and its finished tasks run again. If
 * those have such records too, the job goes round in circles.
 */
export class LostProgressCounter {
  count = 0;
  #mapsDone = 0;
  readonly #most = { map: 0, reduce: 0 };

  note({ map, reduce }: Pick<JobProgress, 'map' | 'reduce'>): void {
    if (map.done > this.#most.map || reduce.done > this.#most.reduce) this.count = 0;
    else if (map.done < this.#mapsDone) this.count++;
    this.#mapsDone = map.done;
    this.#most.map = Math.max(this.#most.map, map.done);
    this.#most.reduce = Math.max(this.#most.reduce, reduce.done);
  }
}
