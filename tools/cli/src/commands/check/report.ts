import * as z from 'zod';
import { CHECK_VERSION } from '../../histories/check.ts';

const time = z.union([z.number(), z.string()]);

const operation = z.strictObject({
  index: z.int().describe("The operation's place in the file, from 0, not counting empty lines."),
  client: z.union([z.number(), z.string()]),
  operation: z.string(),
  call: time.describe("A time that doesn't fit in a number is a string."),
  ret: time.nullable().describe('`null` if the operation never returned.'),
});

/** The format of `lockstep check --json`. */
export const checkSchema = z.strictObject({
  version: z.literal(CHECK_VERSION),
  file: z.string(),
  model: z.string(),
  operations: z.int().describe('The number of operations, not counting failed ones.'),
  verdict: z.enum(['linearizable', 'violated', 'unknown']),
  reached: z
    .string()
    .exactOptional()
    .describe('If the verdict is `unknown`: the limit that was hit, `time` or `configurations` (memory).'),
  partition: z
    .string()
    .exactOptional()
    .describe('If the verdict is `violated`: the first key whose history became non-linearizable.'),
  sentence: z
    .string()
    .exactOptional()
    .describe(
      'The explanation. The fields from here to `prefixLength` are absent if explaining took too long.',
    ),
  contradiction: z.array(operation).exactOptional().describe('The operations involved.'),
  isMinimal: z
    .boolean()
    .exactOptional()
    .describe('False if `contradiction` may list more operations than necessary.'),
  failing: operation
    .exactOptional()
    .describe('The operation whose return made the history non-linearizable.'),
  isEarliest: z
    .boolean()
    .exactOptional()
    .describe(
      'False if the checker hit a limit before it could rule out that an earlier operation fails too.',
    ),
  prefixLength: z
    .int()
    .exactOptional()
    .describe(
      'The length of the longest linearizable prefix: the operations that returned before `failing`.',
    ),
  partitions: z.int().describe('How many keys were checked.'),
  decidedFast: z.int().describe('How many of them needed no search.'),
  steps: z.int().describe('The number of transitions that the search tried.'),
  milliseconds: z.number().describe('How long the check took, without reading the file or explaining.'),
});
