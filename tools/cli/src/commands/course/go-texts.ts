/* The README and the pages of a course in Go. Their prose comes from `docs`, where it's translated. */
import { msg, type Text } from '@lockstep/sentences';
import { ANY_EDITION } from '@lockstep/grader/run/class-edition';
import { REPO_ROOT, type CourseTerms, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { goFolders } from '../../labs/go-course.ts';
import { LANGUAGES, type Language } from '../../language/language.ts';
import { translate } from '../../language/translate.ts';
import { readText } from '../../system/read-files.ts';
import { assignmentsText, layerRules, RELATIVE_LINK, STUDENT_PAGES } from './handouts.ts';
import type { Texts } from './merge.ts';
import { sentencesOf } from '../../labs/course-scoring.ts';

/** The part of a page in `docs` that students get. */
const FOR_COURSE = /<!-- course -->\n([^]*?)<!-- \/course -->\n/g;
/** In `docs/go-course.md`, this row stands for the course's labs. */
const SAMPLE_ROW = /^\| Raft \|.*/m;
/** This name stands for the first assignment in Go. */
const SAMPLE_NAME = 'lab3a';
const MIT = 'https://pdos.csail.mit.edu/6.824/';
const HANDOUT = /^labs\/[^/]+\/README\./;

/** What these texts depend on. */
interface GoCourse {
  readonly labs: readonly LabInfo[];
  readonly terms: ReadonlyMap<string, CourseTerms>;
  readonly year: string;
  readonly language: Language;
}

/** Returns the README, the reference page and a page for each lab in Go, in every language and by path. */
export function goTexts(
  labs: readonly LabInfo[],
  terms: ReadonlyMap<string, CourseTerms>,
  year: string,
): Texts {
  const texts = new Map<string, string>();
  for (const language of LANGUAGES.filter((one) => existsSync(join(REPO_ROOT, docsPath('go-course', one))))) {
    const course = { labs, terms, year, language };
    texts.set(fileName('README', language), readme(course));
    texts.set(docsPath('go', language), referencePage(language));
    for (const lab of labs.filter(({ id }) => goFolders(id, year).length > 0))
      texts.set(`labs/${lab.id}/${fileName('go', language)}`, labPage(lab, course));
  }
  return texts;
}

/**
 * Adds a note to each page for TypeScript that has a page for Go beside it. The site runs only TypeScript, so it omits
 * the note.
 */
export function withLinksToGo(texts: Texts): Texts {
  const marked = new Map(texts);
  for (const [path, text] of texts) {
    if (!STUDENT_PAGES.includes(path) && !HANDOUT.test(path)) continue;
    const language =
      LANGUAGES.find((one) => path.includes(`/${one}/`) || path.endsWith(`.${one}.md`)) ?? 'en';
    const page = HANDOUT.test(path) ? fileName('go', language) : 'go.md';
    if (!texts.has(posix.join(posix.dirname(path), page))) continue;
    const note = translate(
      msg`This page is for TypeScript. If you write Go, read [the page for Go](${page}).`,
      language,
    );
    marked.set(
      path,
      text.replace(/^# .*\n/, (title) => `${title}\n<!-- terminal -->\n\n> ${note}\n\n<!-- /terminal -->\n`),
    );
  }
  return marked;
}

function readme({ labs, terms, year, language }: GoCourse): string {
  const localized = (text: Text): string => translate(text, language);
  const namesOf = (lab: string): string[] =>
    terms.get(lab)?.assignments?.map(({ assignment = lab }) => assignment) ?? [lab];
  const inGo = labs.filter(({ id }) => goFolders(id, year).length > 0);
  const rows = labs.map((lab) => {
    const [page, code] = inGo.includes(lab)
      ? [fileName('go', language), goFolders(lab.id, year)]
      : [fileName('README', language), [`work/${lab.id}/${lab.entry}`]];
    const commands = namesOf(lab.id).map((name) => `npx lockstep test ${name}`);
    return `| [${localized(lab.title)}](labs/${lab.id}/${page}) | ${codeList(code)} | ${codeList(commands)} |`;
  });
  const [first = SAMPLE_NAME] = inGo.flatMap(({ id }) => namesOf(id));
  const page = readText(join(REPO_ROOT, docsPath('go-course', language)));
  const body = forCourse(page)
    .replaceAll(SAMPLE_NAME, first)
    .replaceAll('(go.md', `(${docsPath('go', language)}`)
    .replace(SAMPLE_ROW, () => rows.join('\n'));
  const onTypeScript = inGo.length === labs.length ? '' : page.slice(page.lastIndexOf('\n## ') + 1);
  return `# ${localized('Distributed systems: the labs')}\n\n${body}${onTypeScript}`.trimEnd() + '\n';
}

/** A course has no global command, and none of the pages that `docs/go.md` links to. */
function referencePage(language: Language): string {
  const sections = forCourse(readText(join(REPO_ROOT, docsPath('go', language))))
    .replace(/(?<=`|^ +)lockstep /gm, 'npx lockstep ')
    .replace(RELATIVE_LINK, '$1');
  return `# ${translate('Go in Lockstep: the reference', language)}\n\n${sections.trimEnd()}\n`;
}

/** MIT's handout describes the work, so this page has only what the course adds to it. */
function labPage({ id, title, layers }: LabInfo, { terms, year, language }: GoCourse): string {
  const localized = (text: Text): string => translate(text, language);
  const stated = terms.get(id);
  const own = stated && withoutLayerRules(stated, layers);
  const [folders, readmeFile] = [codeList(goFolders(id, year)), fileName('README', language)];
  const facts = [
    year === ANY_EDITION
      ? msg`Use the skeleton and handout of [MIT's labs](${MIT}), from any year.`
      : msg`Use the skeleton and handout of [MIT's labs](${MIT}), from the year ${year}.`,
    msg`Your code goes into ${folders}. [The README](../../${readmeFile}) shows how to test it and hand it in.`,
    ...(own?.assignments === undefined ? sentencesOf(own, 'summary') : []),
    ...sentencesOf(own, 'rules'),
    ...(layers.length > 0 ? ['The grader uses your own Raft, so a bug in it can cost points here too.'] : []),
  ];
  const list = facts.map((fact) => `- ${localized(fact)}\n`).join('') + assignmentsText(own, localized);
  const other = localized(
    msg`The grader also accepts TypeScript, which has [its own handout](${readmeFile}).`,
  );
  return `# ${localized(title)}\n\n${list}\n${other}\n`;
}

/** The setting `layers` applies only to TypeScript. A store in Go runs on the Raft that it imports. */
function withoutLayerRules(terms: CourseTerms, layers: readonly string[]): CourseTerms {
  const ofLayers = layerRules({ layers }, terms.scoring.layers);
  const phrases = new Map(terms.phrases);
  return {
    ...terms,
    rules: terms.rules.filter((rule) => !ofLayers.some(({ id }) => id === phrases.get(rule)?.id)),
    ...(terms.assignments && { assignments: terms.assignments.map((one) => withoutLayerRules(one, layers)) }),
  };
}

function forCourse(page: string): string {
  return [...page.matchAll(FOR_COURSE)].map(([, passage]) => passage).join('');
}

function codeList(items: readonly string[]): string {
  return items.map((item) => `\`${item}\``).join(', ');
}

function fileName(name: string, language: Language): string {
  return language === 'en' ? `${name}.md` : `${name}.${language}.md`;
}

function docsPath(name: string, language: Language): string {
  return language === 'en' ? `docs/${name}.md` : `docs/${language}/${name}.md`;
}
