import { engine, jobBase, runMany, type LoadedImplementation } from '@lockstep/runs';
import { msg, type Text } from '@lockstep/sentences';
import { STRICT_CHECKS } from '../../../../test-harness/simulator/src/suite/check-log.ts';

/**
 * Warns about tests that pass, but would fail as a student's own, for example with an `expect` that has no matcher.
 * Their verdicts stay, because classes have been graded with them.
 */
export async function notesOnChecks(
  reference: LoadedImplementation,
  tests: readonly string[],
): Promise<Text[]> {
  if (tests.length === 0) return [];
  const base = jobBase(reference);
  const strict = await runMany(
    engine,
    base,
    tests.map((test) => ({ test, seed: '1', overrides: { [STRICT_CHECKS]: 1 } })),
  );
  const mistakes = [
    ...strict.defects,
    ...strict.rows.flatMap(({ test, verdict }) =>
      verdict.status === 'pass'
        ? []
        : { test, message: verdict.message, place: /^at (.*)/.exec(verdict.stack ?? '')?.[1] },
    ),
  ];
  if (mistakes.length === 0) return [];
  const { rows } = await runMany(
    engine,
    base,
    mistakes.map(({ test }) => ({ test, seed: '1' })),
  );
  return mistakes
    .filter(({ test }) => rows.some((row) => row.test === test && row.verdict.status === 'pass'))
    .map(
      ({ test, message, place }) =>
        msg`The hidden test ${place === undefined ? test : `${test} (${place})`} may pass without checking: ${message}`,
    );
}
