/* Points that a person gives come on top of a lab's tests, after its deductions and its ceiling. */
import { msg } from '@lockstep/sentences';
import { roundPoints, shortPoints, sum } from '@lockstep/runs';
import { nameOfItem, type ManualItem } from '../settings/manual-items.ts';
import type { Override } from '../read/lists/overrides.ts';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { LabResult, ManualResult, SubmissionResult } from '../formats/results.ts';
import { workOf } from './situation.ts';

/** What decides the items of one lab. */
export interface ManualInput {
  readonly items: readonly ManualItem[];
  /** The students' lines, and the targets for which each member of their group has a line instead. */
  readonly share: { readonly overrides: readonly Override[]; readonly setApart: readonly string[] };
  /** An autograder has no class, and its score is out of the points that it can give. */
  readonly handin: { readonly exportName?: string | undefined; readonly isClass: boolean };
  /** The students' row in the last grading. */
  readonly earlier: SubmissionResult | undefined;
}

const TO_RENEW = 'Look at the new upload. Then change the points in the file of overrides, or accept them.';

/** Adds a lab's items to its points and its maximum. */
export function withManualPoints(lab: LabResult, input: ManualInput): LabResult {
  if (input.items.length === 0) return lab;
  const manual = input.items.map((item) => scoreItem(item, lab, input));
  const counted = manual.filter(({ isPending }) => input.handin.isClass || isPending !== true);
  const added = manualPointsOf({ manual });
  const { override } = lab;
  return {
    ...lab,
    points: roundPoints(lab.points + added),
    possible: roundPoints(lab.possible + sum(counted.map(({ possible }) => possible))),
    ...(override && { override: { ...override, earned: roundPoints(override.earned + added) } }),
    manual,
  };
}

function scoreItem({ id, points: possible }: ManualItem, lab: LabResult, input: ManualInput): ManualResult {
  const { overrides, setApart } = input.share;
  const line = overrides.find(({ target }) => target === id);
  const before = input.earlier?.labs.find((one) => one.lab === lab.lab);
  const recorded = before?.manual?.find((one) => one.id === id)?.givenFor;
  if (line === undefined) {
    const targets = [...overrides.map(({ target }) => target), ...setApart];
    const isSet = targets.some((target) => ['total', lab.lab, id].includes(target));
    const isPending = hasWork(lab) && !isSet;
    // The record outlasts its line, because an old copy of the list may bring the line back.
    return {
      id,
      points: 0,
      possible,
      ...(isPending && { isPending }),
      ...(recorded && { givenFor: recorded }),
    };
  }

  const { reason, note } = line;
  const given = { id, points: roundPoints(line.points), possible };
  const override = { earned: 0, reason, ...(note !== undefined && { note }) };
  // We compare shares, because `4 of 5` scales with the maximum.
  const share = roundPoints(line.points / possible);
  if (recorded?.share === share) return { ...given, override, givenFor: recorded };

  // Reading a class's code takes days. So the first points are for the upload that was waiting for them.
  const wasWaiting = recorded === undefined && before !== undefined && hasWork(before);
  const work = wasWaiting ? workIn(before, input.earlier?.exportName) : workIn(lab, input.handin.exportName);
  return { ...given, override, ...((wasWaiting || isKnown(lab)) && { givenFor: { share, work } }) };
}

/** Holds a lab whose items lack points, or have points that were given for another upload. */
export function doubtsOnManualPoints(
  lab: LabResult,
  exportName: string | undefined,
  isClass: boolean,
): Hold[] {
  const outdated = (lab.manual ?? []).flatMap((item) => {
    const { id, override, givenFor } = item;
    if (override === undefined || givenFor === undefined || !isKnown(lab)) return [];
    if (givenFor.work === workIn(lab, exportName)) return [];
    const text = msg`The points for ${nameOfItem(item)} may be for an earlier upload, because the work has changed.`;
    const claims = [claim('points', 'teacher', `${id} ${givenFor.share}`)];
    return { ...hold('outdated-override', text, TO_RENEW), lab: lab.lab, claims };
  });
  return [...(isClass ? doubtsOnPending(lab) : []), ...outdated];
}

/** Returns a doubt for each item that still needs its points. */
export function doubtsOnPending({ lab, manual = [] }: LabResult): Hold[] {
  return manual
    .filter(({ isPending }) => isPending)
    .map(({ id, possible }) => {
      const advice = msg`Add a line such as \`jdoe,${id},${shortPoints(possible)}\` for each student to the CSV file
        that \`overrides\` names in grading.yaml. Its header is \`student,test,points,reason\`.`;
      return {
        ...hold('manual-points', msg`There are no points for ${nameOfItem({ id })} yet.`, advice),
        lab,
      };
    });
}

/** The part of a lab's points that a person gave. */
export function manualPointsOf({ manual = [] }: Pick<LabResult, 'manual'>): number {
  return sum(manual.map(({ points }) => points));
}

/** Lists the items that have their points. */
export function givenItems({ manual = [] }: LabResult): ManualResult[] {
  return manual.filter(({ override }) => override !== undefined);
}

/** Code that doesn't build can still be read. */
function hasWork({ status, hash }: LabResult): boolean {
  return status === 'refused' || hash !== undefined;
}

/** A grading that was interrupted before the build says nothing about the work. */
function isKnown(lab: LabResult): boolean {
  return lab.status !== 'not-graded' || hasWork(lab);
}

function workIn(lab: LabResult, exportName: string | undefined): string {
  return workOf({ ...(exportName !== undefined && { exportName }), labs: [lab] });
}
