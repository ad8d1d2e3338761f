import { msg, type Text } from '@lockstep/sentences';
import { otherLanguage, secretCheck, testsOf, type Credit } from '@lockstep/runs';
import { GradingError } from '../formats/grading-error.ts';
import { ANY_EDITION } from '../run/class-edition.ts';
import type { LabInfo, Limits } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { readRecords } from '../read/download/replacements.ts';
import type { Submission } from '../formats/submission.ts';
import { notesOnUnpacked } from '../read/download/unpack-class.ts';
import { latePolicy } from '../time/late.ts';
import type { ResultsHeader } from '../formats/merge-rows.ts';
import type { Results } from '../formats/results.ts';
import type { Grading } from '../read/grading.ts';
import { hardestFirst, namesSeeds } from '../settings/hardest-first.ts';
import { normalizeOverrideNames } from '../read/lists/overrides.ts';
import { patternsOf } from '../formats/patterns.ts';
import { overrideTargets, planAssignment, planLab, type LabPlan } from '../settings/plan.ts';
import { atSetting } from '../settings/places.ts';
import { readSecret, type ReadConfig } from '../settings/read-settings.ts';
import { termsOfPlan } from '../settings/plan-terms.ts';
import { completeCatalogue } from '../settings/catalogue.ts';
import { chooseCatalogue, gradedCatalogue } from '../settings/choose-catalogue.ts';
import type { Catalogue } from '../formats/terms.ts';
import { suiteFiles } from '../settings/suite-files.ts';
import { commitRuleOf } from '../settings/commit-rule.ts';
import { applicableTests } from '../read/applicable-tests.ts';
import { readClass } from '../read/read-class.ts';
import { doubtsOnPlans, notesOnPlans } from '../read/plan-notes.ts';
import { isSameAssignment } from '../reconcile/same-assignment.ts';
import { readTermDays } from '../read/lists/term-days.ts';
import { GRADING_VERSION, type GradingConfig, type LabConfig } from '../formats/schema.ts';

/** The input of {@link makeGrading}. */
export interface GradingInput {
  /** The labs to grade. */
  readonly labs: readonly LabInfo[];
  readonly read: ReadConfig;
  /** The default number of seeds per test. */
  readonly seeds: number;
  /** Stop running a test as soon as further runs can't change its score. Default: if the settings allow it. */
  readonly untilDecided?: boolean | undefined;
  /** Run the seeds that failed most often in these results first. Requires {@link untilDecided}. */
  readonly hardestFirst?: Results | undefined;
  /** Absolute paths of private suites to add to those in the configuration, by lab. */
  readonly suites?: Readonly<Record<string, readonly string[]>>;
  /** The lower layers of labs that don't set `layers`. Default: the references. */
  readonly below?: 'reference' | 'own';
  /** The course secret. Default: the one that the settings name, if any. */
  readonly secret?: string | undefined;
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The class's earlier results. The class is graded on the same tests as before. */
  readonly before?: (ResultsHeader & Partial<Results>) | undefined;
  /** The catalogues that the caller has chosen, by lab. Default: by `testsFrom` and the earlier results. */
  readonly catalogues?: Readonly<Record<string, Catalogue>>;
  /** The folder for this grading's results. */
  readonly out?: string;
  /** They show the class's languages. If `termLateDays` doesn't list that folder, they also show the assignment. */
  readonly submissions?: readonly Submission[];
  readonly isDryRun?: boolean;
  /** Loads a lab with additional suite files. */
  readonly withSuites: (lab: LabInfo, suites: readonly string[]) => Promise<LabInfo>;
}

/** The configuration to use when there is no `grading.yaml`. */
export const NO_CONFIG: ReadConfig = { config: { version: GRADING_VERSION }, folder: '.' };

const DEFAULT_SECONDS = 3600;

type Late = NonNullable<GradingConfig['late']>;

