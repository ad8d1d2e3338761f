import type { MessagePart } from '@lockstep/simulator/trace';

/** The texts of page and run in the language of its readers, by the English ones; empty where that is English. */
let words: Readonly<Record<string, string>> = {};

/** Called before a run is shown. */
export function setWords(given: Readonly<Record<string, string>>): void {
  words = given;
}

/** A text of the page or the run. `{1}` and so on stand for the values. */
export function say(text: string, ...values: readonly (string | number)[]): string {
  const own = Object.hasOwn(words, text) ? words[text] : undefined;
  if (values.length === 0) return own ?? text;
  return (own ?? text).replace(/\{(\d)\}/g, (_, place: string) => String(values[Number(place) - 1] ?? ''));
}

/** The contents of a message: of a reply, in the words of the page. */
export function sayMessage({ content, method, isReply, error, body }: MessagePart): string {
  if (!isReply) return content;
  return say('{1} reply{2}', method, ` ${error === undefined ? '' : `${error}: `}${body}`);
}
