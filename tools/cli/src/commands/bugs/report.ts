import { wilson95 } from '@lockstep/runs';
import { phraseSchema } from '@lockstep/test-harness/trace';
import * as z from 'zod';
import { isStated, type Trial } from '../../failures/kill-rate.ts';
import { GRADER_SEEDS } from '../../terminal/options.ts';

/** The format version of `lockstep bugs --json`. */
export const BUGS_VERSION = 'lockstep-bugs/2';

const bugReport = z.strictObject({
  id: z.string(),
  title: z.string(),
  seeds: z.int().describe('The number of seeds tried.'),
  seedsCaught: z
    .int()
    .describe(
      'The number of seeds that caught the bug. A seed counts if a test reported one of the violations ' +
        'listed in the bug file.',
    ),
  chance: z
    .number()
    .describe('The estimated probability that grading with the default number of seeds catches the bug.'),
  chanceAtLeast: z.number().describe('A lower bound for that probability, from the 95 % Wilson interval.'),
  changesNoRun: z
    .literal(true)
    .exactOptional()
    .describe("True if the bug doesn't change any run, which means that no test reaches the buggy code."),
  caughtBy: z
    .array(
      z.strictObject({
        test: z.string(),
        seeds: z.int().describe('How many of the seeds in `matrixSeeds` made this test fail.'),
        furtherSeeds: z
          .int()
          .describe('The number of extra seeds on which this test was the first to catch the bug.'),
        kind: z.string(),
        property: z.string(),
        message: z.string().describe('The message from the first failing seed.'),
        phrase: phraseSchema.exactOptional(),
        isStated: z.boolean().describe("True if the bug's file lists this property."),
      }),
    )
    .describe('The tests that failed, with one entry for each violated property.'),
});

/** The output of `lockstep bugs --json`. */
export const bugsSchema = z.strictObject({
  version: z.literal(BUGS_VERSION),
  lab: z.string(),
  matrixSeeds: z.array(z.string()).describe('The seeds on which every test ran.'),
  seeds: z
    .array(z.string())
    .describe("All seeds. If a seed isn't in `matrixSeeds`, its tests ran only until one of them failed."),
  graderSeeds: z.int(),
  bugs: z.array(bugReport),
});

/** One bug in the report. */
export type BugReport = z.infer<typeof bugReport>;

/**
 * Summarizes the results for one bug, test by test in the suite's order.
 *
 * @param changesNoRun whether every run was identical to the reference's.
 */
export function reportOf(trial: Trial, tests: readonly string[], changesNoRun = false): BugReport {
  const { bug, seeds, caught, matrixSeeds, failures } = trial;
  const caughtBy = tests.flatMap((test) => {
    const own = failures.filter((row) => row.test === test);
    const properties = [
      ...new Set(own.flatMap(({ verdict }) => ('property' in verdict ? [verdict.property] : []))),
    ];
    return properties.flatMap((property) => {
      const rows = own.filter(({ verdict }) => 'property' in verdict && verdict.property === property);
      const [first] = rows.toSorted((a, b) => seeds.indexOf(a.seed) - seeds.indexOf(b.seed));
      if (first === undefined || first.verdict.status !== 'fail') return [];
      const { kind, message, phrase } = first.verdict;
      const inMatrix = rows.filter(({ seed }) => matrixSeeds.includes(seed)).length;
      return [
        {
          test,
          seeds: inMatrix,
          furtherSeeds: rows.length - inMatrix,
          kind,
          property,
          message,
          ...(phrase === undefined ? {} : { phrase }),
          isStated: isStated(bug, first),
        },
      ];
    });
  });
  return {
    id: bug.id,
    title: bug.title,
    seeds: seeds.length,
    seedsCaught: caught.size,
    chance: chanceToBeCaught(caught.size / seeds.length),
    chanceAtLeast: chanceToBeCaught(wilson95(caught.size, seeds.length).low),
    ...(changesNoRun ? { changesNoRun: true as const } : {}),
    caughtBy,
  };
}

/**
 * The probability that at least one of the grader's seeds catches a bug. `p` is the probability for a single seed.
 */
function chanceToBeCaught(p: number): number {
  let missed = 1;
  for (let i = 0; i < GRADER_SEEDS; i++) missed *= 1 - p;
  return 1 - missed;
}
