import { isDeepStrictEqual } from 'node:util';
import { GradingError } from '../formats/grading-error.ts';
import type { GradingConfig, LabConfig } from '../formats/schema.ts';

/** Returns which commit of a clone these labs grade, unless that is its working tree. Throws {@link GradingError}. */
export function commitRuleOf(
  config: GradingConfig,
  labs: readonly { readonly id: string }[],
): LabConfig['commit'] {
  const settings = labs.map(({ id }) => config.labs?.[id]);
  const rule = settings[0]?.commit;
  if (settings.some((one) => !isDeepStrictEqual(one?.commit, rule)))
    throw new GradingError(
      'These labs have different settings for "commit". Grade one at a time, with --lab.',
    );
  if (rule === 'before-deadline' && settings.some((one) => (one?.late ?? config.late) === undefined))
    throw new GradingError('"commit: before-deadline" needs a due date. Set "due" under "late".');
  return rule;
}
