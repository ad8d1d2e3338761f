/**
 * `npm run translations` lists the translations that are missing, outdated or left over, and exits with 1 if there are
 * any. After updating a translation, record that with `npm run translations -- --accept NAME`. The start of a name is
 * enough, and `--accept` alone records all.
 */
import { pageWords, translate } from '@lockstep/cli/language/translate';
import { CHINESE } from '@lockstep/cli/language/zh-cn';
import { writeWhole } from '@lockstep/files';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { checkText, documentsIn } from '../documents.ts';
import { filesIn, ROOT } from '../files.ts';
import { canProduce, missingTexts, unusedKeys } from './dictionaries.ts';
import { literalsIn } from './literals.ts';
import { checkTranslations, originalOf } from './pages.ts';
import { checkShortCourseComments } from './short-course-comments.ts';
import { checkTables, englishTables, sentencesOf } from './tables.ts';
import { englishTexts } from './texts.ts';
import { accepted, outdated, type Versions } from './versions.ts';

const LANGUAGE = 'zh-CN';
const DICTIONARIES = join(ROOT, 'tools/cli/src/language/zh-cn');
const VERSIONS = join(import.meta.dirname, `${LANGUAGE}.json`);
/** Commander's own messages are in the dictionaries, too. */
const COMMANDER = join(ROOT, 'node_modules/commander/lib');

const read = (path: string): string => readFileSync(path, 'utf8');
const nameOf = (path: string): string => relative(ROOT, path).replaceAll('\\', '/');

async function checkDictionaries(): Promise<string[]> {
  const texts = await englishTexts(ROOT);
  const commander = filesIn(COMMANDER).flatMap((path) => literalsIn(path, read(path)));
  const english = [...texts, ...commander].map(({ text }) => text.replace(/^error: /, ''));
  const missing = missingTexts(texts, (text, dictionary) => {
    if (dictionary === 'lesson') return Object.hasOwn(CHINESE.lessons ?? {}, text);
    if (dictionary === 'page')
      return [pageWords(LANGUAGE), CHINESE.site].some((words) => Object.hasOwn(words, text));
    if (CHINESE.texts.has(text)) return true;
    if (dictionary === 'comment') return false;
    return translate(text, LANGUAGE) !== text || CHINESE.sentences.some(([key]) => canProduce(text, key));
  });
  const leftOver = filesIn(DICTIONARIES)
    .filter((path) => path.endsWith('.json'))
    .flatMap((path) =>
      unusedKeys(Object.keys(JSON.parse(read(path)) as object), english).map(
        (key) => `left over  ${nameOf(path)}  ${JSON.stringify(key)}`,
      ),
    );
  return [...missing, ...leftOver];
}

const { values, positionals } = parseArgs({
  options: { accept: { type: 'boolean' } },
  allowPositionals: true,
});
const pages = documentsIn(ROOT).filter((path) => originalOf(path) !== undefined);
const tables = await englishTables(ROOT);
const translated = sentencesOf(CHINESE.tables);
const originals = new Map([
  ...[...sentencesOf(tables)].filter(([id]) => translated.has(id)),
  ...pages.flatMap((path) => {
    const original = originalOf(path) ?? '';
    return existsSync(original) ? [[nameOf(path), read(original)] as const] : [];
  }),
]);
const versions = JSON.parse(read(VERSIONS)) as Versions;

if (values.accept === true) {
  const now = accepted(originals, versions, positionals.length === 0 ? [''] : positionals);
  writeWhole(VERSIONS, `${JSON.stringify(now, undefined, 2)}\n`);
} else {
  const problems = [
    ...checkTables(tables, CHINESE.tables),
    ...(await checkDictionaries()),
    ...checkShortCourseComments(ROOT),
    ...[...pages.flatMap((path) => checkText(ROOT, path)), ...checkTranslations(ROOT, pages)].map(
      (problem) => `outdated   ${problem}`,
    ),
    ...outdated(originals, versions).map(
      (name) => `outdated   ${name}  The English text has changed: update the translation, then --accept it.`,
    ),
  ];
  console.log(problems.length === 0 ? 'All translations are up to date.' : problems.join('\n'));
  process.exitCode = problems.length === 0 ? 0 : 1;
}
