import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Follower } from './follower.ts';
import { instructionsOf } from './hints.ts';
import { LABS, Player } from './player.ts';

/** How long a person takes before each click, in real milliseconds. */
const PAUSE_MS = { min: 1_000, max: 5_000 };
const IS_FULL = process.env['LOCKSTEP_FULL'] === '1';
const SEED = Number(process.env['LOCKSTEP_FIRST_SEED'] || 1);

const drawn = fc.array(fc.noBias(fc.integer(PAUSE_MS)), { minLength: 12, maxLength: 12 });
/** A player's pauses, which repeat if the hint has more clicks. */
const PACES = IS_FULL
  ? [[PAUSE_MS.min], [PAUSE_MS.max], ...(await fc.sample(drawn, { seed: SEED, numRuns: 5 }))]
  : await fc.sample(drawn, { seed: SEED, numRuns: 1 });

for (const { id: lab } of LABS)
  for (const { id, hint } of new Player(lab).guide.challenges)
    test(`${lab}'s ${id} is won by following its hint at a human's speed`, async () => {
      const player = new Player(lab, id);
      for (const pauses of PACES) {
        let clicks = 0;
        const follower = new Follower(player, () => pauses[clicks++ % pauses.length] ?? 0);
        expect(await follower.follow(instructionsOf(hint)), `pauses: ${pauses.join()}`).toBe('won');
      }
    });
