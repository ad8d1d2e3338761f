import type { Text } from '@lockstep/sentences';
import { phraseSchema } from '@lockstep/test-harness/trace';
import * as z from 'zod';

/** A file has a text's English, and the program can still translate it. */
const textSchema: z.ZodType<Text> = z.string();

/** The format of a cap on a lab's points. */
export const ceilingSchema = z
  .strictObject({
    percent: z.number().describe("The cap, as a percentage of the lab's possible points."),
    test: z.string().describe('A test in which a run violated a safety property.'),
    property: z.string().describe('That property.'),
    before: z.number().describe('The points without the cap.'),
  })
  .describe("Present if `safetyCeiling` or `raceCeiling` lowered the lab's points.");

/** The format of what a part loses for a safety violation. */
export const deductionSchema = z.strictObject({
  part: z.string(),
  test: z.string(),
  property: z.string(),
  seed: z.string().exactOptional().describe('Absent if seeds are hidden.'),
  atLeast: z.number().describe("One point, or the part's total if that is less."),
  points: z.number().describe('The points deducted, on top of those that the tests lost.'),
});

/** The outcome of a check for data races. */
export const raceCheckSchema = z
  .strictObject({
    runs: z.int().describe('How many runs were checked.'),
    races: z
      .array(
        z.strictObject({
          message: z.string(),
          phrase: phraseSchema.exactOptional(),
          test: z.string(),
          seed: z.string().exactOptional().describe('Absent if seeds are hidden.'),
        }),
      )
      .describe('One race for each variable.'),
    problem: textSchema.exactOptional().describe("Why the code couldn't be checked."),
  })
  .describe('For a submission in Go: the check for data races. They cost points only with `raceCeiling`.');

/** A demand that code in Go missed at no cost. */
export const adviceSchema = z.strictObject({
  test: z.string(),
  property: z.string().describe('The demand that the first of these runs missed.'),
  sentence: z.string().exactOptional().describe('What to change. Reports leave out advice without it.'),
  runs: z.int().describe('How many runs of the test missed a demand.'),
  seed: z.string().exactOptional().describe("That run's seed. Absent if seeds are hidden."),
});
