import { msg } from '@lockstep/sentences';
import { graderSeed, partOfTest, secretSeed, sum, testsOf } from '@lockstep/runs';
import type { LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import { latePolicy, type LatePolicy } from '../time/late.ts';
import {
  describeMissing,
  isMissing,
  labAsRecorded,
  missingScenarios,
  newerTests,
  suiteAsRecorded,
} from './catalogue.ts';
import { installedCatalogue } from './choose-catalogue.ts';
import { manualItemsOf, type ManualItem } from './manual-items.ts';
import { movedTests, type MovedTest } from './needed-parts.ts';
import { matchesPattern, lastMatchingValue, patternsOf } from '../formats/patterns.ts';
import type { GradingConfig, LabConfig } from '../formats/schema.ts';
import { narrowSearch, planSearch, SEARCH_PART, searchPart, type SearchPlan } from './search-plan.ts';
import type { Catalogue } from '../formats/terms.ts';
import { withoutReweighing } from './weighted-points.ts';
import { GradingError } from '../formats/grading-error.ts';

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
  /** The items that a person grades, on top of the tests in `lab`. */
  readonly manual?: readonly ManualItem[];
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
  /** The tests, points and rules of scoring that the settings were applied to. */
  readonly catalogue: Catalogue;
  /** Tests that are newer than the catalogue. They count only if the teacher lists them. */
  readonly laterTests: readonly string[];
  /** The awarded tests that no longer exist. They are in `lab`, but can't run. */
  readonly missing?: readonly string[];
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
  /** Default: the lab as it is, with the installed version's rules. */
  readonly catalogue?: Catalogue | undefined;
  /** The suites that another language has instead of the lab's. The settings may name their tests too. */
  readonly otherSuites?: readonly (readonly PartInfo[])[];
  /** The part that another language has besides the lab's. It's graded only if the settings name it. */
  readonly extraPart?: PartInfo | undefined;
  /** The default number of seeds per test. */
  readonly seeds: number;
  readonly secret?: string | undefined;
  readonly unfairSeeds?: GradingConfig['unfairSeeds'];
}

/** Plans the grading of a lab. Throws {@link GradingError} if a test or part is unknown, or no longer exists. */
export function planLab(input: PlanInput): LabPlan {
  const { suites, testsBySuite, seeds, secret, catalogue = installedCatalogue() } = input;
  const recorded = withCatalogue(input, catalogue);
  const { lab, whole, config, newer, asRecorded } = recorded;
  const { extra, otherSuites, wantedSearch, dropped, awarded, moved, isListed } = select(
    recorded,
    catalogue,
    input.config,
  );
  const all = testsOf(whole);
  const late = latePolicy(config.late);
  const { safetyCeiling = 100, raceCeiling = 100 } = config;
  const known = new Set(testsOf(lab).map(({ id }) => id));
  const planOther = (others: readonly PartInfo[]): PartInfo[] =>
    planParts(others, ({ id }) => isListed(id), input.config);
  const inTypeScript = planParts(whole.parts, ({ id }) => isListed(id) && !newer.includes(id), config, moved);
  const named = suiteNamedBy(input.config, all, otherSuites);
  const inOther = extra.length > 0 ? [...inTypeScript, ...planOther(extra)] : named && planOther(named);
  const graded = inOther === undefined ? inTypeScript : alignedWith(inTypeScript, inOther);
  if (graded.length === 0) throw new GradingError(msg`${lab.title} has no tests left to grade.`);
  const search = wantedSearch && narrowSearch(wantedSearch, lab, testsIn(graded));
  const unweighted = search === undefined ? graded : [...graded, searchPart(search)];
  const parts = config.weight === undefined ? unweighted : scaled(unweighted, config.weight);
  const weighted = testsIn(parts).find(({ id }) => id === search?.test.id);
  const choose = (others: readonly PartInfo[]): PartInfo[] =>
    // Only an extra part comes without points.
    others !== extra && totalOf(others) > 0
      ? scaled(planOther(asRecorded(others)), totalOf(parts))
      : scaled(planOther(extra), (totalOf(planOther(extra)) * totalOf(parts)) / totalOf(unweighted));
  return refuseMissing({
    lab: { ...whole, parts },
    suites,
    layers: config.layers ?? 'reference',
    ...(late === undefined ? {} : { late }),
    ...(safetyCeiling === 100 ? {} : { safetyCeiling }),
    ...(raceCeiling === 100 ? {} : { raceCeiling }),
    ...(search === undefined ? {} : { search: { ...search, test: weighted ?? search.test } }),
    manual: manualItemsOf(lab.id, config),
    hidden: new Set(all.map(({ id }) => id).filter((id) => !known.has(id))),
    replacesUnfairSeeds: (input.unfairSeeds ?? catalogue.unfairSeeds) === 'replaced',
    dropped,
    awarded,
    catalogue,
    laterTests: newer.filter(isListed),
    missing: testsIn(parts)
      .filter(isMissing)
      .map(({ id }) => id),
    moved,
    choose,
    otherTests: otherSuites
      .map(choose)
      .flatMap(testsIn)
      .filter(({ id }) => !testsIn(parts).some((test) => test.id === id)),
    excludesTypeScript: inTypeScript.length === 0,
    suitesOf: (test) => suites.filter((file) => testsBySuite.get(file)?.has(test) === true),
    seedsOf: (test) =>
      search?.test.id === test ? search.runs : (lastMatchingValue(test, config.seeds) ?? seeds),
    seedAt: (test, index) => (secret === undefined ? graderSeed(index) : secretSeed(secret, test, index)),
  });
}

