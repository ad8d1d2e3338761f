import { unpackText, type Phrase, type Text } from '@lockstep/sentences';
import * as z from 'zod';
import { isPhrase, MAX_DEPTH, MAX_NAME, MAX_TEXT } from '../trace/bounded.ts';

/** Makes the schema of a phrase that nests at most `depth` phrases and arrays. */
export function phraseSchemaOf(depth: number): z.ZodType<Phrase> {
  return z
    .strictObject({
      id: z.string().max(MAX_TEXT).describe("The message's id in the translation tables."),
      values: z
        .record(z.string(), z.unknown())
        .refine((values) => isValue(Object.values(values), depth))
        .describe('The value of each placeholder: a text, a number, a phrase, or an array of these.'),
    })
    .describe('The same message in a structured form, for translation.') as z.ZodType<Phrase>;
}

/** Validates a phrase from a file or another process. */
export const phraseSchema = phraseSchemaOf(MAX_DEPTH);

/** Validates and unpacks a text from a file or another process; see `packText`. */
export const packedTextSchema: z.ZodType<Text> = z
  .union([
    z.string().max(MAX_TEXT),
    z.strictObject({ english: z.string().max(MAX_TEXT), phrase: phraseSchema }),
  ])
  .transform(unpackText);

/** Accepts the same phrases as {@link phraseSchema}, but doesn't copy them or say what is wrong. */
export const quickPhraseSchema = z.custom<Phrase>(
  (value) =>
    isPhrase(value) &&
    value.id.length <= MAX_TEXT &&
    !Array.isArray(value.values) &&
    isValue(value, MAX_DEPTH),
);

/** Validates the list of events that a violation contradicts. */
export const contradictsSchema = z
  .array(
    z.strictObject({
      node: z.string().max(MAX_NAME).exactOptional(),
      atUs: z.number(),
      needed: z
        .strictObject({ from: z.string().max(MAX_NAME), sinceUs: z.number() })
        .exactOptional()
        .describe(
          'The acknowledgement that this node failed to wait for. `from` is the node that should have sent the ' +
            'acknowledgement. `sinceUs` is the time of the event that needed it.',
        ),
    }),
  )
  .readonly()
  .describe('The earlier events that a violation contradicts, each with its node and time (µs).');

function isValue(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null)
    return typeof value === 'number' || (typeof value === 'string' && value.length <= MAX_TEXT);
  if (depth === 0) return false;
  const isInside = (one: unknown): boolean => isValue(one, depth - 1);
  if (Array.isArray(value)) return value.every(isInside);
  return isPhrase(value) && Object.keys(value).length === 2 && Object.values(value.values).every(isInside);
}
