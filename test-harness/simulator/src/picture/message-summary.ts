import { findPart, partAt, type Part } from '../explain/store/data.ts';
import type { RepliedFact, SentFact } from '../trace/record.ts';
import { endOf } from './layout.ts';
import type { Text } from './parts.ts';
import { say } from './words.ts';

/* Every design has its own messages. These functions quote them, and rely only on common names of fields. */

const KIND = /^(kind|type|tag|is|op|status|err|error|result)$/i;
const SUCCESS = /^(is|has)?(ok|success|accepted|done|)$|granted$/i;
const WORD = /^[a-z][a-z _-]{1,17}$/i;

/** Returns the word that tells a message or a command from others of its method, such as `open` or `not-leader`. */
export function kindOf(data: unknown): string | undefined {
  return wordIn(data)?.value as string | undefined;
}

function wordIn(data: unknown): Part | undefined {
  const isWord = (part: unknown): boolean => typeof part === 'string' && WORD.test(part);
  return isWord(data)
    ? { path: [], value: data }
    : findPart(data, (part, name) => KIND.test(name) && isWord(part));
}

/**
 * Sums up a message in a word or two.
 *
 * @param subject the name of a field whose number is worth adding, as in `install shard 9`.
 */
export function summarizeMessage(message: SentFact | RepliedFact, subject?: string): Text {
  if (message.kind === 'sent') return titleOf(message.value, subject, message.method) ?? '';
  return outcomeOf(message, subject) ?? say('reply', { request: message.call.method });
}

/** Labels a reply with its request's label and its outcome, as in `get x: "a"`. */
export function replyTo(request: Text, reply: RepliedFact): Text {
  const read = findPart(reply.value, (part, name) => typeof part === 'string' && /^val(ue)?$/i.test(name));
  // Some designs send an empty value with every reply, also with an error.
  const answer =
    read === undefined || (read.value === '' && read.path.length === 1)
      ? outcomeOf(reply)
      : `"${endOf(String(read.value))}"`;
  return answer === undefined ? say('reply', { request }) : say('answer', { request, answer });
}

function titleOf(data: unknown, subject: string | undefined, otherwise?: string): string | undefined {
  const found = wordIn(data);
  // A word in a list belongs to the cargo.
  const word = found?.path.some((step) => typeof step === 'number') === true ? undefined : found;
  const text = (word?.value as string | undefined) ?? otherwise;
  const number = subject && partAt(data, [...(word?.path.slice(0, -1) ?? []), subject]);
  return text !== undefined && typeof number === 'number' ? `${text} ${subject} ${number}` : text;
}

function outcomeOf({ error, value }: RepliedFact, subject?: string): Text | undefined {
  const flag = findPart(value, (part, name) => typeof part === 'boolean' && SUCCESS.test(name));
  const isGranted =
    flag !== undefined && flag.path.length <= 1 ? say(flag.value === true ? 'yes' : 'no', {}) : undefined;
  return error ?? titleOf(value, subject) ?? isGranted;
}
