import type { Files } from '@lockstep/handouts/files';
import type { Language } from '../language/language.ts';
import { localizerFor } from '../language/translate.ts';
import { localize } from '../terminal/io.ts';
import { withComments } from './comments.ts';
import { readWithheldTranslations } from './withheld-translations.ts';

/** Translates the comments in a version of a lab's worked solution, including those that came with the starter. */
export function translatedWork(labFolder: string, language: Language, files: Files): Files {
  const comments = readWithheldTranslations(labFolder, 'comments', language);
  const io = localizerFor(language);
  const translate = (text: string): string => comments.get(text) ?? localize(io, text);
  return Object.fromEntries(
    Object.entries(files).map(([path, source]) => [path, withComments(source, translate)]),
  );
}
