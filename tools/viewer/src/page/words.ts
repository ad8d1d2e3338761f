import type { MessagePart } from '@lockstep/simulator/trace';

/** Translations of the page's and the run's texts, keyed by the English text. Empty for English. */
let words: Readonly<Record<string, string>> = {};

/** Sets the translations. Call it before showing a run. */
export function setWords(given: Readonly<Record<string, string>>): void {
  words = given;
}

/** Adds the translations of a run's texts. */
export function addWords(more: Readonly<Record<string, string>>): void {
  words = { ...more, ...words };
}

/** Translates a string and replaces `{1}`, `{2}` and so on with the values. */
export function say(text: string, ...values: readonly (string | number)[]): string {
  const own = Object.hasOwn(words, text) ? words[text] : undefined;
  if (values.length === 0) return own ?? text;
  return (own ?? text).replace(/\{(\d)\}/g, (_, place: string) => String(values[Number(place) - 1] ?? ''));
}

/** Formats a message. The word "reply" and the reason for an error are translated. */
export function formatMessage({ content, method, isReply, error, body }: MessagePart): string {
  if (!isReply) return content;
  return say('{1} reply{2}', method, ` ${error === undefined ? body : `${error}: ${say(body)}`}`);
}
