/* This module runs in the browser. The site loads it only if the reader's language isn't English. */
import type { RunTranslator } from '@lockstep/site/formats';
import { localize } from '../terminal/io.ts';
import { languageNamed } from './language.ts';
import { inLanguage, reportIn, wordsOf } from './page-language.ts';
import { localizerFor } from './translate.ts';

/** Translates runs just as the command line does. */
export function translatorFor(tag: string): RunTranslator {
  const io = localizerFor(languageNamed(tag) ?? 'en');
  return {
    view: (view) => inLanguage(io, view),
    report: (failure) => reportIn(io, failure),
    text: (text) => localize(io, text),
    words: (phrases) => wordsOf(io, phrases),
  };
}
