import { lockstepVersion, otherLanguage, secretCheck, testsOf, type Credit } from '@lockstep/runs';
import { BadGrading } from './formats/bad-grading.ts';
import { ANY_EDITION } from './runs/class-edition.ts';
import type { LabInfo, Limits } from '@lockstep/test-harness/runner';
import { resolve } from 'node:path';
import type { Submission } from './class/submissions.ts';
import { latePolicy } from './time/late.ts';
import type { ResultsHeader } from './formats/merge-rows.ts';
import type { Results } from './formats/results.ts';
import type { Grading } from './config/grading.ts';
import { hardestFirst, namesSeeds } from './config/hardest-first.ts';
import { asNamed, readOverrides } from './config/overrides.ts';
import { patternsOf } from './formats/patterns.ts';
import { noteOnMoved } from './config/needed-parts.ts';
import { overrideTargets, planAssignment, planLab, type LabPlan } from './config/plan.ts';
import { atSetting } from './config/places.ts';
import { readSecret, type ReadConfig } from './config/read.ts';
import { termsOfPlan } from './config/plan-terms.ts';
import { completeCatalogue } from './config/catalogue.ts';
import { chooseCatalogue, gradedCatalogue } from './config/choose-catalogue.ts';
import type { Catalogue } from './formats/terms.ts';
import { suiteFiles } from './config/suite-files.ts';
import { readClassLists } from './config/class-lists.ts';
import { notesOnDeadlines } from './config/deadlines.ts';
import { isSameAssignment } from './points/same-assignment.ts';
import { lineCheck } from './config/other-assignments.ts';
import { readTermDays } from './config/term-days.ts';
import type { Roster } from './config/roster.ts';
import { GRADING_VERSION, type GradingConfig } from './formats/schema.ts';

/** The input of {@link makeGrading}. */
export interface GradingInput {
  /** The labs to grade. */
  readonly labs: readonly LabInfo[];
  readonly read: ReadConfig;
  /** The default number of seeds per test. */
  readonly seeds: number;
  /** Stop running a test as soon as further runs can't change its score. */
  readonly untilDecided?: boolean;
  /** Run the seeds that failed most often in these results first. Requires {@link untilDecided}. */
  readonly hardestFirst?: Results | undefined;
  /** Absolute paths of private suites to add to those in the configuration, by lab. */
  readonly suites?: Readonly<Record<string, readonly string[]>>;
  /** The lower layers of labs that don't set `layers`. Default: the references. */
  readonly below?: 'reference' | 'own';
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The class's earlier results. The class is graded on the same tests as before. */
  readonly before?: ResultsHeader | undefined;
  /** The catalogues that the caller has chosen, by lab. Default: by `testsFrom` and the earlier results. */
  readonly catalogues?: Readonly<Record<string, Catalogue>>;
  /** The folder for this grading's results. */
  readonly out?: string;
  /** If `termLateDays` doesn't list that folder, the submissions show which assignment this is. */
  readonly submissions?: readonly Submission[];
  readonly isDryRun?: boolean;
  /** Loads a lab with additional suite files. */
  readonly withSuites: (lab: LabInfo, suites: readonly string[]) => Promise<LabInfo>;
}

/** The configuration to use when there is no `grading.yaml`. */
export const NO_CONFIG: ReadConfig = { config: { version: GRADING_VERSION }, folder: '.' };

const DEFAULT_SECONDS = 3600;

type Late = NonNullable<GradingConfig['late']>;

/** Reads the files that a configuration names and plans each lab. Throws `BadGrading`. */
export async function makeGrading(input: GradingInput): Promise<Grading> {
  const { labs, read, seeds, suites = {}, below = 'reference', env = {}, before, withSuites } = input;
  const { config, folder, locate, assignment } = read;
  const secret = readSecret(config.secret, folder, env);
  const credit = config.credit ?? 'all-seeds';
  const needsAllSeeds = input.untilDecided === true ? whyAllSeedsRun(config, labs) : undefined;
  const untilDecided = input.untilDecided === true && needsAllSeeds === undefined;
  const earlier = untilDecided ? input.hardestFirst : undefined;
  const { roster, overrides, notes } = readLists(read, labs, before !== undefined);
  const language = await otherLanguage();
  const goEdition = config.goEdition === undefined ? undefined : await readEdition(String(config.goEdition));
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
      config: {
        layers: below,
        safetyCeiling: config.safetyCeiling ?? 100,
        raceCeiling: config.raceCeiling ?? 100,
        ...(locate === undefined && awardsOfCourse(lab)),
        ...own,
        ...(own.late && { late: withZoneOf(config, own.late) }),
      },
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
    plans.push(earlier === undefined ? plan : hardestFirst(plan, earlier));
  }
  const late = atSetting(locate, ['late'], () => latePolicy(config.late));
  return withTermDays(input, {
    assignment: assignment?.name,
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
      ...notes,
      ...notesOnPlans(plans, roster, read),
      ...plans.flatMap((plan) => noteOnEditedPoints(plan, labs)),
      ...(needsAllSeeds === undefined ? [] : [needsAllSeeds]),
      ...(earlier !== undefined && !namesSeeds(earlier)
        ? ['The earlier results name no failing seeds, so the seeds run in their usual order.']
        : []),
    ],
    overrides: asNamed(overrides, roster, overrideTargets(plans)),
    ...(late === undefined ? {} : { late }),
  });
}

