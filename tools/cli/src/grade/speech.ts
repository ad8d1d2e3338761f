import type { PageSpeech } from '@lockstep/grader';
import type { Io } from '../shared/io.ts';
import { inLanguage } from '../shared/page-language.ts';

/** Returns the language options for the grader's pages. Empty for English. */
export function speechOf(io: Io): { readonly speech?: PageSpeech } {
  const { page, say } = io;
  if (page === undefined || say === undefined) return {};
  return { speech: { tag: page.tag, say, sayRun: (view) => inLanguage(io, view) } };
}
