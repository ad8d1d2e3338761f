import type { LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import { latePolicy, type LatePolicy } from '../points/late.ts';
import { graderSeed, secretSeed } from '../runs/seeds.ts';
import { CURRENT_EDITION, RELEASED_EDITIONS } from '../stored-runs/released-editions.ts';
import { reclaimPoints, replacedTestsMatching, restoreTests } from './replaced-tests.ts';
import { testsOf } from '../runs/implementation.ts';
import type { LabConfig } from './schema.ts';
import { planSearch, searchPart, type SearchPlan } from './search-plan.ts';
import { BadGrading } from './bad-grading.ts';

/** The graded part of a lab, and how it is graded. */
export interface LabPlan {
  /** The lab with only the tests that are graded, hidden ones among them, at the points that they are worth. */
  readonly lab: LabInfo;
  /** Suite files beside the lab's own, absolute. */
  readonly suites: readonly string[];
  readonly layers: 'reference' | 'own';
  /** The lab's own due date, in place of that of the class. */
  readonly late?: LatePolicy;
  /** The search for what no test describes, if there is one; its row is in `lab`, after the tests. */
  readonly search?: SearchPlan;
  /** The percentage of the lab's points that code with a safety violation can earn at most. */
  readonly safetyCeiling?: number;
  /** Ids of tests that students do not have. */
  readonly hidden: ReadonlySet<string>;
  /** The release whose tests the class has. */
  readonly edition: number;
  /** Those that came after the class was first graded, and count once the teacher says so. */
  readonly laterTests: readonly string[];
  /** Replaced tests that are graded because something names them, and that took their points back. */
  readonly restoredTests?: readonly string[];
  /** The suite files beside the lab's own that a test is in. */
  suitesOf(test: string): readonly string[];
  /** Seeds of a test, at least. */
  seedsOf(test: string): number;
  /** A test's seed of this index. */
  seedAt(test: string, index: number): string;
}

/** The input of a plan. */
export interface PlanInput {
  /** The lab without private tests. */
  readonly lab: LabInfo;
  /** The same with the private suites; the lab itself when there are none. */
  readonly whole: LabInfo;
  readonly suites: readonly string[];
  /** The tests that each of these files adds. */
  readonly testsBySuite: ReadonlyMap<string, ReadonlySet<string>>;
  readonly config: LabConfig;
  /** The release whose tests the class has. Default: the current one. */
  readonly edition?: number | undefined;
  /** Test ids that other files name: overrides and expected scores. */
  readonly namedTests?: readonly string[];
  /** Seeds of each test, unless the lab's own part says otherwise. */
  readonly seeds: number;
  readonly secret?: string | undefined;
}

/** Plans the grading of a lab. Throws {@link BadGrading} when the configuration names what is not there. */
export function planLab(input: PlanInput): LabPlan {
  const { suites, testsBySuite, config, seeds, secret, edition = CURRENT_EDITION } = input;
  const patterns = config.tests ?? ['*'];
  const knownThen = RELEASED_EDITIONS[edition - 1]?.[input.lab.id]?.tests;
  const isListed = (id: string): boolean => patterns.some((pattern) => fitsPattern(id, pattern));
  const kept = (input.lab.replaced ?? []).filter(
    ({ id }) => patterns.includes(id) || knownThen?.includes(id) === true,
  );
  const restored = namedReplacedTests(input, edition).filter(
    (test) => !kept.includes(test) && isListed(test.id),
  );
  const withOldTests = (one: LabInfo): LabInfo =>
    restoreTests(reclaimPoints(one, restored), [...kept, ...restored]);
  const [lab, whole] = [withOldTests(input.lab), withOldTests(input.whole)];
  const all = testsOf(whole);
  checkNames(whole, [...all, ...(whole.replaced ?? [])], config);
  const late = latePolicy(config.late);
  const { safetyCeiling = 100 } = config;
  const known = new Set(testsOf(lab).map(({ id }) => id));
  const restoredTests = restored.map(({ id }) => id);
  const later = laterTests(known, patterns, knownThen).filter((id) => !restoredTests.includes(id));
  const isGraded = ({ id }: TestInfo): boolean => !later.includes(id) && isListed(id);
  const graded = whole.parts
    .map((part) => planPart(part, isGraded, config))
    .filter(({ tests }) => tests.length > 0);
  if (graded.length === 0) throw new BadGrading(`Of ${lab.title} no test is left to grade.`);
  const search = planSearch(lab, config);
  const unweighted = search === undefined ? graded : [...graded, searchPart(search)];
  const parts = config.weight === undefined ? unweighted : scaled(unweighted, config.weight);
  const weighted = parts.flatMap(({ tests }) => tests).find(({ id }) => id === search?.test.id);
  return {
    lab: { ...whole, parts },
    suites,
    layers: config.layers ?? 'reference',
    ...(late === undefined ? {} : { late }),
    ...(safetyCeiling === 100 ? {} : { safetyCeiling }),
    ...(search === undefined ? {} : { search: { ...search, test: weighted ?? search.test } }),
    hidden: new Set(all.map(({ id }) => id).filter((id) => !known.has(id))),
    edition,
    laterTests: later,
    restoredTests,
    suitesOf: (test) => suites.filter((file) => testsBySuite.get(file)?.has(test) === true),
    seedsOf: (test) => (search?.test.id === test ? search.runs : (lastFitting(test, config.seeds) ?? seeds)),
    seedAt: (test, index) => (secret === undefined ? graderSeed(index) : secretSeed(secret, test, index)),
  };
}

/** Up to this release, a pattern that matched any current test left the replaced tests out. */
const LAST_EDITION_WITH_NARROW_PATTERNS = 3;

/** The replaced tests that the configuration, the overrides or the expected scores name. */
function namedReplacedTests({ lab, config, namedTests = [] }: PlanInput, edition: number): TestInfo[] {
  const matchesCurrent = (pattern: string): boolean =>
    testsOf(lab).some(({ id }) => fitsPattern(id, pattern));
  const byPattern = patternsOf(config)
    .filter((pattern) => edition > LAST_EDITION_WITH_NARROW_PATTERNS || !matchesCurrent(pattern))
    .flatMap((pattern) => replacedTestsMatching(lab, (id) => fitsPattern(id, pattern)));
  const ids = new Set(namedTests.map((id) => id.toLowerCase()));
  return (lab.replaced ?? []).filter((test) => byPattern.includes(test) || ids.has(test.id.toLowerCase()));
}

function patternsOf({ tests = [], points = {}, seeds = {} }: LabConfig): string[] {
  return [...tests, ...Object.keys(points), ...Object.keys(seeds)];
}

/** All that an override may be for. */
export function overrideTargets(plans: readonly LabPlan[]): string[] {
  const tests = plans.flatMap(({ lab }) => lab.parts.flatMap(({ tests: own }) => own.map(({ id }) => id)));
  return ['total', ...plans.map(({ lab }) => lab.id), ...tests];
}

/**
 * Tests that would be graded, but came with a later release than the class was first graded by. A pattern that was
 * written before cannot have meant them: one does that fits none of the older tests.
 */
function laterTests(
  all: ReadonlySet<string>,
  patterns: readonly string[],
  knownThen: readonly string[] = [...all],
): string[] {
  const isNew = (pattern: string): boolean => !knownThen.some((old) => fitsPattern(old, pattern));
  return [...all].filter((id) => {
    const fitting = patterns.filter((pattern) => fitsPattern(id, pattern));
    return !knownThen.includes(id) && fitting.length > 0 && !fitting.some(isNew);
  });
}

function planPart(part: PartInfo, isGraded: (test: TestInfo) => boolean, config: LabConfig): PartInfo {
  const tests = part.tests
    .filter(isGraded)
    .map((test) => ({ ...test, points: lastFitting(test.id, config.points) ?? test.points }));
  const worth = config.parts?.[part.id];
  const planned = { ...part, tests };
  return worth === undefined ? planned : (scaled([planned], worth)[0] ?? planned);
}

/** The same parts, worth so many points together. */
function scaled(parts: readonly PartInfo[], worth: number): PartInfo[] {
  const sum = parts.flatMap(({ tests }) => tests).reduce((total, { points }) => total + points, 0);
  if (sum === 0) return [...parts];
  return parts.map((part) => ({
    ...part,
    tests: part.tests.map((test) => ({ ...test, points: (test.points * worth) / sum })),
  }));
}

/** A misspelt name would be without effect, and without a word. */
function checkNames(lab: LabInfo, tests: readonly TestInfo[], config: LabConfig): void {
  for (const pattern of patternsOf(config)) {
    if (!tests.some(({ id }) => fitsPattern(id, pattern)))
      throw new BadGrading(`${lab.title} has no test "${pattern}"; \`lockstep labs\` lists them.`);
  }
  const letters = lab.parts.map(({ id }) => id);
  const unknown = Object.keys(config.parts ?? {}).find((part) => !letters.includes(part));
  if (unknown !== undefined)
    throw new BadGrading(`${lab.title} has no part "${unknown}"; it has ${letters.join(', ')}.`);
}

/** True if a test's id fits a pattern: an id, with `*` for anything. */
function fitsPattern(id: string, pattern: string): boolean {
  const escaped = pattern.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replace(/\*/g, '.*');
  return new RegExp(`^${escaped}$`).test(id);
}

/** The value of the last pattern that fits. */
export function lastFitting<T>(id: string, values: Readonly<Record<string, T>> = {}): T | undefined {
  return Object.entries(values).findLast(([pattern]) => fitsPattern(id, pattern))?.[1];
}
