import type { Text } from '@lockstep/sentences';
import type { Credit } from '@lockstep/runs';
import type { Limits } from '@lockstep/test-harness/runner';
import type { HoldReason } from '../formats/holds.ts';
import type { Times } from '../formats/results.ts';
import type { GradingConfig, LabConfig } from '../formats/schema.ts';
import type { Terms } from '../formats/terms.ts';
import type { LatePolicy } from '../time/late.ts';
import type { Override } from './lists/overrides.ts';
import type { LabPlan } from '../settings/plan.ts';
import type { Roster } from './lists/roster.ts';
import type { TermDays } from './lists/term-days.ts';

/** The teacher's decision that a doubt doesn't hold a grade. */
export interface Acceptance {
  /** `same-uploads` answers a stop, and no hold. */
  readonly reason: HoldReason | 'same-uploads';
  /** Absent if it applies to all students. */
  readonly student?: string;
}

/** All settings for grading a class. */
export interface Grading {
  /** The assignment's name, if the settings are a term's. */
  readonly assignment?: string | undefined;
  /** When the grading began, in ms since 1970. Every doubt is judged at this time. */
  readonly nowMs: number;
  readonly plans: readonly LabPlan[];
  /** The terms of each plan, by lab. */
  readonly terms: Readonly<Record<string, Terms>>;
  /** Where the settings come from. The results keep this, so that an export can read the settings again. */
  readonly settings?: Times['settings'];
  readonly credit: Credit;
  /** The default number of seeds per test. */
  readonly seeds: number;
  /** True if the seeds are derived from a secret, so that students can't predict them. */
  readonly hasSecret: boolean;
  /** A fingerprint of the secret. */
  readonly secretCheck?: string;
  /** Stop running a test as soon as further runs can't change its score. */
  readonly untilDecided: boolean;
  /** The edition that Go is graded by, if the teacher has set one. */
  readonly goEdition?: string;
  readonly showsHiddenFailures: boolean;
  readonly limits: Partial<Limits>;
  /** `limits.wallMs` is only a minimum, and grows with the seeds and the language. */
  readonly hasDefaultAllowance?: boolean;
  readonly roster: Roster;
  /** Students who have left the class, but whom the settings or lists still name. */
  readonly leavers?: Roster;
  /** Messages to show the teacher before anything runs. None of them questions a grade. */
  readonly notes: readonly Text[];
  /** Reasons not to grade or export this class yet. Each names the step that settles it. */
  readonly doubts: readonly Text[];
  readonly overrides: readonly Override[];
  readonly accept?: readonly Acceptance[];
  /** Which commit of each clone is graded. */
  readonly commit?: LabConfig['commit'];
  readonly late?: LatePolicy;
  readonly termDays?: TermDays | undefined;
}

/** Lists what `grading.yaml` accepts for a grading of these labs. */
export function acceptancesIn(config: GradingConfig, labs: readonly { readonly id: string }[]): Acceptance[] {
  const entries = [config, ...labs.map(({ id }) => config.labs?.[id])].flatMap((own) =>
    Object.entries(own?.accept ?? {}),
  );
  return entries.flatMap(([key, students]): Acceptance[] => {
    const reason = key as Acceptance['reason'];
    return students === 'all' ? [{ reason }] : students.map((one) => ({ reason, student: String(one) }));
  });
}

/** True if a test's failing seed may be shown, because it is public anyway or the teacher allows it. */
export function isShown(
  test: string,
  { hidden }: LabPlan,
  { hasSecret, showsHiddenFailures }: Grading,
): boolean {
  return showsHiddenFailures || (!hasSecret && !hidden.has(test));
}
