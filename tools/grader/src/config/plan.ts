import { graderSeed, secretSeed, sum, testsOf } from '@lockstep/runs';
import type { LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import { latePolicy, type LatePolicy } from '../time/late.ts';
import { partsAsReleased } from '../released/dialect-rules.ts';
import { classTests, CURRENT_RELEASE } from '../released/index.ts';
import { movedTests, type MovedTest } from './needed-parts.ts';
import { fitsPattern, patternsOf } from '../formats/patterns.ts';
import type { GradingConfig, LabConfig } from '../formats/schema.ts';
import { isSearch, narrowSearch, planSearch, searchPart, type SearchPlan } from './search-plan.ts';
import { BadGrading } from '../formats/bad-grading.ts';

/** Which tests of a lab are graded, and how. */
export interface LabPlan {
  /** The lab with only the graded tests, including hidden ones, at their configured points. */
  readonly lab: LabInfo;
  /** Absolute paths of additional suite files. */
  readonly suites: readonly string[];
  readonly layers: 'reference' | 'own';
  /** The lab's own due date, which replaces the class's. */
  readonly late?: LatePolicy;
  /** The search, if any. Its row is in `lab`, after the tests. */
  readonly search?: SearchPlan;
  /** The maximum percentage of the lab's points that code with a safety violation can earn. */
  readonly safetyCeiling?: number;
  /** The same for code with a data race. */
  readonly raceCeiling?: number;
  /** True if a seed that our own solution fails is replaced. */
  readonly replacesUnfairSeeds?: boolean;
  /** The tests that the teacher has dropped. They aren't in `lab`. */
  readonly dropped?: readonly string[];
  /** The tests whose points everyone gets. */
  readonly awarded?: readonly string[];
  /** The ids of the tests that students don't have. */
  readonly hidden: ReadonlySet<string>;
  /** The release whose tests the class is graded on. It's called `edition` to match the field in results.json. */
  readonly edition: number;
  /** Tests added after the class was first graded. They count only if the teacher lists them. */
  readonly laterTests: readonly string[];
  /**
   * Replaced tests that are still graded because the teacher's settings mention them. Their points are deducted from
   * the tests that replaced them.
   */
  readonly restoredTests?: readonly string[];
  /** Tests that a pattern matches, but that aren't graded because it also matches a test that they replaced. */
  readonly displacedTests?: readonly string[];
  /** Tests that are added or left out because they need a later part's steps. */
  readonly moved?: readonly MovedTest[];
  /** Applies the settings to the parts that another language has instead of the lab's. The total stays the same. */
  readonly choose?: (parts: readonly PartInfo[]) => PartInfo[];
  /** The graded tests that only another language has. */
  readonly otherTests?: readonly TestInfo[];
  /** The settings choose none of TypeScript's tests, so `lab` has the other language's. */
  readonly excludesTypeScript?: boolean;
  /** The additional suite files that define a test. */
  suitesOf(test: string): readonly string[];
  /** The minimum number of seeds for a test. */
  seedsOf(test: string): number;
  /** A test's seed at this index. */
  seedAt(test: string, index: number): string;
}

/** The input of {@link planLab}. */
export interface PlanInput {
  /** The lab without private tests. */
  readonly lab: LabInfo;
  /** The lab including its private suites. */
  readonly whole: LabInfo;
  readonly suites: readonly string[];
  /** The tests that each suite file adds. */
  readonly testsBySuite: ReadonlyMap<string, ReadonlySet<string>>;
  readonly config: LabConfig;
  /** The release whose tests the class is graded on. Default: the current one. */
  readonly release?: number | undefined;
  /** The test ids that the overrides and the expected scores mention. */
  readonly namedTests?: readonly string[];
  /** The suites that another language has instead of the lab's. The settings may name their tests too. */
  readonly otherSuites?: readonly (readonly PartInfo[])[];
  /** The part that another language has besides the lab's. It's graded only if the settings name it. */
  readonly extraPart?: PartInfo | undefined;
  /** The default number of seeds per test. */
  readonly seeds: number;
  readonly secret?: string | undefined;
  readonly unfairSeeds?: GradingConfig['unfairSeeds'];
}

/** The classes of earlier releases keep their seeds, unless the teacher asks. */
const FIRST_RELEASE_WITH_SEED_CHECK = 9;
/** The classes of earlier releases keep their search. Assignments don't: they promise to run only their parts. */
const FIRST_RELEASE_WITH_NARROW_SEARCH = 11;
/** In earlier releases, every test counts with the part in its id. */
const FIRST_RELEASE_WITH_MOVED_TESTS = 12;

/** Plans the grading of a lab. Throws {@link BadGrading} if the configuration names an unknown test or part. */
export function planLab(input: PlanInput): LabPlan {
  const { suites, testsBySuite, config, seeds, secret, release = CURRENT_RELEASE, extraPart } = input;
  const patterns = config.tests ?? ['*'];
  const own = classTests(input.lab, config, release, input.namedTests ?? []);
  const [lab, whole] = [own.apply(input.lab), own.apply(input.whole)];
  const all = testsOf(whole);
  const ours = [...all, ...(whole.replaced ?? [])];
  const extra = namedExtra(extraPart, whole, config);
  const otherSuites = extraPart === undefined ? (input.otherSuites ?? []) : [extra];
  const anyTests = [...ours, ...otherSuites.flatMap(testsIn)];
  checkNames({ ...whole, parts: [...whole.parts, ...extra] }, anyTests, config);
  const planned = planSearch(lab, config);
  const { dropped, awarded } = remediesOf(lab, [...anyTests, ...(planned ? [planned.test] : [])], config);
  const moved = release < FIRST_RELEASE_WITH_MOVED_TESTS ? [] : movedTests(lab, patterns);
  const isListed = (id: string): boolean =>
    !dropped.includes(id) &&
    (moved.find((test) => test.id === id)?.isListed ?? patterns.some((pattern) => fitsPattern(id, pattern)));
  const late = latePolicy(config.late);
  const { safetyCeiling = 100, raceCeiling = 100 } = config;
  const known = new Set(testsOf(lab).map(({ id }) => id));
  const isGraded = ({ id }: TestInfo): boolean =>
    ![...own.later, ...own.displaced].includes(id) && isListed(id);
  const planOther = (others: readonly PartInfo[]): PartInfo[] =>
    planParts(partsAsReleased(others, release, patterns), ({ id }) => isListed(id), config);
  const inTypeScript = planParts(whole.parts, isGraded, config, moved);
  const named = suiteNamedBy(config, ours, otherSuites);
  const inOther = extra.length > 0 ? [...inTypeScript, ...planOther(extra)] : named && planOther(named);
  const graded = inOther === undefined ? inTypeScript : alignedWith(inTypeScript, inOther);
  if (graded.length === 0) throw new BadGrading(`${lab.title} has no tests left to grade.`);
  const wanted = planned && dropped.includes(planned.test.id) ? undefined : planned;
  const search =
    release < FIRST_RELEASE_WITH_NARROW_SEARCH
      ? wanted
      : wanted && narrowSearch(wanted, lab, testsIn(graded));
  const unweighted = search === undefined ? graded : [...graded, searchPart(search)];
  const parts = config.weight === undefined ? unweighted : scaled(unweighted, config.weight);
  const weighted = testsIn(parts).find(({ id }) => id === search?.test.id);
  const choose = (others: readonly PartInfo[]): PartInfo[] =>
    // Only an extra part comes without points.
    others !== extra && totalOf(others) > 0
      ? scaled(planOther(others), totalOf(parts))
      : scaled(planOther(extra), (totalOf(planOther(extra)) * totalOf(parts)) / totalOf(unweighted));
  return {
    lab: { ...whole, parts },
    suites,
    layers: config.layers ?? 'reference',
    ...(late === undefined ? {} : { late }),
    ...(safetyCeiling === 100 ? {} : { safetyCeiling }),
    ...(raceCeiling === 100 ? {} : { raceCeiling }),
    ...(search === undefined ? {} : { search: { ...search, test: weighted ?? search.test } }),
    hidden: new Set(all.map(({ id }) => id).filter((id) => !known.has(id))),
    replacesUnfairSeeds: replacesUnfairSeeds(input),
    dropped,
    awarded,
    edition: release,
    laterTests: own.later,
    restoredTests: own.restored,
    displacedTests: own.displaced,
    moved,
    choose,
    otherTests: otherSuites
      .map(choose)
      .flatMap(testsIn)
      .filter(({ id }) => !testsIn(parts).some((test) => test.id === id)),
    excludesTypeScript: inTypeScript.length === 0,
    suitesOf: (test) => suites.filter((file) => testsBySuite.get(file)?.has(test) === true),
    seedsOf: (test) => (search?.test.id === test ? search.runs : (lastFitting(test, config.seeds) ?? seeds)),
    seedAt: (test, index) => (secret === undefined ? graderSeed(index) : secretSeed(secret, test, index)),
  };
}

/** Plans an assignment. A part of hidden tests counts without being listed, and remedies must be for its own tests. */
export function planAssignment(input: PlanInput): LabPlan {
  const { tests = ['*'], drop = [], award = [] } = input.config;
  const isListed = (id: string): boolean => tests.some((pattern) => fitsPattern(id, pattern));
  const hidden = [...input.testsBySuite.values()].flatMap((ids) => [...ids]);
  const apart = hidden.filter((id) => !input.lab.parts.some((part) => part.id === id.split('/')[1]));
  const added = apart.some(isListed) ? [] : apart;
  const plan = planLab({ ...input, config: { ...input.config, tests: [...tests, ...added] } });
  const remedied = [...(plan.dropped ?? []), ...(plan.awarded ?? [])].filter(
    (id) => isListed(id) || added.includes(id) || isSearch(id) || plan.moved?.some((test) => test.id === id),
  );
  const stray = [...drop, ...award].find((pattern) => !remedied.some((id) => fitsPattern(id, pattern)));
  if (stray !== undefined) throw new BadGrading(`"${stray}" isn't a test of this assignment.`);
  const lab = { ...plan.lab, parts: input.lab.parts };
  return plan.search ? { ...plan, search: narrowSearch(plan.search, lab, testsOf(plan.lab)) } : plan;
}

function replacesUnfairSeeds({ unfairSeeds, release = CURRENT_RELEASE }: PlanInput): boolean {
  return unfairSeeds ? unfairSeeds === 'replaced' : release >= FIRST_RELEASE_WITH_SEED_CHECK;
}

/** The valid targets of an override. */
export function overrideTargets(plans: readonly LabPlan[]): string[] {
  const tests = plans.flatMap(({ lab, otherTests = [] }) => [...testsOf(lab), ...otherTests]);
  const ids = [...tests.map(({ id }) => id), ...plans.flatMap(({ dropped = [] }) => dropped)];
  return ['total', ...plans.map(({ lab }) => lab.id), ...new Set(ids)];
}

/** Settings that choose or weigh a test of another language were written for its suite, which then sets the total. */
function suiteNamedBy(
  { tests = ['*'], points = {} }: LabConfig,
  ours: readonly TestInfo[],
  otherSuites: readonly (readonly PartInfo[])[],
): readonly PartInfo[] | undefined {
  const foreign = [...tests, ...Object.keys(points)].filter((pattern) => !hasMatch(ours, pattern));
  return otherSuites.find((parts) =>
    [foreign, tests].every((patterns) => patterns.some((pattern) => hasMatch(testsIn(parts), pattern))),
  );
}

/** Returns the extra part with a point for each test, if the settings name it. A pattern such as `kv/*` doesn't. */
function namedExtra(part: PartInfo | undefined, lab: LabInfo, config: LabConfig): PartInfo[] {
  if (part === undefined || lab.parts.some(({ id }) => id === part.id)) return [];
  const isNamed =
    part.id in (config.parts ?? {}) || suiteNamedBy(config, testsOf(lab), [[part]]) !== undefined;
  return isNamed ? [{ ...part, tests: part.tests.map((test) => ({ ...test, points: 1 })) }] : [];
}

/** Gives TypeScript's parts the total of another language's. If it has none, those take their place. */
function alignedWith(parts: readonly PartInfo[], others: PartInfo[]): PartInfo[] {
  return parts.length === 0 ? others : scaled(parts, totalOf(others));
}

function hasMatch(tests: readonly TestInfo[], pattern: string): boolean {
  return tests.some(({ id }) => fitsPattern(id, pattern));
}

function planParts(
  parts: readonly PartInfo[],
  isGraded: (test: TestInfo) => boolean,
  config: LabConfig,
  moved: readonly MovedTest[] = [],
): PartInfo[] {
  const pointsOf = (test: TestInfo): number => lastFitting(test.id, config.points) ?? test.points;
  const graded = parts.map((part) => ({ ...part, tests: part.tests.filter(isGraded) }));
  // A moved test shares the later part's total, but stays listed in its own part, as it is at home.
  const payerOf = (test: TestInfo, own: PartInfo): string =>
    moved.find(({ id }) => id === test.id)?.part ?? own.id;
  const weigh = (test: TestInfo, payer: string): TestInfo => {
    const sharing = graded.flatMap((part) => part.tests.filter((one) => payerOf(one, part) === payer));
    const [worth, total] = [config.parts?.[payer], sum(sharing.map(pointsOf))];
    return {
      ...test,
      points: worth === undefined || total === 0 ? pointsOf(test) : (pointsOf(test) * worth) / total,
    };
  };
  return graded
    .map((part) => ({ ...part, tests: part.tests.map((test) => weigh(test, payerOf(test, part))) }))
    .filter(({ tests }) => tests.length > 0);
}

function testsIn(parts: readonly PartInfo[]): TestInfo[] {
  return parts.flatMap(({ tests }) => tests);
}

function totalOf(parts: readonly PartInfo[]): number {
  return testsIn(parts).reduce((total, { points }) => total + points, 0);
}

/** Scales the parts' points to the given total. */
function scaled(parts: readonly PartInfo[], worth: number): PartInfo[] {
  const total = totalOf(parts);
  if (total === 0) return [...parts];
  return parts.map((part) => ({
    ...part,
    tests: part.tests.map((test) => ({ ...test, points: (test.points * worth) / total })),
  }));
}

/** Lists the tests under `drop` and `award`. */
function remediesOf(
  lab: LabInfo,
  tests: readonly TestInfo[],
  { drop = [], award = [] }: LabConfig,
): { dropped: string[]; awarded: string[] } {
  checkNames(lab, tests, { tests: [...drop, ...award] });
  const ids = [...new Set(tests.map(({ id }) => id))];
  const matching = (patterns: readonly string[]): string[] =>
    ids.filter((id) => patterns.some((pattern) => fitsPattern(id, pattern)));
  const [dropped, awarded] = [matching(drop), matching(award)];
  const both = dropped.find((id) => awarded.includes(id));
  if (both !== undefined)
    throw new BadGrading(`${both} is listed under both "drop" and "award". Choose one.`);
  return { dropped, awarded };
}

/** A misspelled name would otherwise be ignored silently. */
function checkNames(lab: LabInfo, tests: readonly TestInfo[], config: LabConfig): void {
  const letters = lab.parts.map(({ id }) => id);
  const wholeParts = (config.tests ?? []).flatMap((pattern) =>
    hasMatch(tests, pattern) ? [] : (/^[^/]+\/([^/]+)\/\*$/.exec(pattern)?.[1] ?? []),
  );
  const unknown = [...Object.keys(config.parts ?? {}), ...wholeParts].find((part) => !letters.includes(part));
  const { firstSteps } = lab;
  const unmatched = patternsOf(config).filter((pattern) => !hasMatch(tests, pattern));
  if (firstSteps && (unknown === firstSteps.id || unmatched.some((one) => hasMatch(firstSteps.tests, one))))
    throw new BadGrading(`${lab.title}: part ${firstSteps.id} isn't graded. Leave it out of the settings.`);
  if (unknown !== undefined)
    throw new BadGrading(`${lab.title} has no part "${unknown}"; it has ${letters.join(', ')}.`);
  for (const pattern of patternsOf(config)) {
    if (pattern.startsWith('!')) throw new BadGrading('To leave a test out, list its id under "drop".');
    if (hasMatch(tests, pattern)) continue;
    // `--test` takes part of an id, and the report's columns show only its end.
    const meant = [
      `${lab.id}/${pattern}`,
      `${pattern}/*`,
      `${lab.id}/${pattern}/*`,
      ...tests.flatMap(({ id }) => (id.endsWith(`/${pattern}`) ? id : [])),
    ].filter((one) => hasMatch(tests, one));
    const advice =
      meant.length > 0
        ? `Did you mean ${[...new Set(meant)].join(', ')}?`
        : '`lockstep labs LAB` lists the tests.';
    throw new BadGrading(`${lab.title} has no test "${pattern}". ${advice}`);
  }
}

/** The value of the last matching pattern. */
export function lastFitting<T>(id: string, values: Readonly<Record<string, T>> = {}): T | undefined {
  return Object.entries(values).findLast(([pattern]) => fitsPattern(id, pattern))?.[1];
}