/** A lab's tests and settings once the catalogue's points have replaced today's. */
interface Recorded extends Pick<PlanInput, 'lab' | 'whole' | 'config' | 'extraPart'> {
  readonly otherSuites: readonly (readonly PartInfo[])[];
  /** The lab's tests that don't count, because the catalogue lacks them. */
  readonly newer: readonly string[];
  /** Applies the catalogue to a suite of the other language. */
  readonly asRecorded: (parts: readonly PartInfo[]) => readonly PartInfo[];
}

function withCatalogue(input: PlanInput, catalogue: Catalogue): Recorded {
  const { config, extraPart, otherSuites = [] } = input;
  // A course's lab already has the tests of its catalogue, with the teacher's points.
  if (input.lab.course !== undefined)
    return { ...input, otherSuites, newer: [], asRecorded: (parts) => parts };
  const patterns = config.tests ?? ['*'];
  const asRecorded = (parts: readonly PartInfo[]): readonly PartInfo[] =>
    suiteAsRecorded(parts, catalogue, patterns);
  const lab = labAsRecorded(input.lab, catalogue);
  return {
    lab,
    ...withoutReweighing({ lab, whole: labAsRecorded(input.whole, catalogue), config }, catalogue),
    otherSuites: otherSuites.map(asRecorded),
    extraPart: extraPart && asRecorded([extraPart])[0],
    newer: newerTests(input.lab, catalogue, patterns),
    asRecorded,
  };
}

/** What the settings choose from a lab, whatever its points. */
interface Selection {
  /** The other language's extra part, if the settings name it. */
  readonly extra: PartInfo[];
  readonly otherSuites: readonly (readonly PartInfo[])[];
  readonly wantedSearch: SearchPlan | undefined;
  readonly dropped: readonly string[];
  readonly awarded: readonly string[];
  readonly moved: readonly MovedTest[];
  readonly isListed: (test: string) => boolean;
}

/** @param written the settings as the teacher wrote them, whose names must all exist. */
function select(recorded: Recorded, catalogue: Catalogue, written: LabConfig): Selection {
  const { lab, whole, config, extraPart } = recorded;
  const extra = namedExtra(extraPart, whole, written);
  const otherSuites = extraPart === undefined ? recorded.otherSuites : [extra];
  const tests = [...testsOf(whole), ...otherSuites.flatMap(testsIn)];
  checkNames({ ...whole, parts: [...whole.parts, ...extra] }, tests, written);

  // `drop` and `award` may also name the search, and those of its scenarios that no longer exist.
  const search = planSearch(lab, config);
  const ofSearch = search === undefined ? [] : [search.test, ...missingScenarios(lab, catalogue)];
  const { dropped, awarded } = remediesOf(lab, [...tests, ...ofSearch], config);
  const wantedSearch = search && dropped.includes(search.test.id) ? undefined : search;

  const patterns = config.tests ?? ['*'];
  const moved = movedTests(lab, patterns);
  const isListed = (id: string): boolean =>
    !dropped.includes(id) &&
    (moved.find((test) => test.id === id)?.isListed ??
      patterns.some((pattern) => matchesPattern(id, pattern)));
  return { extra, otherSuites, wantedSearch, dropped, awarded, moved, isListed };
}

