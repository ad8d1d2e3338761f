import * as z from 'zod';
import { textSchema } from './texts.ts';

/** What the search for similar code covered in one lab, as the results record it. */
export const coverageSchema = z.strictObject({
  lab: z.string(),
  compared: z.array(z.string()).describe('The submissions whose code was compared, at least in part.'),
  known: z.array(textSchema).describe('The other solutions that they were compared with.'),
  givenPercent: z.int().describe("How much of the class's code was left out because students were given it."),
  commonPercent: z.int().describe('How much of it was left out between classmates because it is common.'),
  gaps: z
    .array(
      z.strictObject({
        reason: z.enum([
          'not-selected',
          'missing',
          'unreadable',
          'not-stored',
          'given',
          'too-short',
          'too-complex',
          'common',
          'alone',
          'known-unusable',
        ]),
        names: z.array(z.string()).describe('Submissions, or for `known-unusable` solutions under `with`.'),
      }),
    )
    .describe("What wasn't compared, or only in part. The report explains each reason."),
});
