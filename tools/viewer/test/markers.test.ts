import { describe, expect, it } from 'vitest';
import { spreadMarkers } from '../src/page/markers.ts';

/** Spreads markers, given as `[x, y]`, on a picture that is 400 pixels wide. */
function spread(...points: readonly (readonly [number, number])[]): number[] {
  const markers = points.map(([x, y]) => ({ x, y }));
  return spreadMarkers(markers, 0, 400).map(({ x }) => x);
}

describe('the numbered markers of a timeline', () => {
  it('stay at their events if there is room', () => {
    expect(spread([50, 10], [50, 60], [90, 10])).toEqual([50, 50, 90]);
  });

  it('keep their order at both edges', () => {
    expect(spread([0, 10], [1, 10], [398, 10], [399, 10], [400, 10])).toEqual([8, 25, 358, 375, 392]);
  });

  it('keep their order across lanes', () => {
    expect(spread([390, 60], [391, 10], [392, 10])).toEqual([375, 375, 392]);
  });

  it("aren't pulled into view", () => {
    expect(spread([-90, 10], [200, 10], [900, 10])).toEqual([-90, 200, 900]);
  });
});
