import { Sentence, type Phrase, type Text } from '@lockstep/sentences';
import { phraseSchema } from '@lockstep/test-harness/trace';
import * as z from 'zod';

/** A text for users. A file has its English, and the program has a `Text` that it can still translate. */
export const textSchema: z.ZodType<Text> = z.string();

/** Accepts a text's phrase. A message's id is its whole template, so it may be longer than `phraseSchema` allows. */
export const textPhraseSchema = z
  .strictObject({
    id: z.string().describe("The message's id in the translation tables."),
    values: z.record(z.string(), z.unknown()).describe('The value of each placeholder.'),
  })
  .refine(({ values }) => phraseSchema.safeParse({ id: '', values }).success) as z.ZodType<Phrase>;

/** Removes the texts that repeat an earlier one. */
export function distinctTexts(texts: readonly Text[]): Text[] {
  return [...new Map(texts.map((text) => [String(text), text])).values()];
}

/** Cuts a text to its first line. The line can still be translated if it's a message of its own. */
export function firstLine(text: Text): Text {
  const [line = '', ...rest] = String(text).split('\n');
  if (rest.length === 0) return text;
  const values = typeof text === 'string' ? [] : Object.values(text.values).flat();
  const parts = values.flatMap((value) => (value instanceof Sentence ? firstLine(value) : []));
  return parts.find((part) => String(part) === line) ?? line;
}
