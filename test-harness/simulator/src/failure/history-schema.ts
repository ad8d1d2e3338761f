import * as z from 'zod';
import { MAX_NAME } from '../trace/bounded.ts';
import { HISTORY_KINDS, type History } from '../trace/history.ts';
import { MAX_SOURCE_CHARS } from '../trace/source-lines.ts';

const text = z.string().max(MAX_NAME);

const stack = z.array(z.int().min(0)).max(3);

/** Validates a history that a run child sends. No file stores one. */
export const historySchema: z.ZodType<History> = z.strictObject({
  entries: z.array(
    z.strictObject({
      kind: z.enum(HISTORY_KINDS),
      atUs: z.number().min(0),
      node: text,
      name: text,
      before: text.optional(),
      after: text.optional(),
      stack,
      write: z.strictObject({ key: text, atUs: z.number().min(0), stack }).optional(),
    }),
  ),
  total: z.int().min(0),
  isKnown: z.boolean(),
  hasObjects: z.literal(true).exactOptional(),
  fields: z.array(text),
  nodes: z.array(text),
  files: z
    .array(z.strictObject({ path: z.string(), text: z.string().max(MAX_SOURCE_CHARS) }))
    .exactOptional(),
});
