/* Upgrades `results.json`. All releases wrote `lockstep-results/2`, but old files have no catalogue. */
import { roundPoints, sum } from '@lockstep/runs';
import { upgradeBoundName, upgradeViolation } from '@lockstep/test-harness/trace';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import { fromStoredResults } from '../formats/phrases.ts';
import {
  resultsSchema,
  type LabResult,
  type Results,
  type SubmissionResult,
  type TestResult,
} from '../formats/results.ts';
import { lateTerms, type LatePolicy } from '../time/late.ts';
import { isZone } from '../time/zones.ts';
import { doubtsOnOldRow } from './doubtful-rows.ts';
import { unscoredOverridesIn } from './unscored-overrides.ts';
import { upgradeTerms, type NumberedTerms } from './terms.ts';

type OldLab = Omit<Results['labs'][number], 'terms' | 'edition'> & {
  readonly edition?: number;
  readonly terms?: NumberedTerms;
};

type OldLabResult = LabResult & { readonly rules?: number };

type OldScore = Omit<SubmissionResult, 'labs' | 'members'> & {
  readonly labs: readonly OldLabResult[];
  readonly members?: readonly OldScore[];
};

interface OldResults extends Omit<Results, 'lockstepVersion' | 'labs' | 'submissions'> {
  readonly lockstepVersion?: string;
  readonly labs: readonly OldLab[];
  readonly submissions: readonly OldScore[];
}

/** Oldest first. */
const STEPS: readonly ((results: OldResults) => OldResults)[] = [
  withVersion,
  withZoneNames,
  withOwnDueDates,
  withTerms,
  withoutGoRules,
  withTodaysViolations,
  withCatalogues,
  withDoubtsHeld,
];

/** Parses the contents of a `results.json` of any release. Throws if they aren't valid results. */
export function parseResults(data: unknown): Results {
  const held = withVanishedWork(withAbsences(withTodaysReasons(withHolds(data as OldResults))));
  const results = withUnscoredOverrides(held);
  const isCurrent = results.labs.every(({ terms }) => terms?.catalogue !== undefined);
  const upgraded = isCurrent ? results : STEPS.reduce((older, step) => step(older), results);
  return fromStoredResults(resultsSchema.parse(upgraded));
}

/** 1.0.0 didn't name itself. */
function withVersion(results: OldResults): OldResults {
  return { lockstepVersion: '1.0.0', ...results };
}

/** Up to 1.9.0, a zone could be an abbreviation such as `PST`, which meant what `Intl` made of it. */
function withZoneNames(results: OldResults): OldResults {
  const nameOf = (timeZone: string): string =>
    isZone(timeZone) ? timeZone : new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone;
  const labs = results.labs.map((lab) =>
    lab.latePolicy === undefined
      ? lab
      : { ...lab, latePolicy: lab.latePolicy.replace(/(?<=zone )[^,]+/, nameOf) },
  );
  return { ...results, labs };
}

/**
 * The first releases recorded neither the late policies nor which lab was late. If the daily penalty varies or isn't a
 * round number, the labs must have had different due dates.
 */
function withOwnDueDates(results: OldResults): OldResults {
  const { labs, submissions } = results;
  const hasLateLabs = submissions.some((row) => row.labs.some(({ late }) => late !== undefined));
  if (hasLateLabs || labs.length < 2 || labs.some(({ latePolicy }) => latePolicy !== undefined))
    return results;
  const percents = submissions.flatMap(({ late }) =>
    late === undefined || late.charged === 0 || late.factor === 0
      ? []
      : [(((1 - late.factor) * 100) / late.charged).toFixed(6)],
  );
  if (percents.every((percent) => percent === percents[0] && percent.endsWith('0000'))) return results;
  return { ...results, labs: labs.map((lab) => ({ ...lab, latePolicy: `unrecorded for ${lab.id}` })) };
}

