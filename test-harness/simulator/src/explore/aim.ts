import type { Draw } from '../suite/types.ts';
import type { Choice } from '../world/chooser.ts';

/** True if a search can use this choice to set a size, count or time. See `Draw.aimed`. */
export function isAim({ site }: Choice): boolean {
  return site.startsWith('aim:');
}

/**
 * Sets one or two of a plan's dimensions near a constant from the code under test, much as a fuzzer uses a
 * dictionary. Each value is just below the constant, equal to it, just above it, or far above it. Returns the
 * overrides.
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