/** Returns the plan. Throws {@link GradingError} if it depends on a test or a scenario that no longer exists. */
function refuseMissing(plan: LabPlan): LabPlan {
  const { lab, catalogue, search, missing = [], awarded = [], dropped = [] } = plan;
  const isSearchAtStake = search !== undefined && !awarded.includes(search.test.id);
  const scenarios = isSearchAtStake ? missingScenarios(lab, catalogue).map(({ id }) => id) : [];
  const open = [...missing, ...scenarios].filter((id) => !awarded.includes(id) && !dropped.includes(id));
  if (open.length > 0) throw new GradingError(describeMissing(lab, open), ['drop', 'award', 'testsFrom']);
  return plan;
}

/** Plans an assignment. A part of hidden tests counts without being listed, and remedies must be for its own tests. */
export function planAssignment(input: PlanInput): LabPlan {
  const { tests = ['*'], drop = [], award = [] } = input.config;
  const isListed = (id: string): boolean => tests.some((pattern) => matchesPattern(id, pattern));
  const hidden = [...input.testsBySuite.values()].flatMap((ids) => [...ids]);
  const apart = hidden.filter((id) => !input.lab.parts.some((part) => part.id === id.split('/')[1]));
  const added = apart.some(isListed) ? [] : apart;
  const plan = planLab({ ...input, config: { ...input.config, tests: [...tests, ...added] } });
  const remedied = [...(plan.dropped ?? []), ...(plan.awarded ?? [])].filter(
    (id) =>
      isListed(id) ||
      added.includes(id) ||
      partOfTest(id) === SEARCH_PART ||
      plan.moved?.some((test) => test.id === id),
  );
  const stray = [...drop, ...award].find((pattern) => !remedied.some((id) => matchesPattern(id, pattern)));
  if (stray !== undefined) throw new GradingError(msg`"${stray}" isn't a test of this assignment.`, [stray]);
  const lab = { ...plan.lab, parts: input.lab.parts };
  return plan.search ? { ...plan, search: narrowSearch(plan.search, lab, testsOf(plan.lab)) } : plan;
}

/** The lab's maximum: its tests, and the items that a person grades. */
export function maximumOf({ lab, manual = [] }: LabPlan): number {
  return sum([...testsOf(lab), ...manual].map(({ points }) => points));
}

/** The valid targets of an override. */
export function overrideTargets(plans: readonly LabPlan[]): string[] {
  const tests = plans.flatMap(({ lab, otherTests = [] }) => [...testsOf(lab), ...otherTests]);
  const ids = [...tests.map(({ id }) => id), ...plans.flatMap(({ dropped = [] }) => dropped)];
  const items = plans.flatMap(({ manual = [] }) => manual).map(({ id }) => id);
  return ['total', ...plans.map(({ lab }) => lab.id), ...items, ...new Set(ids)];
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
  return tests.some(({ id }) => matchesPattern(id, pattern));
}

function planParts(
  parts: readonly PartInfo[],
  isGraded: (test: TestInfo) => boolean,
  config: LabConfig,
  moved: readonly MovedTest[] = [],
): PartInfo[] {
  const pointsOf = (test: TestInfo): number => lastMatchingValue(test.id, config.points) ?? test.points;
  const graded = parts.map((part) => ({ ...part, tests: part.tests.filter(isGraded) }));
  // A moved test shares the later part's total, but stays listed in its own part, as it is locally.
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
    ids.filter((id) => patterns.some((pattern) => matchesPattern(id, pattern)));
  const [dropped, awarded] = [matching(drop), matching(award)];
  const both = dropped.find((id) => awarded.includes(id));
  if (both !== undefined)
    throw new GradingError(msg`${both} is listed under both "drop" and "award". Choose one.`, [
      'drop',
      'award',
    ]);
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
    throw new GradingError(
      msg`${lab.title}: part ${firstSteps.id} isn't graded. Leave it out of the settings.`,
    );
  if (unknown !== undefined)
    throw new GradingError(msg`${lab.title} has no part "${unknown}"; it has ${letters.join(', ')}.`, [
      unknown,
    ]);
  for (const pattern of patternsOf(config)) {
    if (pattern.startsWith('!'))
      throw new GradingError('To leave a test out, list its id under "drop".', ['drop']);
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
        ? msg`Did you mean ${[...new Set(meant)].join(', ')}?`
        : '`lockstep labs LAB --tests` lists the tests.';
    throw new GradingError(msg`${lab.title} has no test "${pattern}". ${advice}`, [pattern]);
  }
}
