/* How the settings choose a clone's commit, and how the results record it. */
import * as z from 'zod';

/** Accepts a way to choose a clone's commit. */
export const commitRuleSchema = z.union([
  z.literal('before-deadline'),
  z.strictObject({ tag: z.string().min(1) }),
]);

/** Accepts the record of a graded commit. */
export const commitSchema = z.strictObject({
  id: z.string().describe('The commit that was graded.'),
  chosenBy: z.string().describe("The tag's full name, or the student's deadline."),
  first: z
    .string()
    .exactOptional()
    .describe('The commit that this first chose after the deadline, or `none`.'),
});

/** The commit of a clone that a row is about. */
export type GradedCommit = z.infer<typeof commitSchema>;
