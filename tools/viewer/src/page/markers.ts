/** The centre of a numbered marker, in pixels. */
export interface Marker {
  readonly x: number;
  readonly y: number;
}

/** The radius of a marker. */
export const MARKER_RADIUS = 8;

const GAP = 2 * MARKER_RADIUS + 1;

/**
 * Moves markers sideways so that they don't overlap, stay in order, and fit between `left` and `right`. Markers
 * outside that range aren't moved, because their events aren't in view.
 */
export function spreadMarkers<T extends Marker>(markers: readonly T[], left: number, right: number): T[] {
  const visible = markers.filter(({ x }) => x >= left && x <= right);
  const forward = pushedApart(visible, left + MARKER_RADIUS, 1);
  const spread = pushedApart(forward.reverse(), right - MARKER_RADIUS, -1).reverse();
  return markers.map((marker) => spread[visible.indexOf(marker)] ?? marker);
}

/** Moves each marker in the given direction until it clears the edge and all earlier markers. */
function pushedApart<T extends Marker>(markers: readonly T[], edge: number, direction: 1 | -1): T[] {
  const placed: T[] = [];
  for (const marker of markers) {
    const limits = placed.map(({ x, y }) => direction * x + (Math.abs(y - marker.y) < GAP ? GAP : 0));
    placed.push({ ...marker, x: direction * Math.max(direction * marker.x, direction * edge, ...limits) });
  }
  return placed;
}
