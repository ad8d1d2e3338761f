import type { LabInfo, Limits } from '@lockstep/test-harness/runner';
import { resolve } from 'node:path';
import type { Credit } from '../points/credit.ts';
import { testsNamedIn, type Expected } from '../points/expected.ts';
import { testsOf } from '../runs/implementation.ts';
import { secretCheck } from '../runs/seeds.ts';
import { latePolicy, type LatePolicy } from '../points/late.ts';
import type { ResultsHeader } from '../output/merge-rows.ts';
import type { Results } from '../results.ts';
import { hardestFirst, namesSeeds } from './hardest-first.ts';
import { asNamed, readOverrides, type Override } from './overrides.ts';
import { overrideTargets, planLab, type LabPlan } from './plan.ts';
import { readSecret, type ReadConfig } from './read.ts';
import { suiteFiles } from './suite-files.ts';
import { readRoster, withList, type ReadRoster, type Roster } from './roster.ts';
import { GRADING_VERSION, type GradingConfig } from './schema.ts';

/** All that decides how a class is graded. */
export interface Grading {
  readonly plans: readonly LabPlan[];
  readonly credit: Credit;
  /** Seeds of a test, unless its lab says otherwise. */
  readonly seeds: number;
  /** Seeds are derived from a secret, so they cannot be known. */
  readonly hasSecret: boolean;
  /** A fingerprint of the secret. */
  readonly secretCheck?: string;
  /** Of a test whose points are decided, no more seeds are run. */
  readonly untilDecided: boolean;
  readonly showsHiddenFailures: boolean;
  readonly limits: Partial<Limits>;
  readonly roster: Roster;
  /** Notes for the teacher before anything is run, in sentences: what was not taken from lists, and why. */
  readonly notes: readonly string[];
  readonly overrides: readonly Override[];
  readonly late?: LatePolicy;
}

/** The input of {@link makeGrading}. */
export interface GradingInput {
  /** The labs to grade. */
  readonly labs: readonly LabInfo[];
  readonly read: ReadConfig;
  /** Seeds of each test, unless the configuration says otherwise for it. */
  readonly seeds: number;
  /** Makes no more runs of a test once its points are decided. */
  readonly untilDecided?: boolean;
  /** Begins with the seeds that most submissions failed there. Only with {@link untilDecided}. */
  readonly hardestFirst?: Results | undefined;
  /** Private suites beside those of the configuration, by lab, absolute. */
  readonly suites?: Readonly<Record<string, readonly string[]>>;
  /** The layers below a lab of which the configuration does not name them. Default: the references. */
  readonly below?: 'reference' | 'own';
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The results in which the class was graded before: it keeps its tests. */
  readonly before?: ResultsHeader | undefined;
  /** The scores that will be checked. Replaced tests that they name are graded too. */
  readonly expected?: Expected | undefined;
  /** The lab with further suite files beside its own. */
  readonly withSuites: (lab: LabInfo, suites: readonly string[]) => Promise<LabInfo>;
}

/** The configuration of a grading without any. */
export const NO_CONFIG: ReadConfig = { config: { version: GRADING_VERSION }, folder: '.' };

const DEFAULT_SECONDS = 3600;

/** Reads all that a configuration names, and plans each lab. Throws `BadGrading`. */
export async function makeGrading(input: GradingInput): Promise<Grading> {
  const { labs, read, seeds, suites = {}, below = 'reference', env = {}, before, withSuites } = input;
  const { config, folder } = read;
  const secret = readSecret(config.secret, folder, env);
  const credit = config.credit ?? 'all-seeds';
  const needsAllSeeds = input.untilDecided === true ? whyAllSeedsRun(config, labs) : undefined;
  const untilDecided = input.untilDecided === true && needsAllSeeds === undefined;
  const earlier = untilDecided ? input.hardestFirst : undefined;
  const overrides =
    config.overrides === undefined ? [] : readOverrides(resolve(folder, config.overrides), config.encoding);
  const namedTests = [...overrides.map(({ target }) => target), ...testsNamedIn(input.expected)];
  const zone = config.late?.zone === undefined ? {} : { zone: config.late.zone };
  const plans: LabPlan[] = [];
  for (const lab of labs) {
    const own = config.labs?.[lab.id] ?? {};
    const files = [...suiteFiles(own.suites ?? [], folder), ...(suites[lab.id] ?? [])];
    const whole = files.length === 0 ? lab : await withSuites(lab, files);
    const plan = planLab({
      lab,
      whole,
      suites: files,
      testsBySuite: await testsBySuite(lab, files, withSuites),
      config: {
        layers: below,
        safetyCeiling: config.safetyCeiling ?? 100,
        ...own,
        ...(own.late && { late: { ...zone, ...own.late } }),
      },
      seeds,
      secret,
      namedTests,
      edition: editionOf(lab.id, before),
    });
    plans.push(earlier === undefined ? plan : hardestFirst(plan, earlier));
  }
  const late = latePolicy(config.late);
  const { roster, notes } = readClassList(config, folder);
  return {
    plans,
    credit,
    seeds,
    hasSecret: secret !== undefined,
    ...(secret === undefined ? {} : { secretCheck: secretCheck(secret) }),
    untilDecided,
    showsHiddenFailures: config.hiddenFailures === 'shown',
    limits: limitsOf(config.limits, credit),
    roster,
    notes: [
      ...notes,
      ...plans.flatMap(noteOnLater),
      ...plans.flatMap(noteOnRestored),
      ...plans.flatMap(noteOnLeftOut),
      ...(needsAllSeeds === undefined ? [] : [needsAllSeeds]),
      ...(earlier !== undefined && !namesSeeds(earlier)
        ? ['The earlier results name no seed that failed, so the seeds have their usual order.']
        : []),
    ],
    overrides: asNamed(overrides, roster, overrideTargets(plans)),
    ...(late === undefined ? {} : { late }),
  };
}

