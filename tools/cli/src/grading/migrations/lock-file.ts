/* Upgrades the lock files of 1.7.0 to 1.9.0. */
import * as z from 'zod';
import { withCatalogue } from './numbered-terms.ts';

const firstFormat = z.looseObject({
  version: z.literal('lockstep-lock/1'),
  published: z.array(
    z.looseObject({
      lab: z.string(),
      release: z.int(),
      points: z.record(z.string(), z.number()),
      // 1.7.0 left out a ceiling that was off.
      safetyCeiling: z.number().default(100),
      raceCeiling: z.number().default(100),
    }),
  ),
});

/** Returns the contents of a lock file in today's format. Anything else stays as it is. */
export function upgradeLock(stored: unknown): unknown {
  const { data: lock } = firstFormat.safeParse(stored);
  if (lock === undefined) return stored;
  const published = lock.published.map((one) => ({ ...one, ...withCatalogue(one.lab, one) }));
  return { ...lock, version: 'lockstep-lock/2', published };
}
