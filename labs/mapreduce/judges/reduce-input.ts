import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import { missingMapOutput, whyCountedTwice, whyValuesLost } from '../explain/causes.ts';
import type { JobPosted, Seen } from '../src/seen.ts';
import type { Watch } from '../src/watch.ts';
import { broken, type Property } from '../src/words.ts';
import { MappedRecords } from './mapped-records.ts';

/**
 * Explains a wrong output by pointing to the first reduce call that got too few or too many values. This judge is
 * advisory, because only committed outputs count.
 */
export class ReduceInput implements Judge<Seen> {
  readonly property = 'reduce input' satisfies Property;
  readonly advisory = true;
  /** True if reduce got too few values in this job, although every record was mapped and no map output was gone. */
  hasLostValues = false;
  readonly #mapped = new MappedRecords();
  readonly #watch: Watch;
  #job: JobPosted | undefined;
  #hasSkippedRecord = false;
  #expected: ReadonlyMap<string, number> = new Map();

  constructor(watch: Watch) {
    this.#watch = watch;
  }

  /** Sets how many values map emits for each key of the next job. Pass an empty map if a combiner may merge them. */
  expect(counts: ReadonlyMap<string, number>): void {
    this.#expected = counts;
  }

  observe(seen: Seen, { node = '' }: Pick<Moment, 'node'>): Violation | undefined {
    if (seen.kind === 'job-posted') {
      this.#job = seen;
      this.#mapped.clear();
      this.#hasSkippedRecord = this.hasLostValues = false;
    }
    if (seen.kind === 'mapping') this.#mapped.add(seen);
    if (seen.kind !== 'reduce-input' || this.#hasSkippedRecord) return undefined;
    const { key, count } = seen;
    const expected = this.#expected.get(key) ?? count;
    if (count === expected) return undefined;
    // If map skipped a record, let the output judge report that instead, because it's closer to the cause.
    this.#hasSkippedRecord =
      this.#job !== undefined && this.#mapped.blame(this.#job, { path: '', by: node }) !== undefined;
    if (this.#hasSkippedRecord) return undefined;
    this.hasLostValues ||= count < expected && missingMapOutput(this.#watch) === undefined;
    const where = count < expected ? whyValuesLost(this.#watch, key) : whyCountedTwice(this.#watch);
    return broken('reduce input/count', { node, key: key.slice(0, 60), count, expected, where }, { node });
  }
}
