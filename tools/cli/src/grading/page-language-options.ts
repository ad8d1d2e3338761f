import type { PageLocalizer } from '@lockstep/grader';
import { inLanguage } from '../language/page-language.ts';
import type { Io } from '../terminal/io.ts';

/** Returns the language options for the grader's pages. Empty for English. */
export function pageLanguageOptions(io: Io): { readonly localizer?: PageLocalizer } {
  const { page, translate } = io;
  if (page === undefined || translate === undefined) return {};
  return { localizer: { tag: page.tag, translate, localizeRun: (view) => inLanguage(io, view) } };
}