/** A lab's own late policy replaces the class's, except for the zone. */
function withZoneOf({ late }: GradingConfig, own: Late): Late {
  return late?.zone === undefined ? own : { zone: late.zone, ...own };
}

function catalogueOf(lab: string, { read, before, catalogues }: GradingInput): Catalogue {
  const evidence = { asked: read.config.labs?.[lab]?.testsFrom, graded: gradedCatalogue(lab, before) };
  return catalogues?.[lab] ?? chooseCatalogue(lab, evidence, 'grading').catalogue;
}

/** Without a file of settings, a students' edition awards the tests that its teacher does. */
function awardsOfCourse(lab: LabInfo): { award: string[] } {
  return { award: testsOf(lab).flatMap(({ id }) => (lab.course?.scoring?.awarded?.includes(id) ? id : [])) };
}

function notesOnPlans(
  plans: readonly LabPlan[],
  roster: Roster,
  { config, assignment }: ReadConfig,
): string[] {
  const keyOf = ({ lab }: LabPlan): string =>
    assignment ? `assignments: ${assignment.name}` : `labs: ${lab.id}`;
  const policies = plans.flatMap((plan) => plan.late ?? latePolicy(config.late) ?? []);
  return [
    ...notesOnDeadlines(roster, policies),
    ...plans.flatMap((plan) => noteOnOwnPolicy(plan, config)),
    ...plans.flatMap((plan) => notesOnNoPoints(plan, config, keyOf(plan))),
    ...plans.flatMap(noteOnMoved),
    ...[noteOnLater, noteOnLeftOut].flatMap((note) => plans.flatMap((plan) => note(plan, keyOf(plan)))),
  ];
}

function withTermDays({ read, out, submissions = [], isDryRun }: GradingInput, grading: Grading): Grading {
  const isOwn = (results: Results): boolean => isSameAssignment(results, grading, submissions);
  const termDays = readTermDays(read, out, { roster: grading.roster, isOwn, isDryRun });
  return { ...grading, termDays, notes: [...grading.notes, ...(termDays?.notes ?? [])] };
}

/** Returns the reason why a test can't stop at its first failing seed, if there is one. */
function whyAllSeedsRun(config: GradingConfig, labs: readonly LabInfo[]): string | undefined {
  const { credit = 'all-seeds', safetyCeiling = 100 } = config;
  if (credit !== 'all-seeds') return `With "credit: ${credit}", every seed counts, so all of them are run.`;
  const hasCeiling = labs.some(({ id }) => (config.labs?.[id]?.safetyCeiling ?? safetyCeiling) < 100);
  return hasCeiling
    ? 'With "safetyCeiling", any seed may reveal a violation, so all of them are run.'
    : undefined;
}

/** A teacher who gives a lab only a date probably expects the rest of the class's policy to apply. */
function noteOnOwnPolicy({ lab, late }: LabPlan, config: GradingConfig): string[] {
  const [own, shared] = [config.labs?.[lab.id]?.late, latePolicy(config.late)];
  if (own === undefined || shared === undefined) return [];
  const rate = shared.penaltyPerHour === undefined ? 'penaltyPerDay' : 'penaltyPerHour';
  const lost = (['graceMinutes', 'freeDays', rate, 'maxPenalty', 'lastDay'] as const).filter(
    (key) => own[key] === undefined && late?.[key] !== shared[key],
  );
  if (lost.length === 0) return [];
  return [
    `${lab.id} has its own late policy, so these settings of the class don't apply to it: ${lost.join(', ')}. ` +
      "To use them, repeat them next to the lab's due date.",
  ];
}

