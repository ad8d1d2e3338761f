/* Only this file copies from `grading.yaml` into a course, so it decides what students can learn from that file. */
import { makeGrading, type Grading, type LabPlan, type ReadConfig } from '@lockstep/grader';
import { describeAwarded, isAtStake } from '@lockstep/grader/points/remedies';
import { toLocal } from '@lockstep/grader/points/zones';
import { ANY_EDITION } from '@lockstep/grader/runs/class-edition';
import { otherLanguage, testsOf } from '@lockstep/runs';
import { suiteKey, type CourseTerms, type LabInfo, type PartInfo } from '@lockstep/test-harness/runner';
import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { loadSuites } from '../../code/load.ts';
import { UsageError } from '../../terminal/exit.ts';
import { GRADER_SEEDS } from '../../terminal/options.ts';
import { isInside, shortPath } from '../../terminal/shell.ts';
import { count, formatPoints } from '../../terminal/table.ts';

/** Works out the terms of the labs that a configuration covers, as the grader would. Throws `BadGrading`. */
export async function termsOf(read: ReadConfig, labs: readonly LabInfo[]): Promise<Map<string, CourseTerms>> {
  // The class lists and the secret may not exist yet.
  const { secret: _, roster: __, overrides: ___, termLateDays, ...config } = read.config;
  const grading = await makeGrading({
    labs: labs.filter(({ id }) => config.labs === undefined || id in config.labs),
    read: {
      config: { ...config, ...(termLateDays && { termLateDays: { days: termLateDays.days } }) },
      folder: read.folder,
    },
    seeds: config.seeds ?? GRADER_SEEDS,
    withSuites: loadSuites,
  });
  const language = await otherLanguage();
  return new Map(
    grading.plans.map((plan) => {
      const extra = language.extraPartOf?.(plan.lab, grading.goEdition)?.part;
      const isGraded = extra !== undefined && plan.choose?.([extra]).length === 1;
      const others = isGraded ? [[extra]] : language.suitesOf?.(plan.lab, grading.goEdition);
      return [plan.lab.id, termsOfLab(plan, grading, others ?? [])];
    }),
  );
}

function termsOfLab(plan: LabPlan, grading: Grading, others: readonly (readonly PartInfo[])[]): CourseTerms {
  const isPrivate = (id: string): boolean => plan.hidden.has(id) || id === plan.search?.test.id;
  const pointsIn = (parts: readonly PartInfo[]): CourseTerms['points'] =>
    Object.fromEntries(
      parts.flatMap(({ tests }) => tests).flatMap(({ id, points }) => (isPrivate(id) ? [] : [[id, points]])),
    );
  const tests = testsOf(plan.lab);
  const hiddenPoints = tests.reduce((sum, { id, points }) => sum + (isPrivate(id) ? points : 0), 0);
  const total = tests.reduce((sum, { points }) => sum + points, 0);
  const hiddenByPart = plan.lab.parts.flatMap(({ id, tests: own }) => {
    const hidden = own.filter((test) => isPrivate(test.id));
    return hidden.length === 0 ? [] : [[id, hidden.reduce((sum, { points }) => sum + points, 0)] as const];
  });
  const awarded = [...new Set([...tests, ...(plan.otherTests ?? [])].map(({ id }) => id))].filter(
    (id) => !isPrivate(id) && !isAtStake(plan, id),
  );
  const { lostRuns, lostTests } = grading.limits;
  const late = plan.late ?? grading.late;
  const due = late && `${localTime(late.dueMs, late.zone)} (${late.zone.replace(/^(?:Z|(?=[+-]))/i, 'UTC')})`;
  return {
    points: pointsIn(plan.lab.parts),
    otherSuites: Object.fromEntries(
      others.map((parts) => [suiteKey(parts), pointsIn(plan.choose?.(parts) ?? parts)]),
    ),
    hiddenPoints,
    ...(due === undefined ? {} : { due }),
    summary: [
      ...(hiddenPoints === 0
        ? []
        : [
            `The lab is worth ${formatPoints(total)} points, including ${formatPoints(hiddenPoints)} for hidden tests.`,
          ]),
      ...(due === undefined ? [] : [`The lab is due on ${due}.`]),
    ],
    rules: [...lateRules(plan, grading), ...scoringRules(plan, grading), ...describeAwarded(awarded)],
    scoring: {
      layers: plan.layers,
      credit: grading.credit,
      seeds: grading.seeds,
      safetyCeiling: plan.safetyCeiling,
      raceCeiling: plan.raceCeiling,
      goEdition: grading.goEdition === ANY_EDITION ? undefined : grading.goEdition,
      lostRuns: lostTests === Infinity ? lostRuns : undefined,
      ...(awarded.length > 0 && { awarded }),
      hiddenByPart: Object.fromEntries(hiddenByPart),
    },
  };
}

function localTime(ms: number, zone: string): string {
  return new Date(toLocal(ms, zone))
    .toISOString()
    .replace('T', ' ')
    .replace(/(?::00)?\.\d+Z$/, '');
}

function lateRules(plan: LabPlan, grading: Grading): string[] {
  const late = plan.late ?? grading.late;
  if (late === undefined) return [];
  const { freeDays, penaltyPerDay, lastDay } = late;
  return [
    `Each late day costs ${penaltyPerDay} % of your points.`,
    ...(freeDays === 0 ? [] : [`This lab has ${count(freeDays, 'free late day')}.`]),
    ...(grading.termDays === undefined
      ? []
      : [`You have ${count(grading.termDays.days, 'free late day')} for all labs of the term together.`]),
    ...(lastDay === undefined ? [] : [`Work that is more than ${count(lastDay, 'day')} late earns nothing.`]),
  ];
}

function scoringRules({ lab, layers, safetyCeiling, raceCeiling }: LabPlan, { credit }: Grading): string[] {
  return [
    ...(credit === 'all-seeds' ? [] : ['The grader gives partial credit if only some seeds of a test pass.']),
    ...(safetyCeiling === undefined
      ? []
      : [`Code that violates a safety property earns at most ${safetyCeiling} % of the points.`]),
    ...(raceCeiling === undefined
      ? []
      : [`Code in Go that has a data race earns at most ${raceCeiling} % of the points.`]),
    ...lab.layers.map((id) =>
      layers === 'own'
        ? `The grader runs this lab on your own ${id}, so hand in both.`
        : `The grader runs this lab on a correct ${id}, so a bug in yours costs no points here.`,
    ),
  ];
}

/** Refuses private files inside the course's folder, because the next commit would publish them. */
export function refusePrivateFiles(file: string, { config, folder }: ReadConfig, target: string): void {
  const { secret, roster, overrides, labs = {} } = config;
  const named = [
    secret !== undefined && 'file' in secret ? secret.file : undefined,
    roster?.file,
    roster?.groups,
    overrides,
    config.termLateDays?.results,
    config.similarity?.with,
    ...Object.values(labs).map((lab) => lab?.suites),
  ].flatMap((paths) => paths ?? []);
  const real = (path: string): string => (existsSync(path) ? realpathSync(path) : path);
  const inside = [resolve(file), ...named.map((path) => resolve(folder, path))].filter((path) =>
    isInside(real(target), real(path)),
  );
  if (inside.length > 0)
    throw new UsageError(
      `Students would get these private files: ${inside.map(shortPath).join(', ')}. Move them out of the course's ` +
        "folder. If you have committed them, remove them from the repository's history too.",
    );
}
