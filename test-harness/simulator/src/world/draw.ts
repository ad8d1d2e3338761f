import type { Draw } from '../suite/types.ts';
import { SITE } from './chooser.ts';
import type { Chooser, SiteKind } from './chooser.ts';

/**
 * Makes a sequence of random draws. Each draw is its own choice site.
 *
 * @param stream separates sequences that have the same `place`.
 */
export function makeDraw(chooser: Chooser, kind: SiteKind, place: number, stream = 0): Draw {
  let draws = stream * 0x1_0000_0000;
  const below = (n: number): number => chooser.choose(kind, place, ++draws, 0, n);
  const draw: Draw = {
    integer: (lo, hi) => {
      if (!Number.isSafeInteger(lo) || !Number.isSafeInteger(hi) || hi < lo)
        throw new RangeError(`no integer between ${lo} and ${hi}`);
      return lo + below(hi - lo + 1);
    },
    uniform: () => below(0x1_0000_0000) / 0x1_0000_0000,
    chance: (p) => p > 0 && below(1_000_000) >= 1_000_000 - p * 1_000_000,
    pick: (items) => {
      if (items.length === 0) throw new RangeError('nothing to pick from');
      return items[below(items.length)] as (typeof items)[number];
    },
    sample: (items, count) => {
      if (count > items.length) throw new RangeError(`can't sample ${count} of ${items.length} items`);
      const rest = [...items];
      return Array.from(
        { length: count },
        () => rest.splice(below(rest.length), 1)[0] as (typeof items)[number],
      );
    },
    aimed: (lo, hi) => {
      const choice = chooser.choose(SITE.aim, place, ++draws, lo, hi - lo + 2);
      return choice === 0 ? undefined : lo + choice - 1;
    },
  };
  return Object.freeze(draw);
}
