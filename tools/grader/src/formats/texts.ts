import { Sentence, type Text } from '@lockstep/sentences';
import * as z from 'zod';

/** A text for users. A file has its English, and the program has a `Text` that it can still translate. */
export const textSchema: z.ZodType<Text> = z.string();

/** Cuts a text to its first line. The line can still be translated if it's a message of its own. */
export function firstLine(text: Text): Text {
  const [line = '', ...rest] = String(text).split('\n');
  if (rest.length === 0) return text;
  const values = typeof text === 'string' ? [] : Object.values(text.values).flat();
  const parts = values.flatMap((value) => (value instanceof Sentence ? firstLine(value) : []));
  return parts.find((part) => String(part) === line) ?? line;
}
