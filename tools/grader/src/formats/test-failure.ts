import { doubtSchema, explanationSchema, phraseSchema } from '@lockstep/test-harness/trace';
import * as z from 'zod';

/** A test's failure, as the results record it. */
export const testFailureSchema = z
  .strictObject({
    kind: z
      .enum(['safety', 'liveness', 'budget', 'crash', 'hang', 'not-reached'])
      .describe(
        'The kind of failure. `not-reached` means that every run passed, but the situation that the test is ' +
          "meant to check didn't occur.",
      ),
    property: z.string().describe('The name of the violated property.'),
    message: z.string(),
    phrase: phraseSchema.exactOptional(),
    seed: z
      .string()
      .exactOptional()
      .describe('The failing seed. Absent if seeds are hidden or no single run shows the failure.'),
    traceHash: z.string().exactOptional().describe("The hash of that seed's trace, if the run has a file."),
    node: z.string().exactOptional(),
    atMs: z.number().exactOptional().describe('Virtual time of the failure in ms.'),
    stack: z.string().exactOptional().describe("The submission's own stack frames, if its code threw."),
    notImplemented: z.literal(true).exactOptional(),
    doubt: doubtSchema.exactOptional(),
    explanation: explanationSchema
      .exactOptional()
      .describe(
        'The first internal invariant that was violated. It usually breaks before the reported violation, ' +
          'and is closer to the cause.',
      ),
    artefact: z
      .string()
      .exactOptional()
      .describe('The path of the failure file, relative to results.json. Pass it to `lockstep replay`.'),
    privateRun: z
      .strictObject({ artefact: z.string(), explanation: explanationSchema.exactOptional() })
      .exactOptional()
      .describe('The same two fields for a run whose seed is hidden. No export has them.'),
  })
  .describe(
    'Why the test failed on its first failing seed. A general test reports its most serious failure.',
  );
