import * as z from 'zod';
import { MAX_TEXT } from '../trace/bounded.ts';
import { MAX_DEPTH } from '../trace/call-stack.ts';
import { ACTION_KINDS, MAX_SOURCE_CHARS, type SourceLines } from '../trace/source-lines.ts';
import { phraseSchema } from './phrase-schema.ts';

const text = z.string().max(MAX_TEXT);

const ids = z.array(z.int().min(0));

const file = z.strictObject({ path: z.string(), text: z.string().max(MAX_SOURCE_CHARS) });

const step = z.strictObject({
  ran: ids.describe("The lines that ran. Each is its file's index times 1,000,000, plus the line's number."),
  partly: ids.describe("The lines in `ran` that have a branch that didn't run."),
  actions: z.array(
    z.strictObject({
      kind: z.enum(ACTION_KINDS),
      stack: ids.max(MAX_DEPTH).describe('The line that acted, and then its callers.'),
    }),
  ),
});

/** Validates the links from a run's events to the student's code. */
export const linesSchema: z.ZodType<SourceLines> = z.strictObject({
  files: z.array(file).describe("The submission's sources."),
  steps: z.array(step).describe('What the code did in a step. Equal steps appear once.'),
  events: z
    .array(z.tuple([z.int(), z.int().min(0), z.int()]))
    .describe(
      'For each event: its sequence number, the index of its step, and the index of its action or -1.',
    ),
  changes: z
    .array(z.tuple([z.number(), text, z.int().min(0), text, text.nullable()]))
    .exactOptional()
    .describe('Changes of state: the time in µs, the node, the line, the name, and the new value or null.'),
  cited: z
    .array(z.strictObject({ atMs: z.number(), message: text, phrase: phraseSchema }))
    .exactOptional()
    .describe('What a few lines did on the way to the failure.'),
});