/** Up to 1.7.0, results didn't record their terms as one value. */
function withTerms(results: OldResults): OldResults {
  return {
    ...results,
    labs: results.labs.map((lab) => ({ ...lab, terms: lab.terms ?? termsIn(results, lab) })),
  };
}

function termsIn({ credit, termLateDays }: OldResults, lab: OldLab): NumberedTerms {
  const hidden = lab.tests.filter((test) => test.hidden === true || test.part === 'search');
  const shown = lab.tests.filter((test) => !hidden.includes(test));
  const policy = policyIn(lab.latePolicy);
  const allowance = termLateDays?.unit === 'hour' ? 'termLateHours' : 'termLateDays';
  return {
    release: lab.edition ?? 1,
    total: lab.possible,
    points: Object.fromEntries(shown.map(({ id, points }) => [id, points])),
    hiddenPoints: roundPoints(sum(hidden.map(({ points }) => points))),
    award: shown.flatMap(({ id, awarded }) => (awarded === true ? id : [])).sort(),
    credit,
    safetyCeiling: lab.safetyCeiling ?? 100,
    raceCeiling: lab.raceCeiling ?? 100,
    ...(policy && lateTerms(policy)),
    ...(termLateDays && { [allowance]: termLateDays.days }),
  };
}

/** Reads a text such as `dueMs 1790000000000, zone UTC, graceMinutes 0`. */
function policyIn(text = ''): LatePolicy | undefined {
  const pairs = text.split(', ').map((pair) => pair.split(' '));
  const policy = Object.fromEntries(
    pairs.map(([key, value]) => [key, key === 'zone' ? value : Number(value)]),
  );
  const { dueMs, zone } = policy as Partial<LatePolicy>;
  return Number.isFinite(dueMs) && zone !== undefined && isZone(zone) ? (policy as LatePolicy) : undefined;
}

/** Up to 1.9.0, a result in Go numbered the rules that graded it. `lockstepVersion` tells the same. */
function withoutGoRules(results: OldResults): OldResults {
  return mapLabResults(results, (old) => {
    const { rules: _, ...lab } = old;
    return lab;
  });
}

/** Up to 1.9.0, some bounds had other names, and a violation didn't always carry its headline. */
function withTodaysViolations(results: OldResults): OldResults {
  const upgrade = (test: TestResult): TestResult => {
    if (test.failure === undefined || test.failure.kind === 'not-reached') return test;
    const { privateRun } = test.failure;
    const explanation = privateRun?.explanation && upgradeViolation(privateRun.explanation);
    const own = privateRun && explanation && { privateRun: { ...privateRun, explanation } };
    return { ...test, failure: { ...upgradeViolation(test.failure), ...own } };
  };
  return mapLabResults(results, (lab) => ({
    ...lab,
    tests: lab.tests.map(upgrade),
    ...(lab.advice && {
      advice: lab.advice.map((one) => ({ ...one, property: upgradeBoundName(one.property) })),
    }),
  }));
}

function mapLabResults(results: OldResults, change: (lab: OldLabResult) => OldLabResult): OldResults {
  const upgrade = (row: OldScore): OldScore => ({
    ...row,
    labs: row.labs.map(change),
    ...(row.members && { members: row.members.map(upgrade) }),
  });
  return { ...results, submissions: results.submissions.map(upgrade) };
}

/** Up to 1.9.0, the terms had no catalogue. */
function withCatalogues(results: OldResults): OldResults {
  const labs = results.labs.map(({ terms, ...lab }) => ({
    edition: 1,
    ...lab,
    ...(terms && { terms: { release: terms.release, ...upgradeTerms(lab.id, terms) } }),
  }));
  return { ...results, labs };
}

