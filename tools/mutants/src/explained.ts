import * as z from 'zod';
import type { Outcome } from './test-mutants.ts';
import { keyOf, type Mutant } from './mutant.ts';

/** The format version of a lab's mutants.json. */
export const EXPLAINED_VERSION = 'lockstep-explained-mutants/1';

const explainedMutant = z.strictObject({
  file: z
    .string()
    .min(1)
    .describe(
      'A file of the solution, or of the reference relative to its `src` folder, or of a library that it imports.',
    ),
  before: z.string().min(1).describe('The original lines, with white space collapsed.'),
  after: z.string().describe('The same lines after the change.'),
  occurrence: z
    .int()
    .min(1)
    .exactOptional()
    .describe('Which occurrence is meant, if the file has several identical lines. Default: 1.'),
});

const group = z.strictObject({
  kind: z
    .enum(['equivalent', 'allowed', 'elsewhere'])
    .describe(
      '`equivalent`: no run can detect the change. `allowed`: the mutant behaves differently, but the ' +
        'contract permits that. `elsewhere`: the mutant is a real bug, but tests outside the suite catch it.',
    ),
  reason: z.string().min(20).describe('The reason, in enough detail for a reader to check it.'),
  mutants: z.array(explainedMutant).min(1),
});

/** The mutants that a lab's suite needn't catch, each with the reason. */
export const explainedSchema = z.strictObject({
  version: z.literal(EXPLAINED_VERSION),
  groups: z.array(group),
});

/** A group of mutants with a shared explanation. */
export type ExplainedGroup = z.infer<typeof group>;

/** A mutants.json file is malformed. */
export class MalformedMutantListError extends Error {
  override readonly name = 'MalformedMutantListError';
}

/**
 * Parses a lab's mutants.json.
 *
 * @param text the file's JSON.
 * @param name the file's name, for error messages.
 * @throws {@link MalformedMutantListError}
 */
export function parseExplained(text: string, name: string): readonly ExplainedGroup[] {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new MalformedMutantListError(`${name} is not JSON: ${(error as Error).message}.`);
  }
  const parsed = explainedSchema.safeParse(data);
  if (parsed.success) return parsed.data.groups;
  const [issue] = parsed.error.issues;
  throw new MalformedMutantListError(
    `${name} is not valid at "${issue?.path.join('.') ?? ''}": ${issue?.message ?? 'unknown reason'}.`,
  );
}

/** The outcomes of a mutation run, compared with mutants.json. */
export interface OutcomeClassification {
  readonly unexplained: readonly Outcome[];
  readonly explained: readonly { readonly outcome: Outcome; readonly group: ExplainedGroup }[];
  /** Mutants that are listed as equivalent but were killed. */
  readonly refuted: readonly Outcome[];
  /** Listed mutants that no longer exist in the sources. */
  readonly stale: readonly z.infer<typeof explainedMutant>[];
}

/** Returns a function that reports whether a mutant is listed. */
export function explains(groups: readonly ExplainedGroup[]): (mutant: Mutant) => boolean {
  const keys = new Set(
    groups.flatMap(({ mutants }) => mutants.map((one) => keyOf({ occurrence: 1, ...one }))),
  );
  return (mutant) => keys.has(keyOf(mutant));
}

/**
 * Compares the outcomes of a mutation run with mutants.json.
 *
 * @param all every mutant of the sources, including those that weren't tested.
 */
export function classifyOutcomes(
  outcomes: readonly Outcome[],
  all: readonly Mutant[],
  groups: readonly ExplainedGroup[],
): OutcomeClassification {
  const groupOf = new Map(
    groups.flatMap((one) => one.mutants.map((mutant) => [keyOf({ occurrence: 1, ...mutant }), one] as const)),
  );
  const living = outcomes.filter(({ fate }) => fate === 'survived' || fate === 'unreached');
  const known = new Set(all.map(keyOf));
  return {
    unexplained: living.filter(({ mutant }) => !groupOf.has(keyOf(mutant))),
    explained: living.flatMap((outcome) => {
      const found = groupOf.get(keyOf(outcome.mutant));
      return found === undefined ? [] : [{ outcome, group: found }];
    }),
    refuted: outcomes.filter(
      ({ fate, mutant }) => fate === 'killed' && groupOf.get(keyOf(mutant))?.kind === 'equivalent',
    ),
    stale: groups.flatMap(({ mutants }) =>
      mutants.filter((one) => !known.has(keyOf({ occurrence: 1, ...one }))),
    ),
  };
}
