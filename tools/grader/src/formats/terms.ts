/*
 * An assignment's terms: its tests, points, rules of scoring, due date and late rules. The course, the lock file and
 * the results each record them whole, and we compare every field.
 */
import { CREDIT_POLICIES } from '@lockstep/runs';
import * as z from 'zod';

const setting = z.number().nullable();

const points = z.record(z.string(), z.number());

/** The points of tests, by id. */
export type Points = Readonly<z.infer<typeof points>>;

const catalogue = z
  .object({
    version: z.string().describe('The version of Lockstep that had these tests, as `testsFrom` names it.'),
    deductions: z.boolean().describe('True if a safety violation costs its part at least one point.'),
    unfairSeeds: z.enum(['replaced', 'kept']).describe('The default of that setting.'),
    tests: points.exactOptional().describe("The lab's public tests, with their own points."),
    goSuites: z.array(points).exactOptional().describe('The same for each suite that only Go has.'),
    searched: z.array(z.string()).exactOptional().describe('The scenarios of the search.'),
    weighted: z
      .object({ hiddenPoints: z.number() })
      .exactOptional()
      .describe('Present if `tests` has only the graded tests, with their points after the settings.'),
  })
  .describe(
    "The lab's tests and rules before any setting. If a list is absent, the installed version's applies.",
  );

/** A lab's tests, points and rules of scoring before any setting. It names no hidden test. */
export type Catalogue = z.infer<typeof catalogue>;

/** A field has the name of its setting in `grading.yaml`, and is `null` if that setting doesn't apply. */
const termsSchema = z.object({
  catalogue,
  total: z.number(),
  points: points.describe('The public tests that count, with their points.'),
  goPoints: points.describe('The same for tests that only Go has, if the settings name any tests.'),
  hiddenPoints: z.number().describe('The points of the hidden tests and the search.'),
  manual: points.describe('The items that a person grades, with their maximum. `total` includes them.'),
  award: z.array(z.string()),
  credit: z.enum(CREDIT_POLICIES),
  seeds: setting.describe('Ignores `--seeds`.'),
  testSeeds: z.record(z.string(), z.number()).describe('The public tests that have their own `seeds`.'),
  searchRuns: setting.describe('The `runs` of the search.'),
  safetyCeiling: z.number(),
  raceCeiling: z.number(),
  layers: z.enum(['reference', 'own']),
  goEdition: z.string().nullable(),
  lostRuns: setting,
  due: z.string().nullable().describe('The local time and its zone, as students see them.'),
  commit: z.string().nullable().describe('`before-deadline`, or `{ tag: NAME }`.'),
  graceMinutes: setting,
  freeDays: setting,
  penaltyPerDay: setting,
  penaltyPerHour: setting,
  maxPenalty: setting,
  lastDay: setting,
  termLateDays: setting,
  termLateHours: setting,
});

/** The terms of one assignment, or of one lab in settings without assignments. */
export type Terms = z.infer<typeof termsSchema>;

/** The terms that a file records. A field is absent if it isn't known, or if students mustn't see it. */
export const recordedTermsSchema = termsSchema.partial().required({ catalogue: true, points: true });

/** See {@link recordedTermsSchema}. */
export type KnownTerms = z.infer<typeof recordedTermsSchema>;

type Value = string | number | null | readonly string[];
type ByTest = Readonly<Record<string, Value>>;
type Fields = Readonly<Record<string, Value | ByTest | undefined>>;

/** Terms, or some of them, and any other fields to compare. */
export interface ComparableTerms {
  readonly catalogue?: Catalogue | undefined;
  readonly [field: string]: Fields[string] | Catalogue;
}

/** A value that two sets of terms disagree on. It's `undefined` on a side that doesn't count the test. */
export interface TermsDifference {
  readonly field: string;
  /** Set if the field has a value for each test. */
  readonly test?: string;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
}

/** Compares two sets of terms in every field that both of them record. */
export function compareTerms(before: ComparableTerms, after: ComparableTerms): TermsDifference[] {
  return compareFields(fieldsOf(before), fieldsOf(after));
}

/** What a catalogue does to an assignment shows in its `points`, so its version stands for it, under that setting. */
function fieldsOf(terms: ComparableTerms): Fields {
  const { catalogue: own, release: _, ...fields } = terms;
  return { testsFrom: own?.version, ...(fields as Fields) };
}

function compareFields(before: Fields, after: Fields): TermsDifference[] {
  return Object.keys(after).flatMap((field): TermsDifference[] => {
    const [was, is] = [before[field], after[field]];
    if (was === undefined || is === undefined) return [];
    if (isByTest(was) || isByTest(is)) return compareTests(field, was as ByTest, is as ByTest);
    return isSame(was, is) ? [] : [{ field, before: was, after: is }];
  });
}

function compareTests(field: string, before: ByTest, after: ByTest): TermsDifference[] {
  const changed = Object.keys({ ...before, ...after }).filter((test) => !isSame(before[test], after[test]));
  const differences = changed.map((test) => ({ field, test, before: before[test], after: after[test] }));
  // An added or dropped test comes first, because it's why the other tests' points have changed.
  const isOnBothSides = ({ test }: { test: string }): boolean => test in before && test in after;
  return [...differences.filter((one) => !isOnBothSides(one)), ...differences.filter(isOnBothSides)];
}

function isByTest(value: Value | ByTest): value is ByTest {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Points are stored with six decimals. A share that is computed from stored points can differ in the last one. */
const ROUNDING = 1e-5;

function isSame(one: Value | undefined, other: Value | undefined): boolean {
  if (typeof one === 'number' && typeof other === 'number') return Math.abs(one - other) < ROUNDING;
  return JSON.stringify(one) === JSON.stringify(other);
}
