/* The pages in `docs` that a course's own pages are made from. */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LANGUAGES, type Language } from '../../language/language.ts';
import { readText } from '../../system/read-files.ts';

const FOR_COURSE = /<!-- course -->\n([^]*?)<!-- \/course -->\n/g;

/** Lists the languages in which `docs` has a page. */
export function languagesOf(name: string): Language[] {
  return LANGUAGES.filter((language) => existsSync(join(REPO_ROOT, docsPath(name, language))));
}

/** Reads a whole page of `docs`. */
export function readDocsPage(name: string, language: Language): string {
  return readText(join(REPO_ROOT, docsPath(name, language)));
}

/** Returns the passages of a page that students get. */
export function forCourse(page: string): string {
  return [...page.matchAll(FOR_COURSE)].map(([, passage]) => passage).join('');
}

/** Formats each item as Markdown code. */
export function codeList(items: readonly string[]): string {
  return items.map((item) => `\`${item}\``).join(', ');
}

/** Names a page whose translations lie beside it, such as `README.zh-CN.md`. */
export function fileName(name: string, language: Language): string {
  return language === 'en' ? `${name}.md` : `${name}.${language}.md`;
}

/** Returns the path of a page in `docs`, which is the same in Lockstep and in a course. */
export function docsPath(name: string, language: Language): string {
  return language === 'en' ? `docs/${name}.md` : `docs/${language}/${name}.md`;
}
