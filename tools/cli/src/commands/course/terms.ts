/* Only this file copies from `grading.yaml` into a course, so it decides what students can learn from that file. */
import {
  GradingError,
  forAssignment,
  NO_CONFIG,
  noteOnMoved,
  type Grading,
  type LabPlan,
  type ReadConfig,
  type Results,
} from '@lockstep/grader';
import { describeAwarded, affectsScore } from '@lockstep/grader/score/remedies';
import { ANY_EDITION } from '@lockstep/grader/run/class-edition';
import { lockstepVersion, type Catalogue, type Choice } from '@lockstep/grader/terms';
import { otherLanguage, testsOf, toJson } from '@lockstep/runs';
import { suiteKey, type CourseTerms, type LabInfo, type PartInfo } from '@lockstep/test-harness/runner';
import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { planWithoutClass } from '../../grading/assignments.ts';
import { publicationOf, type Publication, type RecordedCourseTerms } from '../../grading/course-terms.ts';
import { cataloguesIn, chooseCatalogues, gradedResults } from '../../grading/published.ts';
import { UsageError } from '../../terminal/exit.ts';
import { isInside, shortPath } from '../../terminal/shell.ts';
import { formatPoints } from '../../terminal/table.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { stockCatalogue, type PreviousCourse } from './previous.ts';
import { addAssignment, storedSentences, gradedIn } from './whole-lab.ts';
import { layerRules } from './handouts.ts';

/**
 * Works out the terms of the labs that a configuration covers, as the grader would. Throws `GradingError`.
 *
 * @param published what students have had so far.
 */
export async function termsOf(
  read: ReadConfig,
  labs: readonly LabInfo[],
  published: readonly Publication[] = [],
  isNewCourse = false,
): Promise<Map<string, RecordedCourseTerms>> {
  const released = read.assignments?.filter(({ isReleased }) => isReleased);
  const language = await otherLanguage();
  const all = new Map<string, RecordedCourseTerms>();
  for (const settings of released?.map((one) => forAssignment(read, one)) ?? [read]) {
    const results = gradedResults(settings.assignment);
    const choices = chooseCatalogues(labs, { read: settings, published, results }, 'publishing');
    const grading = await planWithoutClass(settings, labs, cataloguesIn(choices));
    const { lab = '', name } = settings.assignment ?? {};
    const isFirstTime = isNewCourse || publicationOf(published, lab, name) === undefined;
    if (isFirstTime && results !== undefined) refuseOtherTerm(settings, results, grading, choices);
    for (const plan of grading.plans) {
      const extra = language.extraPartOf?.(plan.lab, grading.goEdition)?.part;
      const isGraded = extra !== undefined && plan.choose?.([extra]).length === 1;
      const others = isGraded ? [[extra]] : language.suitesOf?.(plan.lab, grading.goEdition);
      const terms = termsOfLab(plan, grading, others ?? []);
      all.set(plan.lab.id, released ? addAssignment(all.get(plan.lab.id), terms) : terms);
    }
  }
  return all;
}

/** Returns today's catalogue of each lab. */
export async function stockCatalogues(labs: readonly LabInfo[]): Promise<Map<string, Catalogue>> {
  const { plans } = await planWithoutClass(NO_CONFIG, labs);
  return new Map(plans.map(({ lab, catalogue }) => [lab.id, catalogue]));
}

/** True if a recorded catalogue has the same tests, points and rules as today's. */
export function isCurrent(catalogue: Catalogue, today: Catalogue | undefined): boolean {
  return isDeepStrictEqual({ ...catalogue, version: lockstepVersion() }, today);
}

/**
 * Stops an update that would change the tests or points of a lab without terms. We can't just keep them, because only
 * settings make the grader do the same.
 */
export function refuseNewCatalogues(
  previous: PreviousCourse,
  terms: ReadonlyMap<string, CourseTerms>,
  today: ReadonlyMap<string, Catalogue>,
): void {
  // In a course with assignments, no other lab earns points.
  if (terms.values().some(({ assignments }) => assignments !== undefined)) return;
  const changed = previous.labs.filter(({ id }) => {
    const before = stockCatalogue(previous, id);
    return !terms.has(id) && before !== undefined && !isCurrent(before, today.get(id));
  });
  if (changed.length > 0)
    throw new UsageError(
      msg`This update would change the tests or points of these labs, which have no settings:
          ${changed.map(({ id }) => id).join(', ')}. To keep what students have, list the labs in grading.yaml,
          and update with --config. To give them this version's, add --confirm-changes.`,
    );
}

