import { msg, type Text } from '@lockstep/sentences';
import type * as z from 'zod';
import { shapeOfJson } from '../text/json-shape.ts';

/** The limits on a failure file and on a shared run. `replay`, `view` and the site open both. */
export const RUN_FILE_LIMITS = {
  size: { mib: 64, name: 'the limit for a run' },
  /** The deepest phrase that a migration accepts takes 400 levels. */
  depth: 500,
  values: 2_000_000,
} as const;

/** We report only the first problem. To list those of a million damaged values, zod would need gigabytes. */
export const FIRST_ISSUE_ONLY: z.core.ParseContextInternal<z.core.$ZodIssue> = { abortEarly: true };

/** If a run's JSON has too much structure, returns the reason. `name` is the file's. */
export function excessInRun(text: string, name: string): Text | undefined {
  // Any other text is refused later, or holds a link.
  if (!/^\s*[{[]/.test(text)) return undefined;
  const { depth, values } = shapeOfJson(text);
  if (depth > RUN_FILE_LIMITS.depth)
    return msg`${name} is nested more than ${RUN_FILE_LIMITS.depth} levels deep, the limit for a run.`;
  if (values > RUN_FILE_LIMITS.values)
    return msg`${name} has more than ${RUN_FILE_LIMITS.values} values, the limit for a run.`;
  return undefined;
}
