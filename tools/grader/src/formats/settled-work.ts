/* A regrade replaces a student's row. If the new row doesn't settle any work, it records the work that was settled. */
import * as z from 'zod';

/** The term's late days that would save points in one lab. */
export const needSchema = z.strictObject({ due: z.string(), above: z.number(), upTo: z.number() });

/** A student's last settled work. */
export const settledWorkSchema = z
  .strictObject({
    handedInAt: z.string().exactOptional().describe('ISO 8601, UTC.'),
    points: z.number().describe('Its total.'),
    labs: z
      .array(z.strictObject({ lab: z.string(), hash: z.string().exactOptional(), points: z.number() }))
      .describe("Each lab's code, and the points of its tests after the late penalty."),
    needs: z.array(needSchema).exactOptional().describe("What it takes of the term's late days."),
    wasHeld: z
      .literal(true)
      .exactOptional()
      .describe('No work was settled yet, so this is the best work that was graded.'),
    wasReplaced: z.literal(true).exactOptional().describe('A later grading had other code, or none.'),
  })
  .describe("The student's last settled work. Absent if this row has that work, or there is none.");

/** See {@link settledWorkSchema}. */
export type SettledWork = z.infer<typeof settledWorkSchema>;
