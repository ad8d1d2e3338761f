import { msg } from '@lockstep/sentences';
import type { VNode } from 'preact';
import { translate, formatPoints } from './language.ts';

const BARS = 10;

/** A student's earned and possible points. */
export interface EarnedPoints {
  readonly points: number;
  readonly possible: number;
}

/** A histogram of the class's points in steps of 10 %, with mean and median. */
export function Distribution({ earned }: { readonly earned: readonly EarnedPoints[] }): VNode | null {
  if (earned.length === 0) return null;
  const points = earned.map((one) => one.points).sort((a, b) => a - b);
  const mean = points.reduce((sum, one) => sum + one, 0) / points.length;
  const at = (place: number): number => points[Math.floor(place)] ?? 0;
  const median = (at((points.length - 1) / 2) + at(points.length / 2)) / 2;
  const counts = Array.from({ length: BARS }, () => 0);
  for (const one of earned) {
    const share = one.possible === 0 ? 0 : one.points / one.possible;
    const bar = Math.min(BARS - 1, Math.max(0, Math.floor(share * BARS)));
    counts[bar] = (counts[bar] ?? 0) + 1;
  }
  const most = Math.max(...counts);
  const possible = Math.max(...earned.map((one) => one.possible));
  return (
    <figure class="distribution">
      <figcaption>
        {translate('Mean')} <strong>{formatPoints(mean)}</strong>, {translate('median')}{' '}
        <strong>{formatPoints(median)}</strong>{' '}
        {translate(msg`of ${formatPoints(possible)} points; ${earned.length} whose tests ran`)}
      </figcaption>
      <ol>
        {counts.map((count, i) => (
          <li>
            <span>{count}</span>
            <i style={`height:${((count / most) * 5).toFixed(2)}rem`} />
            <small>{(i * 100) / BARS} %</small>
          </li>
        ))}
      </ol>
    </figure>
  );
}
