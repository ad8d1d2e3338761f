/* The pages of a course in Go. Their prose comes from `docs`, where it's translated. */
import { msg, type Text } from '@lockstep/sentences';
import { ANY_EDITION } from '@lockstep/grader/run/class-edition';
import type { CourseTerms, LabInfo } from '@lockstep/test-harness/runner';
import { posix } from 'node:path';
import { goFolders } from '../../labs/go-course.ts';
import { LANGUAGES, type Language } from '../../language/language.ts';
import { translate } from '../../language/translate.ts';
import { codeList, docsPath, fileName, forCourse, languagesOf, readDocsPage } from './docs-pages.ts';
import { assignmentsText, layerRules, RELATIVE_LINK, STUDENT_PAGES } from './handouts.ts';
import type { Texts } from './merge.ts';
import { sentencesOf } from '../../labs/course-scoring.ts';

const MIT = 'https://pdos.csail.mit.edu/6.824/';
const HANDOUT = /^labs\/[^/]+\/README\./;

/** What a lab's page depends on. */
interface GoCourse {
  readonly terms: ReadonlyMap<string, CourseTerms>;
  readonly year: string;
  readonly language: Language;
}

/** Returns the reference page and a page for each lab in Go, in every language and by path. */
export function goTexts(
  labs: readonly LabInfo[],
  terms: ReadonlyMap<string, CourseTerms>,
  year: string,
): Texts {
  const texts = new Map<string, string>();
  for (const language of languagesOf('go-course')) {
    const course = { terms, year, language };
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

/** A course has no global command, and none of the pages that `docs/go.md` links to. */
function referencePage(language: Language): string {
  const sections = forCourse(readDocsPage('go', language))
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
