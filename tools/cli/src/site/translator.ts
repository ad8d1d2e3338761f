/* This module runs in the browser. The site loads it only if the reader's language isn't English. */
import type { RunTranslator } from '@lockstep/site/formats';
import { languageNamed } from '../language/language.ts';
import { speech } from '../language/translate.ts';
import { said, saidVerdict } from '../shared/io.ts';
import { inLanguage, reportIn, wordsOf } from '../shared/page-language.ts';

/** Translates runs just as the command line does. */
export function translatorFor(tag: string): RunTranslator {
  const io = speech(languageNamed(tag) ?? 'en');
  return {
    view: (view) => inLanguage(io, view),
    verdict: (verdict) => saidVerdict(io, verdict),
    report: (failure) => reportIn(io, failure),
    text: (text) => said(io, text),
    words: (phrases) => wordsOf(io, phrases),
  };
}
