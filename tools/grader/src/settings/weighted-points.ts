/* A weighted catalogue has an assignment's final points, so the settings mustn't weigh them again. */
import { msg } from '@lockstep/sentences';
import { lockstepVersion, partOfTest, sum, testsOf } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { GradingError } from '../formats/grading-error.ts';
import { matchesPattern, lastMatchingValue } from '../formats/patterns.ts';
import type { LabConfig } from '../formats/schema.ts';
import type { Catalogue } from '../formats/terms.ts';

/** What a plan takes its points from. */
export interface Weights {
  /** The lab without hidden tests. */
  readonly lab: LabInfo;
  /** The lab with them. */
  readonly whole: LabInfo;
  readonly config: LabConfig;
}

/** A number in the settings, and the recorded points that it led to. */
type Pair = readonly [setting: number, recorded: number];

/** Recorded points are rounded, so their sums and ratios are a little off. */
const TOLERANCE = 0.002;

/**
 * Returns weights that give the recorded points again. The totals stay, so that the other tests still share a dropped
 * test's points. Throws {@link GradingError} if the settings no longer fit the recorded points.
 */
export function withoutReweighing(
  { lab, whole, config }: Weights,
  catalogue: Catalogue,
): Omit<Weights, 'lab'> {
  const { tests = {}, weighted } = catalogue;
  if (weighted === undefined) return { whole, config };
  const { search, parts = {}, points = {} } = config;
  const hidden = hiddenPointsOf({ lab, whole, config });
  const own = sum([...Object.values(hidden), search?.points ?? 0]);
  const factor = own === 0 ? 1 : weighted.hiddenPoints / own;
  const final = {
    ...tests,
    ...Object.fromEntries(Object.entries(hidden).map(([id, one]) => [id, one * factor])),
  };
  const totalOf = (part: string): number =>
    sum(Object.entries(final).map(([id, one]) => (partOfTest(id) === part ? one : 0)));

  // We know only the sum of the hidden points, so the total of a part that has some proves nothing.
  const checked = Object.keys(parts).filter(
    (part) => !Object.keys(hidden).some((id) => partOfTest(id) === part),
  );
  const ofParts = checked.map((part): Pair => [parts[part] ?? 0, totalOf(part)]);
  const total = sum(Object.values(tests)) + weighted.hiddenPoints;
  const fitsWeight = config.weight === undefined || isClose(config.weight, total);
  if (!fitsWeight || !fits(ofParts, config.weight !== undefined) || !fitsPoints(config, tests))
    throw new GradingError(
      msg`${lab.title}: only the final points of ${catalogue.version} are recorded, so "weight", "parts" and
          "points" can't change. Undo the change, or add "testsFrom: ${lockstepVersion()}".`,
      ['weight', 'parts', 'points'],
    );

  const finalParts = Object.entries(parts).map(([part, worth]) => [part, totalOf(part) || worth] as const);
  const isApplied = (pattern: string): boolean =>
    Object.keys(final).some((id) => matchesPattern(id, pattern));
  return {
    whole: {
      ...whole,
      parts: whole.parts.map((part) => ({
        ...part,
        tests: part.tests.map((test) => ({ ...test, points: final[test.id] ?? test.points })),
      })),
    },
    config: {
      ...config,
      points: Object.fromEntries(Object.entries(points).filter(([pattern]) => !isApplied(pattern))),
      // Without a weight, a part's setting is its final total, and isn't rounded.
      parts: config.weight === undefined ? parts : Object.fromEntries(finalParts),
      ...(search && { search: { ...search, points: (search.points ?? 0) * factor } }),
    },
  };
}

/** The points of the hidden tests that the settings grade, before any total scales them. */
function hiddenPointsOf({ lab, whole, config }: Weights): Record<string, number> {
  const { tests = ['*'], drop = [], points } = config;
  const known = new Set(testsOf(lab).map(({ id }) => id));
  const isAmong = (id: string, patterns: readonly string[]): boolean =>
    patterns.some((one) => matchesPattern(id, one));
  const hidden = testsOf(whole).filter(
    ({ id }) => !known.has(id) && isAmong(id, tests) && !isAmong(id, drop),
  );
  return Object.fromEntries(
    hidden.map((test) => [test.id, lastMatchingValue(test.id, points) ?? test.points]),
  );
}

function fitsPoints(
  { points, parts = {}, weight }: LabConfig,
  recorded: Readonly<Record<string, number>>,
): boolean {
  const ids = Object.keys(recorded);
  return [...new Set(ids.map(partOfTest))].every((part) => {
    const pairs = ids.flatMap((id): Pair[] => {
      const setting = partOfTest(id) === part ? lastMatchingValue(id, points) : undefined;
      return setting === undefined ? [] : [[setting, recorded[id] ?? 0]];
    });
    return fits(pairs, weight !== undefined || part in parts);
  });
}

/** @param isScaled true if a total has scaled these points, so that only their ratios must agree. */
function fits(pairs: readonly Pair[], isScaled: boolean): boolean {
  const settings = sum(pairs.map(([setting]) => setting));
  const factor = isScaled && settings > 0 ? sum(pairs.map(([, recorded]) => recorded)) / settings : 1;
  return pairs.every(([setting, recorded]) => isClose(setting * factor, recorded));
}

function isClose(one: number, other: number): boolean {
  return Math.abs(one - other) <= TOLERANCE * Math.max(1, other);
}