/** Stops an update that would keep terms whose tests are gone, because students could never earn those points. */
export function refuseMissingTests(terms: CourseTerms, lab: string, today: Catalogue | undefined): void {
  const suites = [today?.tests ?? {}, ...(today?.goSuites ?? [])];
  const exists = (id: string): boolean => suites.some((suite) => id in suite);
  const missing = (terms.assignments ?? [terms]).flatMap((one) =>
    gradedIn(one).filter((id) => !exists(id) && one.scoring.missing?.includes(id) !== true),
  );
  if (missing.length > 0)
    throw new GradingError(
      msg`The course grades ${lab} on tests that no longer exist: ${[...new Set(missing)].join(', ')}. List
          them under "drop" or "award" in the settings, and update the course with --config.`,
    );
}

/** Results with another due date may be last term's, so they mustn't give a new assignment their tests. */
function refuseOtherTerm(
  { assignment }: ReadConfig,
  results: Results,
  { terms }: Grading,
  choices: ReadonlyMap<string, Choice>,
): void {
  const lab = results.labs.find(({ id }) => id === assignment?.lab);
  if (assignment === undefined || lab === undefined || choices.get(lab.id)?.reason !== 'graded') return;
  const { due, catalogue } = lab.terms;
  if (catalogue.version === lockstepVersion() || due === undefined || due === terms[lab.id]?.due) return;
  throw new GradingError(
    msg`${shortPath(assignment.results)} has results with another due date: ${String(due)}. If they are from an
        earlier term, copy the settings to a new folder. Otherwise, add "testsFrom: ${catalogue.version}" to
        ${assignment.name}.`,
  );
}

/** Returns the text of a lab's file in the students' edition. Students aren't told about a grace period or a search. */
export function courseFileOf(terms: RecordedCourseTerms): string {
  const forStudents = ({ record, assignments, ...rest }: RecordedCourseTerms): RecordedCourseTerms => ({
    ...rest,
    ...(record && { record: { ...record, graceMinutes: undefined, searchRuns: undefined } }),
    ...(assignments && { assignments: assignments.map(forStudents) }),
  });
  return toJson(forStudents(terms));
}

function termsOfLab(
  plan: LabPlan,
  grading: Grading,
  others: readonly (readonly PartInfo[])[],
): RecordedCourseTerms {
  const isPrivate = (id: string): boolean => plan.hidden.has(id) || id === plan.search?.test.id;
  const pointsIn = (parts: readonly PartInfo[]): CourseTerms['points'] =>
    Object.fromEntries(
      parts.flatMap(({ tests }) => tests).flatMap(({ id, points }) => (isPrivate(id) ? [] : [[id, points]])),
    );
  const tests = testsOf(plan.lab);
  const hiddenPoints = tests.reduce((sum, { id, points }) => sum + (isPrivate(id) ? points : 0), 0);
  const hiddenByPart = plan.lab.parts.flatMap(({ id, tests: own }) => {
    const hidden = own.filter((test) => isPrivate(test.id));
    return hidden.length === 0 ? [] : [[id, hidden.reduce((sum, { points }) => sum + points, 0)] as const];
  });
  const awarded = [...new Set([...tests, ...(plan.otherTests ?? [])].map(({ id }) => id))].filter(
    (id) => !isPrivate(id) && !affectsScore(plan, id),
  );
  const { assignment } = grading;
  const { missing = [] } = plan;
  const { lostRuns, lostTests } = grading.limits;
  const record = grading.terms[plan.lab.id];
  const due = record?.due ?? undefined;
  const manual = Object.entries(record?.manual ?? {});
  const manualPoints = manual.reduce((sum, [, points]) => sum + points, 0);
  const total = tests.reduce((sum, { points }) => sum + points, manualPoints);
  const onTop = manual.map(
    ([name, points]) =>
      msg`Up to ${formatPoints(points)} points for ${name} come on top of the tests. Your teacher gives them.`,
  );
  const hasCeiling = (plan.safetyCeiling ?? plan.raceCeiling) !== undefined;
  return {
    ...(record && { record }),
    deductions: plan.catalogue.deductions,
    points: pointsIn(plan.lab.parts),
    otherSuites: Object.fromEntries(
      others.map((parts) => [suiteKey(parts), pointsIn(plan.choose?.(parts) ?? parts)]),
    ),
    hiddenPoints,
    ...(manualPoints > 0 && { manualPoints }),
    ...(due === undefined ? {} : { due }),
    ...(assignment !== undefined && { assignment }),
    ...(plan.lab.standIns && { standIns: plan.lab.standIns }),
    ...storedSentences(
      [...summaryOf(assignment, total, hiddenPoints, due), ...onTop],
      [
        ...commitRules(grading),
        ...lateRules(plan, grading),
        ...scoringRules(plan, grading),
        ...onTop,
        ...(hasCeiling && manualPoints > 0 ? ["A ceiling applies only to the tests' points."] : []),
        ...describeAwarded(awarded),
        ...noteOnMoved(plan),
      ],
    ),
    scoring: {
      layers: plan.layers,
      credit: grading.credit,
      seeds: grading.seeds,
      safetyCeiling: plan.safetyCeiling,
      raceCeiling: plan.raceCeiling,
      goEdition: grading.goEdition === ANY_EDITION ? undefined : grading.goEdition,
      lostRuns: lostTests === Infinity ? lostRuns : undefined,
      ...(awarded.length > 0 && { awarded }),
      ...(missing.length > 0 && { missing }),
      hiddenByPart: Object.fromEntries(hiddenByPart),
    },
  };
}

