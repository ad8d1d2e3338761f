import { expect, it } from 'vitest';
import { interrupt } from './interruptions.ts';
import { SCENARIOS } from './writing-commands.ts';

/** LOCKSTEP_FAULTS limits the faults for each scenario. */
const MOST = Number(process.env['LOCKSTEP_FAULTS'] ?? Infinity);

/** A course has hundreds of writes, and takes seconds to make. */
const STUCK_MS = 4 * 3_600_000;

for (const [name, scenario] of Object.entries(SCENARIOS))
  it(
    `${name} leaves a whole result, whichever write a kill or a full disk stops`,
    { timeout: STUCK_MS },
    async () => {
      expect(await interrupt(scenario, MOST)).toEqual([]);
    },
  );
