import type { Row } from '@lockstep/test-harness/runner';
import * as z from 'zod';

/** The format version of `lockstep compare --json`. */
export const COMPARISON_VERSION = 'lockstep-compare/1';

/** The format of `lockstep compare --json`. */
export const comparisonSchema = z.strictObject({
  version: z.literal(COMPARISON_VERSION),
  labs: z.array(z.string()).describe('The labs whose references were compared.'),
  seeds: z.int().describe('The number of runs per lab. Seeds start at 1.'),
  figures: z.array(
    z.strictObject({
      name: z.string(),
      values: z
        .array(z.number().nullable())
        .describe('The median for each lab, or `null` if no run measured it.'),
    }),
  ),
});

/** One measurement, with a value for each algorithm. */
export interface Figure {
  readonly name: string;
  /** A value is `undefined` if no run measured it. */
  readonly values: readonly (number | undefined)[];
}

/**
 * Returns the medians of the passing runs' measurements, in the order they were taken.
 *
 * @param columns the runs of each algorithm.
 */
export function figuresOf(columns: readonly (readonly Pick<Row, 'bounds' | 'verdict'>[])[]): Figure[] {
  const passed = columns.map((rows) => rows.filter(({ verdict }) => verdict.status === 'pass'));
  const names = new Set(passed.flat().flatMap(({ bounds }) => bounds.map(({ name }) => name)));
  return [...names].map((name) => ({
    name,
    values: passed.map((rows) =>
      median(
        rows.flatMap(({ bounds }) => bounds.filter((bound) => bound.name === name).map(({ value }) => value)),
      ),
    ),
  }));
}

/** If the count is even, returns the lower of the two middle values, so that the result is a real measurement. */
export function median(values: readonly number[]): number | undefined {
  return values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)];
}
