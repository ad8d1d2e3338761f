/* Up to 1.7.0, results didn't record their terms as one value. */
import type { ResultsHeader } from '../formats/merge-rows.ts';
import type { KnownTerms } from '../formats/terms.ts';
import { lateTerms, type LatePolicy } from '../time/late.ts';
import { isZone } from '../time/zones.ts';

/** Returns the terms that a lab was graded by, as far as the results record them. */
export function recordedTerms(results: ResultsHeader, lab: ResultsHeader['labs'][number]): KnownTerms {
  if (lab.terms !== undefined) return lab.terms;
  const hidden = lab.tests.filter((test) => test.hidden === true || test.part === 'search');
  const shown = lab.tests.filter((test) => !hidden.includes(test));
  const policy = policyIn(lab.latePolicy);
  return {
    release: lab.edition ?? 1,
    total: lab.possible,
    points: Object.fromEntries(shown.map(({ id, points }) => [id, points])),
    award: shown.flatMap(({ id, awarded }) => (awarded === true ? id : [])).sort(),
    credit: results.credit,
    safetyCeiling: lab.safetyCeiling ?? 100,
    raceCeiling: lab.raceCeiling ?? 100,
    ...(policy && lateTerms(policy)),
    ...(results.termLateDays?.unit === 'hour'
      ? { termLateHours: results.termLateDays.days }
      : { termLateDays: results.termLateDays?.days }),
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
