import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import type { Seen } from '../src/seen.ts';
import { broken } from '../src/words.ts';

/** An advisory judge of how many values reduce gets for each key. */
export class ReduceInput implements Judge<Seen> {
  readonly property = 'reduce input';
  readonly advisory = true;
  /** True if reduce got too few values in this job. */
  hasLostValues = false;
  #expected: ReadonlyMap<string, number> = new Map();

  /** Sets how many values map emits for each key of the next job. Pass an empty map if a combiner may merge them. */
  expect(counts: ReadonlyMap<string, number>): void {
    this.#expected = counts;
    this.hasLostValues = false;
  }

  observe(seen: Seen, { node = '' }: Pick<Moment, 'node'>): Violation | undefined {
    if (seen.kind !== 'reduce-input') return undefined;
    const { key, count } = seen;
    const expected = this.#expected.get(key) ?? count;
    if (count === expected) return undefined;
    this.hasLostValues ||= count < expected;
    return broken('reduce input/other', { node, key: key.slice(0, 60), count, expected }, { node });
  }
}