/** Reads the files that a configuration names and plans each lab. Throws `GradingError`. */
export async function makeGrading(input: GradingInput): Promise<Grading> {
  const { labs, read, seeds, suites = {}, env = {}, withSuites } = input;
  const { config, folder, locate, assignment } = read;
  const secret = input.secret ?? readSecret(config.secret, folder, env);
  const credit = config.credit ?? 'all-seeds';
  const needsAllSeeds = whyAllSeedsRun(config, labs);
  const untilDecided = input.untilDecided !== false && needsAllSeeds === undefined;
  const earlier = untilDecided ? input.hardestFirst : undefined;
  const { roster, overrides, accept, leavers, notes, doubts } = readClass({
    ...input,
    corrections: correctionsIn(input),
  });
  const language = await otherLanguage();
  const goEdition = config.goEdition === undefined ? undefined : await readEdition(String(config.goEdition));
  const work = { submissions: input.submissions ?? [], rows: input.before?.submissions ?? [] };
  const plans: LabPlan[] = [];
  for (const lab of labs) {
    const own = config.labs?.[lab.id] ?? {};
    const files = [...suiteFiles(own.suites ?? [], folder), ...(suites[lab.id] ?? [])];
    const namesTests = patternsOf(own).length + overrides.length > 0;
    const planned = {
      lab,
      whole: files.length === 0 ? lab : await withSuites(lab, files),
      suites: files,
      testsBySuite: await testsBySuite(lab, files, withSuites),
      config: settingsOfLab(lab, input),
      seeds,
      secret,
      unfairSeeds: config.unfairSeeds,
      otherSuites: (namesTests && language.suitesOf?.(lab, goEdition)) || [],
      extraPart: namesTests || own.parts ? language.extraPartOf?.(lab, goEdition)?.part : undefined,
      catalogue: completeCatalogue(catalogueOf(lab.id, input), lab, language),
    };
    const plan = assignment
      ? atSetting(locate, ['assignments', assignment.name], () => planAssignment(planned))
      : atSetting(locate, ['labs', lab.id], () => planLab(planned));
    const laterTests = await applicableTests(plan.laterTests, lab, work);
    plans.push({ ...(earlier === undefined ? plan : hardestFirst(plan, earlier)), laterTests });
  }
  const late = atSetting(locate, ['late'], () => latePolicy(config.late));
  return withTermDays(input, {
    assignment: assignment?.name,
    nowMs: Date.now(),
    plans,
    terms: Object.fromEntries(plans.map((plan) => [plan.lab.id, termsOfPlan(plan, config, goEdition)])),
    credit,
    seeds,
    hasSecret: secret !== undefined,
    ...(secret === undefined ? {} : { secretCheck: secretCheck(secret) }),
    untilDecided,
    ...(goEdition === undefined ? {} : { goEdition }),
    showsHiddenFailures: config.hiddenFailures === 'shown',
    limits: limitsOf(config.limits, credit),
    hasDefaultAllowance: config.limits?.seconds === undefined,
    roster,
    notes: [
      ...notesOnUnpacked(input.submissions ?? []),
      ...notes,
      ...(await notesOnPlans(plans, labs, read, work)),
      ...(needsAllSeeds !== undefined && input.untilDecided === true ? [needsAllSeeds] : []),
      ...noteOnSeedOrder(earlier),
    ],
    doubts: [...doubts, ...doubtsOnPlans(plans, roster, read)],
    overrides: normalizeOverrideNames(overrides, roster, overrideTargets(plans)),
    accept,
    leavers,
    commit: commitRuleOf(config, labs),
    ...(late === undefined ? {} : { late }),
  });
}

function noteOnSeedOrder(earlier: Results | undefined): Text[] {
  if (earlier === undefined || namesSeeds(earlier)) return [];
  return ['The earlier results name no failing seeds, so the seeds run in their usual order.'];
}

function correctionsIn({ out }: GradingInput): { readonly name: string }[] {
  return out === undefined ? [] : readRecords(join(out, 'replacements'));
}

/** Returns a lab's own settings, with the class's as their defaults. */
function settingsOfLab(
  lab: LabInfo,
  { read: { config, locate }, below = 'reference' }: GradingInput,
): LabConfig {
  const own = config.labs?.[lab.id] ?? {};
  return {
    layers: below,
    safetyCeiling: config.safetyCeiling ?? 100,
    raceCeiling: config.raceCeiling ?? 100,
    ...(locate === undefined && settingsOfCourse(lab)),
    ...own,
    ...(own.late && { late: withSharedKeys(config, own.late) }),
  };
}