/** Up to 1.9.0, only its labs told why a row wasn't graded. */
function withHolds(results: OldResults): OldResults {
  const holdsOf = ({ lab, status, needsReview, reason = '' }: OldLabResult): Hold[] => {
    if (needsReview === true) return [{ ...hold('needs-review', reason), lab }];
    if (status !== 'not-graded') return [];
    return [{ ...hold(reason === 'Interrupted.' ? 'interrupted' : 'internal-error', reason), lab }];
  };
  const upgrade = (row: OldScore): OldScore => ({
    ...row,
    ...(row.status === 'not-graded' && { holds: row.holds ?? row.labs.flatMap(holdsOf) }),
    ...(row.members && { members: row.members.map(upgrade) }),
  });
  return { ...results, submissions: results.submissions.map(upgrade) };
}

/** Up to 2.0.0, only its labs showed that a student had no submission. */
function withAbsences(results: OldResults): OldResults {
  const isEmpty = ({ status, reason, needsReview, hash }: OldLabResult): boolean =>
    reason === 'Nothing was handed in.' ||
    (status === 'not-graded' && needsReview === true && hash === undefined);
  const submissions = results.submissions.map((row): OldScore => {
    const isAbsent =
      row.labs.every(isEmpty) && (row.holds ?? []).every(({ reason }) => reason !== 'no-tests');
    return isAbsent ? { ...row, isAbsent } : row;
  });
  return { ...results, submissions };
}

/** 2.0.0 had three reasons for what is now `missing`. */
function withTodaysReasons(results: OldResults): OldResults {
  const upgradeHold = (old: Hold, { labs }: OldScore): Hold => {
    const reason: string = old.reason;
    // Today's holds have claims, and may be about work that doesn't build.
    const hasNoCode = old.claims === undefined && labs.every(({ hash }) => hash === undefined);
    const isGone = reason === 'outdated-download' && hasNoCode;
    if (reason === 'partial-download') return { ...old, ...hold('missing', old.text), claims: [] };
    if (reason !== 'maybe-handed-in' && !isGone) return old;
    return {
      ...old,
      reason: 'missing',
      claims: [claim('presence', isGone ? 'earlier' : 'list', 'submitted')],
    };
  };
  const upgrade = (row: OldScore): OldScore => ({
    ...row,
    ...(row.holds && { holds: row.holds.map((old) => upgradeHold(old, row)) }),
    ...(row.members && { members: row.members.map(upgrade) }),
  });
  return { ...results, submissions: results.submissions.map(upgrade) };
}

/** In 2.0.0, only a hold showed that an earlier grading had work. Its code and its points weren't kept. */
function withVanishedWork(results: OldResults): OldResults {
  const submissions = results.submissions.map((row): OldScore => {
    const claims = row.holds?.flatMap((one) => one.claims ?? []) ?? [];
    const hadWork = claims.some(({ about, source }) => about === 'presence' && source === 'earlier');
    if (!hadWork || row.settledWork !== undefined) return row;
    return { ...row, settledWork: { points: 0, labs: [], wasHeld: true, wasReplaced: true } };
  });
  return { ...results, submissions };
}

function withUnscoredOverrides(results: OldResults): OldResults {
  const submissions = results.submissions.map((row): OldScore => {
    const unscoredOverrides = row.unscoredOverrides ?? unscoredOverridesIn([row, ...(row.members ?? [])]);
    return unscoredOverrides.length === 0 ? row : { ...row, unscoredOverrides };
  });
  return { ...results, submissions };
}

/** Up to 1.9.0, a doubtful grade counted as settled. Only a group's row has its members' notes. */
function withDoubtsHeld(results: OldResults): OldResults {
  const upgrade = (row: OldScore, notes = row.notes ?? []): OldScore => {
    const doubts = doubtsOnOldRow({ ...row, notes });
    return {
      ...row,
      ...(doubts.length > 0 && { status: 'not-graded', holds: [...(row.holds ?? []), ...doubts] }),
      ...(row.members && { members: row.members.map((member) => upgrade(member, notes)) }),
    };
  };
  return { ...results, submissions: results.submissions.map((row) => upgrade(row)) };
}
