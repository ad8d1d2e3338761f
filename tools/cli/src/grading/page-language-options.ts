import type { PageLocalizer } from '@lockstep/grader';
import { inLanguage } from '../language/page-language.ts';
import type { Io } from '../terminal/io.ts';

/** Returns the language options for the grader's pages. Empty for English. */
export function pageLanguageOptions(io: Io): { readonly localizer?: PageLocalizer } {
  const { page, say } = io;
  if (page === undefined || say === undefined) return {};
  return { localizer: { tag: page.tag, say, sayRun: (view) => inLanguage(io, view) } };
}
