import type { WorkItem } from '@lockstep/simulator/trace';

/** Converts between virtual time and positions on the timeline. */
export interface Axis {
  readonly length: number;
  positionOf(atUs: number): number;
  timeAt(position: number): number;
}

/** A linear axis. Most messages are too fast to take up any visible space on it. */
export function trueAxis(endUs: number): Axis {
  return { length: endUs, positionOf: (atUs) => atUs, timeAt: (position) => Math.max(0, position) };
}

/** Idle gaps longer than this are compressed, so that doubling a gap adds only one unit to the axis. */
const UNIT_US = 25;

/** A compressed axis. It shortens idle gaps logarithmically, so microseconds and seconds are visible together. */
export function compressedAxis(steps: readonly WorkItem[], endUs: number): Axis {
  const times = [0];
  const positions = [0];
  for (const { opener } of [...steps, { opener: { atUs: endUs } }]) {
    const last = times.at(-1) ?? 0;
    if (opener.atUs <= last) continue;
    times.push(opener.atUs);
    positions.push((positions.at(-1) ?? 0) + Math.log2(1 + (opener.atUs - last) / UNIT_US));
  }
  return {
    length: positions.at(-1) ?? 1,
    positionOf: (atUs) => interpolate(times, positions, atUs),
    timeAt: (position) => interpolate(positions, times, position),
  };
}

/** The added room of a spread axis, as a multiple of the room that its moments had before. */
const SPREAD = 4;

/** Adds the same room between each two of the given moments, so that their markers and labels fit. */
export function spreadAxis(axis: Axis, momentsUs: readonly number[]): Axis {
  const places = [...new Set(momentsUs.map((atUs) => axis.positionOf(atUs)))].sort((a, b) => a - b);
  if (places.length < 2) return axis;
  const added = SPREAD * ((places.at(-1) ?? 0) - (places[0] ?? 0));
  const before = [0, ...places, axis.length];
  const after = [
    0,
    ...places.map((place, i) => place + (added * i) / (places.length - 1)),
    axis.length + added,
  ];
  return {
    length: axis.length + added,
    positionOf: (atUs) => interpolate(before, after, axis.positionOf(atUs)),
    timeAt: (position) => axis.timeAt(interpolate(after, before, position)),
  };
}

/** Interpolates linearly at `x`. Both lists must be in ascending order. */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  let [low, high] = [0, xs.length - 1];
  if (x <= 0 || high < 1) return 0;
  if (x >= (xs[high] ?? 0)) return ys[high] ?? 0;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if ((xs[middle] ?? 0) <= x) low = middle;
    else high = middle;
  }
  const [x0 = 0, x1 = 1, y0 = 0, y1 = 1] = [xs[low], xs[high], ys[low], ys[high]];
  return y0 + ((x - x0) / (x1 - x0)) * (y1 - y0);
}
