/* Links cross and pass close to each other. This gives each an area for clicks, and a place for its scissors. */
import type { Point } from '@lockstep/simulator/picture';

/** A straight link. */
export type Segment = readonly [from: Point, to: Point];

/** Something that covers the links, such as a machine. */
export interface Obstacle extends Point {
  readonly radius: number;
}

/** The parts of a link that take clicks. */
export interface WireLayout {
  /** The corners of an area that overlaps no other link's. */
  readonly area: readonly Point[];
  readonly scissors: Point;
}

/** A click this far from a link still counts. */
const REACH = 9;
/** The radius within which a click is on the scissors. */
export const SCISSORS_RADIUS = 15;
/** Each half of a link is measured at this many points. */
const SAMPLES = 24;

/** Lays out a link among the other links. */
export function layoutOfWire(
  [from, to]: Segment,
  others: readonly Segment[],
  obstacles: readonly Obstacle[],
): WireLayout {
  const length = distance(from, to) || 1;
  const normal = { x: (from.y - to.y) / length, y: (to.x - from.x) / length };
  const samples = Array.from({ length: 2 * SAMPLES + 1 }, (_, i) => {
    const point = between(from, to, i / (2 * SAMPLES));
    const gap = Math.min(...others.map((other) => distanceToSegment(point, other)));
    // Two links share the gap between them equally.
    const reach = Math.min(REACH, gap / 2);
    const free = obstacles.map((one) => distance(point, one) - one.radius);
    return {
      point,
      reach,
      room: Math.min(SCISSORS_RADIUS, gap - reach, ...free),
      offCentre: Math.abs(i - SAMPLES),
    };
  });
  const side = (sign: number): Point[] =>
    samples.map(({ point: { x, y }, reach }) => ({
      x: x + sign * reach * normal.x,
      y: y + sign * reach * normal.y,
    }));
  const [roomiest] = samples.toSorted((a, b) => b.room - a.room || a.offCentre - b.offCentre);
  return { area: [...side(1), ...side(-1).reverse()], scissors: roomiest?.point ?? from };
}

function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function distanceToSegment(point: Point, [from, to]: Segment): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const share = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
  return distance(point, between(from, to, Math.max(0, Math.min(1, share))));
}