/** A total only scales the tests' own points, so it has no effect on tests that have none. */
function notesOnNoPoints({ lab }: LabPlan, config: GradingConfig, key: string): string[] {
  const { weight, parts = {} } = config.labs?.[lab.id] ?? {};
  if (weight === 0) return [];
  const empty = lab.parts.filter(({ tests }) => tests.every(({ points }) => points === 0));
  const isWholeLab = empty.length === lab.parts.length;
  return empty
    .filter(({ id }) => (parts[id] === undefined ? isWholeLab : parts[id] > 0))
    .map(({ id }) => {
      const setting = `points: { ${lab.id}/${id}/*: 1 }`;
      return (
        `${lab.title}: part ${id} is worth 0 points, because none of its graded tests has any. ` +
        `To count them, write "${setting}" in grading.yaml under ${key}. Use "weight" for the total.`
      );
    });
}

/** Names the newer tests that a plan leaves out. `key` is the place of its settings. */
function noteOnLater({ lab, laterTests }: LabPlan, key: string): string[] {
  if (laterTests.length === 0) return [];
  return [
    `${lab.title} has newer tests that don't count for this class: ${laterTests.join(', ')}. To count them, write ` +
      `"testsFrom: ${lockstepVersion()}" in grading.yaml under ${key}.`,
  ];
}

/** Without an upgrade, only the teacher can have changed a test's points, and may expect that to count. */
function noteOnEditedPoints({ lab, catalogue }: LabPlan, labs: readonly LabInfo[]): string[] {
  const { version, tests = {} } = catalogue;
  if (version !== lockstepVersion() || lab.course !== undefined) return [];
  const today = labs.flatMap((one) => (one.id === lab.id ? testsOf(one) : []));
  const edited = today.flatMap(({ id, points }) => ((tests[id] ?? points) === points ? [] : id));
  if (edited.length === 0) return [];
  return [
    `${lab.title} has changed, but this class keeps the former points of these tests: ${edited.join(', ')}. To use ` +
      `the new ones, add "testsFrom: ${version}" to its settings.`,
  ];
}

/** Warns if the `tests` list excludes a private suite's tests. The teacher probably forgot to update the list. */
function noteOnLeftOut({ lab, hidden, dropped = [] }: LabPlan, key: string): string[] {
  const graded = new Set(testsOf(lab).map(({ id }) => id));
  const left = [...hidden].filter((id) => !graded.has(id) && !dropped.includes(id));
  if (left.length === 0) return [];
  return [
    `${lab.title} has hidden tests that are not graded: ${left.join(', ')}. To grade them, list them in ` +
      `grading.yaml under ${key}: tests.`,
  ];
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

function readLists(
  read: ReadConfig,
  labs: readonly LabInfo[],
  isGraded: boolean,
): Pick<Grading, 'roster' | 'overrides' | 'notes'> {
  const { config, folder, assignment } = read;
  const notes: string[] = [];
  const onNote = (note: string): void => void notes.push(note);
  const ids = labs.map(({ id }) => id);
  const checkLines = lineCheck(read, ids, isGraded, onNote);
  const { roster, notes: ofRoster } = readClassLists(config, folder, assignment?.sharedLists, checkLines);
  notes.push(...ofRoster);
  if (config.overrides === undefined) return { roster, overrides: [], notes };
  const options = { roster, id: config.roster?.columns?.id, ignored: config.ignoreColumns, onNote };
  // With `--lab`, one file serves all assignments of a term.
  const others = Object.keys(config.labs ?? {}).filter((id) => !ids.includes(id));
  const counts = (target: string): boolean => !others.includes(target.toLowerCase().split('/')[0] ?? '');
  // With several labs, any other target already says which lab it's for.
  const isOpen = (target: string): boolean => (labs.length > 1 ? target === 'total' : counts(target));
  const file = resolve(folder, config.overrides);
  const overrides = readOverrides(file, config.encoding, {
    ...options,
    check: (table, targets, used) =>
      checkLines(
        file,
        table,
        targets.flatMap((one, i) => (isOpen(one) ? i : [])),
        used,
      ),
  }).filter(({ target }) => counts(target));
  const totals = overrides.filter(({ target }) => others.length > 0 && target.toLowerCase() === 'total');
  if (totals.length > 0)
    notes.push(
      'An override of the total applies to every assignment that you grade with these settings: ' +
        `${totals.map(({ student }) => student).join(', ')}. For one assignment, override its lab instead.`,
    );
  return { roster, overrides, notes };
}

async function readEdition(given: string): Promise<string> {
  const name = given === ANY_EDITION ? given : (await otherLanguage()).yearNamed(given);
  if (name === undefined)
    throw new BadGrading(`goEdition: Lockstep doesn't know the year ${given}. docs/go.md lists the years.`);
  return name;
}
