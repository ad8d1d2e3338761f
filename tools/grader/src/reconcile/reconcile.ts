/*
 * Compares the claims about when work was handed in. The penalty is based on one reading: the teacher's time, or else
 * the platform's. Another claim is in conflict with it only if it allows a reading that costs something else.
 */
import type { Range } from '../formats/claims.ts';
import type { TimeClaim } from '../time/timing.ts';

/**
 * Returns the claims that allow another penalty.
 *
 * @param listedMs the time that the penalty is based on.
 * @param costAt never falls with time, so the ends of a range stand for all of it.
 */
export function conflictsWith<T extends TimeClaim>(
  listedMs: number,
  claims: readonly T[],
  costAt: (ms: number) => number,
): T[] {
  const charged = costAt(listedMs);
  return claims.filter(({ ranges, slackMs = 0 }) => {
    const listed = { fromMs: listedMs, toMs: listedMs + slackMs };
    const shared = ranges.flatMap((range) => intersection(range, listed) ?? []);
    const readings = shared.length > 0 ? shared : ranges;
    return readings.some(({ fromMs, toMs }) => costAt(fromMs) !== charged || costAt(toMs) !== charged);
  });
}

function intersection(one: Range, other: Range): Range | undefined {
  const [fromMs, toMs] = [Math.max(one.fromMs, other.fromMs), Math.min(one.toMs, other.toMs)];
  return fromMs <= toMs ? { fromMs, toMs } : undefined;
}
