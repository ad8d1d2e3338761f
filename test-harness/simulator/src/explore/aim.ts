import type { Draw } from '../suite/types.ts';
import type { Choice } from '../world/chooser.ts';

/** True for a choice through which a search can set a size, count or time. See `Draw.aimed`. */
export function isAim({ site }: Choice): boolean {
  return site.startsWith('aim:');
}

/**
 * Aims one or two of a plan's dimensions at a constant of the code under test, as fuzzers do with dictionaries. The
 * value is just below the constant, on it, just above it, or well past it. Returns the overrides.
 */
export function aimAt(
  draw: Draw,
  aims: readonly Choice[],
  constants: readonly number[],
): Record<string, number> {
  const targets = constants.flatMap((value) => [value - 1, value, value + 1, 2 * value + 1]);
  const aimed = draw.sample(aims, Math.min(aims.length, draw.pick([1, 1, 2]))).map(({ site, domain }) => {
    const least = Number(site.split(':').at(-1));
    const choices = targets.map((target) => target - least + 1).filter((one) => one >= 1 && one < domain);
    return [site, choices.length === 0 ? 0 : draw.pick(choices)] as const;
  });
  return Object.fromEntries(aimed);
}