function summaryOf(assignment: string | undefined, total: number, hidden: number, due?: string): Text[] {
  const [all, some] = [formatPoints(total), formatPoints(hidden)];
  if (assignment !== undefined)
    return [
      msg`Assignment ${assignment} is worth ${all} points, and is due on ${String(due)}.`,
      ...(hidden === 0 ? [] : [msg`That includes ${some} for hidden tests.`]),
    ];
  return [
    ...(hidden === 0 ? [] : [msg`The lab is worth ${all} points, including ${some} for hidden tests.`]),
    ...(due === undefined ? [] : [msg`The lab is due on ${due}.`]),
  ];
}

function commitRules({ commit }: Grading): Text[] {
  if (commit === undefined) return [];
  return commit === 'before-deadline'
    ? ["The grader takes your last commit before the deadline. Later commits don't count."]
    : [msg`The grader takes the commit with the tag ${commit.tag}, so push that tag too.`];
}

function lateRules(plan: LabPlan, grading: Grading): Text[] {
  const late = plan.late ?? grading.late;
  if (late === undefined || grading.commit === 'before-deadline') return [];
  const { freeDays, penaltyPerDay, penaltyPerHour, maxPenalty, lastDay } = late;
  const { termDays } = grading;
  const term =
    termDays && pluralize(termDays.days, termDays.unit === 'hour' ? 'free late hour' : 'free late day');
  const free = pluralize(freeDays, 'free late day');
  return [
    penaltyPerHour === undefined
      ? msg`Each late day costs ${penaltyPerDay} % of your points.`
      : msg`Each late hour costs ${penaltyPerHour} % of your points.`,
    ...(maxPenalty === undefined ? [] : [msg`The late penalty is at most ${maxPenalty} %.`]),
    ...(freeDays === 0
      ? []
      : [grading.assignment ? msg`An assignment has ${free}.` : msg`This lab has ${free}.`]),
    ...(term === undefined ? [] : [msg`You have ${term} for all labs of the term together.`]),
    ...(lastDay === undefined
      ? []
      : [msg`Work that is more than ${pluralize(lastDay, 'day')} late earns nothing.`]),
  ];
}

function scoringRules(
  { lab, catalogue, layers, safetyCeiling, raceCeiling }: LabPlan,
  { credit }: Grading,
): Text[] {
  return [
    ...(credit === 'all-seeds' ? [] : ['The grader gives partial credit if only some seeds of a test pass.']),
    ...(catalogue.deductions
      ? ['A safety violation costs its part at least one point, even in a test without points.']
      : []),
    ...(safetyCeiling === undefined
      ? []
      : [msg`Code that violates a safety property earns at most ${safetyCeiling} % of the points.`]),
    ...(raceCeiling === undefined
      ? []
      : [msg`Code in Go that has a data race earns at most ${raceCeiling} % of the points.`]),
    ...layerRules(lab, layers),
  ];
}

/** Refuses private files inside the course's folder, because the next commit would publish them. */
export function refusePrivateFiles(file: string, read: ReadConfig, target: string): void {
  const { folder, assignments } = read;
  const named =
    assignments?.flatMap((one) => [one.results, ...privatePaths(one.config)]) ?? privatePaths(read.config);
  const real = (path: string): string => (existsSync(path) ? realpathSync(path) : path);
  const inside = [resolve(file), ...[...new Set(named)].map((path) => resolve(folder, path))].filter((path) =>
    isInside(real(target), real(path)),
  );
  if (inside.length > 0)
    throw new UsageError(
      msg`Students would get these private files: ${inside.map(shortPath).join(', ')}. Move them out of the
          course's folder. If you have committed them, remove them from the repository's history too.`,
    );
}

function privatePaths(config: ReadConfig['config']): string[] {
  const { secret, roster, overrides, labs = {} } = config;
  return [
    typeof secret === 'object' && 'file' in secret ? secret.file : undefined,
    roster?.file,
    roster?.groups,
    overrides,
    (config.termLateDays ?? config.termLateHours)?.results,
    config.similarity?.with,
    ...Object.values(labs).map((lab) => lab?.suites),
  ].flatMap((paths) => paths ?? []);
}