/** A lab's own late policy replaces the class's, except for the zone and who deducts. */
function withSharedKeys({ late }: GradingConfig, own: Late): Late {
  const { zone, deductedBy } = late ?? {};
  return { ...(zone !== undefined && { zone }), ...(deductedBy && { deductedBy }), ...own };
}

function catalogueOf(lab: string, { read, before, catalogues }: GradingInput): Catalogue {
  const evidence = { asked: read.config.labs?.[lab]?.testsFrom, graded: gradedCatalogue(lab, before) };
  return catalogues?.[lab] ?? chooseCatalogue(lab, evidence, 'grading').catalogue;
}

/** Without a file of settings, a students' edition has its teacher's ceilings and awards. */
function settingsOfCourse(lab: LabInfo): LabConfig {
  const { awarded = [], safetyCeiling, raceCeiling } = lab.course?.scoring ?? {};
  return {
    award: testsOf(lab).flatMap(({ id }) => (awarded.includes(id) ? id : [])),
    ...(safetyCeiling !== undefined && { safetyCeiling }),
    ...(raceCeiling !== undefined && { raceCeiling }),
  };
}

function withTermDays({ read, out, submissions = [], isDryRun }: GradingInput, grading: Grading): Grading {
  const isOwn = (results: Results): boolean => isSameAssignment(results, grading, submissions);
  const roster = [...grading.roster, ...(grading.leavers ?? [])];
  const termDays = readTermDays(read, out, { roster, isOwn, isDryRun });
  const { notes = [], doubts = [] } = termDays ?? {};
  return {
    ...grading,
    termDays,
    notes: [...grading.notes, ...notes],
    doubts: [...grading.doubts, ...doubts],
  };
}

/** Returns the reason why a test can't stop at its first failing seed, if there is one. */
function whyAllSeedsRun(config: GradingConfig, labs: readonly LabInfo[]): Text | undefined {
  const { credit = 'all-seeds' } = config;
  if (credit !== 'all-seeds')
    return msg`With "credit: ${credit}", every seed counts, so all of them are run.`;
  const has = (ceiling: 'safetyCeiling' | 'raceCeiling'): boolean =>
    labs.some(
      ({ id, course }) =>
        (config.labs?.[id]?.[ceiling] ?? course?.scoring[ceiling] ?? config[ceiling] ?? 100) < 100,
    );
  if (has('safetyCeiling'))
    return 'With "safetyCeiling", any seed may reveal a violation, so all of them are run.';
  // The check for races picks its runs from those of the tests.
  return has('raceCeiling')
    ? 'With "raceCeiling", any seed may reveal a race, so all of them are run.'
    : undefined;
}

/** Finds the tests that each private suite file adds, so that editing a file invalidates only its own runs. */
async function testsBySuite(
  lab: LabInfo,
  files: readonly string[],
  withSuites: GradingInput['withSuites'],
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const known = new Set(testsOf(lab).map(({ id }) => id));
  const tests = new Map<string, ReadonlySet<string>>();
  for (const file of files) {
    const added = testsOf(await withSuites(lab, [file])).filter(({ id }) => !known.has(id));
    tests.set(file, new Set(added.map(({ id }) => id)));
  }
  return tests;
}

/**
 * If all seeds must pass, a test stops at the first run that hangs or crashes. When that has happened in three tests,
 * we give up on the submission.
 */
function limitsOf(limits: GradingConfig['limits'] = {}, credit: Credit): Partial<Limits> {
  const isAllOrNothing = credit === 'all-seeds' && limits.lostRuns === undefined;
  return {
    ...(isAllOrNothing
      ? { lostRuns: 1, lostTests: 3 }
      : { lostRuns: limits.lostRuns ?? 3, lostTests: Infinity }),
    ...(limits.lostSeconds === undefined ? {} : { lostMs: limits.lostSeconds * 1000 }),
    wallMs: (limits.seconds ?? DEFAULT_SECONDS) * 1000,
  };
}

async function readEdition(given: string): Promise<string> {
  const name = given === ANY_EDITION ? given : (await otherLanguage()).yearNamed(given);
  if (name === undefined)
    throw new GradingError(
      msg`goEdition: Lockstep doesn't know the year ${given}. docs/go.md lists the years.`,
    );
  return name;
}