/** True if a failing seed of the test may be shown: either all could know it, or the teacher says so. */
export function isShown(
  test: string,
  { hidden }: LabPlan,
  { hasSecret, showsHiddenFailures }: Grading,
): boolean {
  return showsHiddenFailures || (!hasSecret && !hidden.has(test));
}

/** Explains why one failing seed doesn't decide a test's effect on the grade, if that is so. */
function whyAllSeedsRun(config: GradingConfig, labs: readonly LabInfo[]): string | undefined {
  const { credit = 'all-seeds', safetyCeiling = 100 } = config;
  if (credit !== 'all-seeds') return `With "credit: ${credit}", every seed counts, so all of them are run.`;
  const hasCeiling = labs.some(({ id }) => (config.labs?.[id]?.safetyCeiling ?? safetyCeiling) < 100);
  return hasCeiling
    ? 'With "safetyCeiling", any seed may reveal a violation, so all of them are run.'
    : undefined;
}

function noteOnLater({ lab, laterTests }: LabPlan): string[] {
  if (laterTests.length === 0) return [];
  return [
    `${lab.title} has tests that came after this class was first graded, and do not count for it: ` +
      `${laterTests.join(', ')}. To count them, name them in grading.yaml, under labs: ${lab.id}: tests.`,
  ];
}

function noteOnRestored({ lab, restoredTests = [] }: LabPlan): string[] {
  if (restoredTests.length === 0) return [];
  return [
    `${lab.title}: the whole class is also graded on these older tests, because your settings name them: ` +
      `${restoredTests.join(', ')}. The general tests that replaced them are worth that much less.`,
  ];
}

/** A suite that is named is there for its tests; a list of tests that was there before may leave them out. */
function noteOnLeftOut({ lab, hidden }: LabPlan): string[] {
  const graded = new Set(testsOf(lab).map(({ id }) => id));
  const left = [...hidden].filter((id) => !graded.has(id));
  if (left.length === 0) return [];
  return [
    `${lab.title} has hidden tests that are not graded: ${left.join(', ')}. ` +
      `To grade them, name them in grading.yaml, under labs: ${lab.id}: tests.`,
  ];
}

/** The release whose tests a lab has that the class was graded in before. */
function editionOf(lab: string, before: ResultsHeader | undefined): number | undefined {
  const then = before?.labs.find(({ id }) => id === lab);
  return then === undefined ? undefined : (then.edition ?? 1);
}

/** Which tests each private suite file adds; one that changes makes only its own runs again. */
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

/** If all seeds have to pass, one loss decides a test; and a submission that loses run after run passes none. */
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

function readClassList({ roster, encoding }: GradingConfig, folder: string): ReadRoster {
  if (roster === undefined) return { roster: [], notes: [] };
  const files = [roster.file].flat();
  const lists = files.map((file, i) =>
    readRoster(resolve(folder, file), i === 0 ? roster.columns : {}, encoding),
  );
  const students = lists.map((list) => list.roster).reduce((all, list) => withList(all, list, true));
  const notes = lists.flatMap((list) => list.notes);
  if (roster.groups === undefined) return { roster: students, notes };
  const groups = readRoster(resolve(folder, roster.groups), {}, encoding);
  return { roster: withList(students, groups.roster, false), notes };
}
