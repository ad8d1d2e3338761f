/* A course's README. Its prose comes from `docs`, where it's translated. */
import type { Text } from '@lockstep/sentences';
import type { CourseTerms, LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { goFolders } from '../../labs/go-course.ts';
import type { Language } from '../../language/language.ts';
import { translate } from '../../language/translate.ts';
import { codeList, docsPath, fileName, forCourse, languagesOf, readDocsPage } from './docs-pages.ts';
import type { Texts } from './merge.ts';

/** In the page, this row stands for the course's labs. */
const SAMPLE_ROW = /^\| Raft \|.*/m;
/** These names stand for the first lab and its first assignment. */
const SAMPLE_NAMES = /\b(raft|lab3a)\b/g;
const TABLE_START = /^(?=\|)/m;
/** A link to another page of `docs`. */
const DOCS_LINK = /(?<=\]\()([\w-]+)\.md/g;

const OTHER_LANGUAGES =
  '[简体中文](README.zh-CN.md). For Chinese output, add `--lang zh-CN` to any `lockstep` command.';

/** What a README depends on. */
interface Course {
  readonly labs: readonly LabInfo[];
  readonly terms: ReadonlyMap<string, CourseTerms>;
  /** The year of MIT's skeleton, if any of the labs is in Go. */
  readonly year: string | undefined;
}

/** Returns the README in every language, by path. */
export function readmeTexts(course: Course): Texts {
  const name = course.year === undefined ? 'typescript-course' : 'go-course';
  return new Map(
    languagesOf(name).map((language) => [
      fileName('README', language),
      readme(readDocsPage(name, language), course, language),
    ]),
  );
}

function readme(page: string, { labs, terms, year }: Course, language: Language): string {
  const localized = (text: Text): string => translate(text, language);
  const namesOf = (lab: string): string[] =>
    terms.get(lab)?.assignments?.map(({ assignment = lab }) => assignment) ?? [lab];
  const foldersOf = ({ id }: LabInfo): readonly string[] => (year === undefined ? [] : goFolders(id, year));
  const inGo = labs.filter((lab) => foldersOf(lab).length > 0);
  const rows = labs.map((lab) => {
    const [handout, code] = inGo.includes(lab)
      ? [fileName('go', language), foldersOf(lab)]
      : [handoutOf(lab, language), [`work/${lab.id}/${lab.entry}`]];
    const commands = namesOf(lab.id).map((name) => `npx lockstep test ${name}`);
    return `| [${localized(lab.title)}](labs/${lab.id}/${handout}) | ${codeList(code)} | ${codeList(commands)} |`;
  });
  const id = (inGo[0] ?? labs[0])?.id ?? 'raft';
  const [assignment = id] = namesOf(id);
  const body = forCourse(page)
    .replace(SAMPLE_NAMES, (name) => (name === 'raft' ? id : assignment))
    .replace(DOCS_LINK, (_, name: string) => docsPath(name, language))
    .replace(TABLE_START, `${localized(OTHER_LANGUAGES)}\n\n`)
    .replace(SAMPLE_ROW, () => rows.join('\n'));
  const isMixed = inGo.length > 0 && inGo.length < labs.length;
  const onTypeScript = isMixed ? page.slice(page.lastIndexOf('\n## ') + 1) : '';
  return `# ${localized('Distributed systems: the labs')}\n\n${body}${onTypeScript}`.trimEnd() + '\n';
}

/** A teacher's own lab may have only an English handout. */
function handoutOf({ folder }: LabInfo, language: Language): string {
  const translated = fileName('README', language);
  return existsSync(join(folder, translated)) ? translated : 'README.md';
}
