import { describe, expect, it } from 'vitest';
import { crashAtWork, type CrashWorld } from '../../src/nemesis/crash-at-work.ts';

/** A world with one node that has an effect every `everyMs` ms. */
function working(everyMs: number): CrashWorld & { readonly downAt: number | undefined } {
  let now = 0;
  let dies = Infinity;
  let downAt: number | undefined;
  return {
    get now() {
      return now;
    },
    get downAt() {
      return downAt;
    },
    isUp: () => downAt === undefined,
    crash: () => void (downAt = now),
    crashAfterEffects: (_, effects) => void (dies = now + effects * everyMs),
    sleep: async (ms) => {
      now += ms;
      if (now >= dies) downAt ??= dies;
    },
  };
}

describe('a crash after some effects', () => {
  it('happens right after the chosen effect', async () => {
    const world = working(7);
    expect(await crashAtWork(world, 'n1', 3, 1_000)).toBe(true);
    expect(world.downAt).toBe(21);
    expect(world.now).toBeCloseTo(21, 0);
  });

  it('happens eventually even if the node has fewer effects', async () => {
    const world = working(7);
    expect(await crashAtWork(world, 'n1', 300, 1_000)).toBe(false);
    expect(world.downAt).toBeCloseTo(1_000, 0);
  });

  it('is skipped if the node is already down', async () => {
    const world = working(7);
    world.crash('n1');
    await crashAtWork(world, 'n1', 3, 1_000);
    expect(world).toMatchObject({ downAt: 0, now: 0 });
  });
});
