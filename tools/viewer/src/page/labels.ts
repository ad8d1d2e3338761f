/** A rectangle, by its centre and its size in pixels. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

type Point = Pick<Box, 'x' | 'y'>;

/** The places to try along an arrow, from its middle outwards. */
const SHARES = [0.5, 0.75, 0.25, 0.62, 0.38, 0.88, 0.12];
const HEIGHT = 13;

/** Finds room for a label on an arrow or right beside it. Returns `undefined` if every place is taken. */
export function placeLabel(from: Point, to: Point, width: number, taken: readonly Box[]): Box | undefined {
  return [0, -1, 1]
    .flatMap((side) =>
      SHARES.map((share) => ({
        x: from.x + (to.x - from.x) * share + (side * width) / 2,
        y: from.y + (to.y - from.y) * share,
        width,
        height: HEIGHT,
      })),
    )
    .find((box) => !taken.some((other) => collide(box, other)));
}

function collide(a: Box, b: Box): boolean {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;
}
