/**
 * Messages as data. A sentence is an id and the values for its placeholders, and becomes text only when it's shown.
 *
 * @packageDocumentation
 */
export {
  COUNT_ID,
  isText,
  distinctTexts,
  eitherOf,
  joinTexts,
  LIST_ID,
  mapText,
  MessageError,
  msg,
  packText,
  pluralize,
  templateOf,
  textOfError,
  unpackText,
} from './messages.ts';
export type { PackedText, Text } from './messages.ts';
export { fill, Sentence, sentences, withPhrase } from './sentences.ts';
export type { Phrase, Say, Sentences, Translation, Value, ValuesFor, Words } from './sentences.ts';
export { inVocabulary, reword } from './vocabulary.ts';
export type { Replacements, Vocabulary } from './vocabulary.ts';
