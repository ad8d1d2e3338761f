/**
 * `npm run translations` lists the translations that are missing, outdated or left over, and exits with 1 if there are
 * any. After updating a translation, record that with `npm run translations -- --accept NAME`. The start of a name is
 * enough, and `--accept` alone records all.
 */
import { CHINESE } from '@lockstep/cli/language/zh-cn';
import { writeWhole } from '@lockstep/files';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { checkText, documentsIn } from '../documents.ts';
import { filesIn, ROOT } from '../files.ts';
import { checkDictionaries, type Dictionary } from './dictionaries.ts';
import { checkMistakeExplanations } from './mistakes.ts';
import { checkTranslations, originalOf } from './pages.ts';
import { checkShortCourseComments } from './short-course-comments.ts';
import { checkTables, englishTables, sentencesOf } from './tables.ts';
import { definedTexts, readSources, sourceTexts } from './texts.ts';
import { accepted, outdated, type Versions } from './versions.ts';

const LANGUAGE = 'zh-CN';
const DICTIONARIES = join(ROOT, 'tools/cli/src/language/zh-cn');
const VERSIONS = join(import.meta.dirname, `${LANGUAGE}.json`);
/** The dictionaries that aren't for the program's texts. */
const KINDS: Readonly<Record<string, Dictionary['kind']>> = {
  'counted.json': 'noun',
  'lessons.json': 'lesson',
  'page.json': 'page',
  'site.json': 'page',
};

const read = (path: string): string => readFileSync(path, 'utf8');
const nameOf = (path: string): string => relative(ROOT, path).replaceAll('\\', '/');

function readDictionaries(): Dictionary[] {
  return filesIn(DICTIONARIES)
    .filter((path) => path.endsWith('.json'))
    .map((path) => ({
      path: nameOf(path),
      kind: KINDS[basename(path)] ?? 'program',
      entries: JSON.parse(read(path)) as Dictionary['entries'],
    }));
}

async function checkTexts(): Promise<string[]> {
  const { texts, untagged } = sourceTexts(readSources(ROOT));
  return [...untagged, ...checkDictionaries([...texts, ...(await definedTexts(ROOT))], readDictionaries())];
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
    ...(await checkTexts()),
    ...checkShortCourseComments(ROOT),
    ...(await discoverLabs()).flatMap(checkMistakeExplanations),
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
