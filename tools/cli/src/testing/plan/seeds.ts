import { msg, type Text } from '@lockstep/sentences';
import { randomInt } from 'node:crypto';
import { UsageError } from '../../terminal/exit.ts';
import { DEFAULT_SEEDS, RANDOM } from '../../terminal/seed-option.ts';

/** The options that select seeds. */
export interface SeedOptions {
  /** A count, or `random` for the default count with a random first seed. */
  readonly seeds: number | typeof RANDOM;
  readonly firstSeed: number | typeof RANDOM;
}

/** A range of consecutive seeds. */
export interface SeedRange {
  readonly count: number;
  readonly first: number;
  readonly isDrawn: boolean;
}

/** Random seeds are larger than those that people pick by hand, but still valid for `--first-seed`. */
const [MIN_DRAWN, MAX_DRAWN] = [100_000, 9_000_000];

/** Converts the options to a range of seeds, and picks a random first seed if requested. */
export function chooseSeeds({ seeds, firstSeed }: SeedOptions): SeedRange {
  if (seeds === RANDOM && firstSeed !== RANDOM && firstSeed !== 1)
    throw new UsageError(
      msg`--seeds random also picks the first seed. Did you mean --seeds 5 --first-seed ${firstSeed}?`,
    );
  const isDrawn = seeds === RANDOM || firstSeed === RANDOM;
  const count = seeds === RANDOM ? DEFAULT_SEEDS : seeds;
  return { count, first: isDrawn ? randomInt(MIN_DRAWN, MAX_DRAWN) : Number(firstSeed), isDrawn };
}

/** Returns a line with the options that repeat these seeds. */
export function sameSeedsAgain({ count, first }: SeedRange): Text {
  return msg`To repeat these seeds: --seeds ${count} --first-seed ${first}`;
}
