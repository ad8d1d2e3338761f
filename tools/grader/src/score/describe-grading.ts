import { lockstepVersion, nodeMajor, roundPoints } from '@lockstep/runs';
import { textOfPolicy } from '../time/late.ts';
import type { Grading } from '../read/grading.ts';
import { maximumOf, type LabPlan } from '../settings/plan.ts';
import { RESULTS_VERSION, type Results } from '../formats/results.ts';
import { releaseNumberOf } from '../migrations/terms.ts';

/** The header of the results, which records the grading's settings. */
export function describeGrading(grading: Grading): Omit<Results, 'submissions'> {
  const term = grading.termDays;
  return {
    version: RESULTS_VERSION,
    lockstepVersion: lockstepVersion(),
    nodeMajor: nodeMajor(),
    ...(grading.assignment !== undefined && { assignment: grading.assignment }),
    ...(grading.commit !== undefined && { commit: grading.commit }),
    credit: grading.credit,
    seeds: grading.seeds,
    hasSecretSeeds: grading.hasSecret,
    ...(grading.secretCheck === undefined ? {} : { secretCheck: grading.secretCheck }),
    ...(grading.untilDecided ? { untilDecided: true as const } : {}),
    ...(term && {
      termLateDays: {
        days: term.days,
        extra: [...(term.extra ?? [])],
        earlier: [...(term.earlier ?? [])],
        ...(term.unit && { unit: term.unit }),
      },
    }),
    labs: grading.plans.map((plan) => describeLab(plan, grading)),
  };
}

function describeLab(plan: LabPlan, grading: Grading): Results['labs'][number] {
  const { lab, catalogue, laterTests, dropped = [], safetyCeiling, raceCeiling, late = grading.late } = plan;
  const terms = grading.terms[lab.id];
  if (terms === undefined) throw new Error(`the grading has no terms for ${lab.id}`);
  const release = releaseNumberOf(catalogue.version);
  return {
    id: lab.id,
    title: lab.title,
    contract: lab.contract,
    possible: roundPoints(maximumOf(plan)),
    tests: describeTests(plan, grading.seeds),
    ...(safetyCeiling === undefined ? {} : { safetyCeiling }),
    ...(raceCeiling === undefined ? {} : { raceCeiling }),
    ...(plan.replacesUnfairSeeds === true && { replacesUnfairSeeds: true as const }),
    ...(late && { latePolicy: textOfPolicy(late) }),
    edition: release,
    ...(dropped.length === 0 ? {} : { droppedTests: [...dropped] }),
    ...(laterTests.length === 0 ? {} : { laterTests: [...laterTests] }),
    terms: { ...terms, release },
  };
}

/** Describes the graded tests. It names their number of seeds only if that isn't the usual one. */
export function describeTests(plan: LabPlan, usual: number): Results['labs'][number]['tests'] {
  const { lab, hidden } = plan;
  return lab.parts.flatMap((part) =>
    part.tests.map(({ id, title, about, points }) => {
      const seeds = plan.seedsOf(id);
      return {
        id,
        part: part.id,
        title,
        about,
        points: roundPoints(points),
        ...(seeds === usual ? {} : { seeds }),
        ...(plan.awarded?.includes(id) === true && { awarded: true as const }),
        ...(hidden.has(id) ? { hidden: true as const } : {}),
      };
    }),
  );
}
