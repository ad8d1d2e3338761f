import { workedSteps } from '@lockstep/handouts/worked-solution';
import {
  readStops,
  renderDocument,
  renderHandout,
  stopContent,
  type Playground,
  type Setting,
} from '@lockstep/site';
import { readDocument, renderText } from '@lockstep/site/build/markdown';
import { API_FOLDER } from '@lockstep/handouts/files';
import { QUESTIONS, SHORT_COURSE } from '@lockstep/handouts/course';
import {
  FAMOUS_FAILURE,
  PLAYGROUND_WORDS_ASSET,
  stopId,
  type Catalogue,
  type Document,
  type LabContent,
  type Part,
  type Question,
  type LabSummary,
  type Types,
} from '@lockstep/site/formats';
import { type LabInfo } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { summarize } from '../../labs/assignments.ts';
import { scoringOf } from '../../labs/course-scoring.ts';
import { findDocument } from '../../labs/documents.ts';
import { findHandout } from '../../labs/handout-order.ts';
import { explainedMistakes } from '../../labs/mistakes.ts';
import { isOnlyLayer } from '../../labs/offered-labs.ts';
import { starterFiles } from '../../labs/starter.ts';
import { readSolution, storedSteps } from '../../labs/stored.ts';
import type { Localizer } from '../../terminal/io.ts';
import { solutionTypes, submissionCompilerOptions } from '../../labs/submission-types.ts';
import { readWithheldTranslations } from '../../labs/withheld-translations.ts';
import { contractFiles } from '../../labs/work-settings.ts';
import { translatedWork } from '../../labs/worked-comments.ts';
import type { Language } from '../../language/language.ts';
import { wordsOf } from '../../language/page-language.ts';
import { siteWords, localizerFor } from '../../language/translate.ts';
import { localize } from '../../terminal/io.ts';
import { labFacts } from './lab-facts.ts';
import type { ShownRuns } from './shown-runs.ts';

/**
 * Returns the site's texts in one language, keyed by file name.
 *
 * @param help the site's lists of mistakes and its solutions, by asset name.
 * @param playgrounds have guides and recordings to translate.
 * @param hasSolutions includes the worked steps that this edition has, and the short course, which starts from them.
 */
export function textsIn(
  language: Language,
  labs: readonly LabInfo[],
  shown: ShownRuns,
  help: ReadonlyMap<string, unknown> = new Map(),
  playgrounds: readonly Playground[] = [],
  hasSolutions = true,
): Map<string, object> {
  const io = localizerFor(language);
  const translate = (text: string): string => localize(io, text);
  const documents = ['course', ...(hasSolutions ? [SHORT_COURSE] : []), 'go'].flatMap((name) => {
    const path = findDocument(name, language);
    return path === undefined ? [] : [{ name, path }];
  });
  const routes = new Map(labs.map(({ id }) => [id, `#/lab/${id}`]));
  for (const name of [QUESTIONS, ...documents.map((one) => one.name)]) routes.set(name, `#/${name}`);
  const settingOf = (name: string): Setting => ({
    route: routes.get(name) ?? '',
    routes,
    translate: (text) => siteWords(language)[text] ?? text,
    actionOf: (command) => shown.actionOf(command, name, translate),
    hasAsset: (asset) => help.has(asset),
  });
  const contentOf = (lab: LabInfo): LabContent => {
    const [parts, starter] = [partsOf(lab, translate), starterFiles(io, lab)];
    const [path, original] = [findHandout(lab, language), findHandout(lab)];
    const worked = hasSolutions ? workedOf(lab) : [];
    const handout = { title: translate(lab.title), path, original, parts, starter, worked };
    return {
      ...renderHandout(handout, settingOf(lab.id)),
      parts,
      starter,
      mistakeTexts: hasSolutions ? mistakeTextsOf(lab, language) : {},
      course: lab.course,
      solved: hasSolutions ? storedSteps(lab.folder) : [],
    };
  };
  const contents = new Map(labs.map((lab) => [lab.id, contentOf(lab)]));
  const stops = hasSolutions ? stopsOf(language, labs, contents, settingOf) : [];
  const { front, rest } = splitWords(language, playgrounds);
  const catalogue: Catalogue = {
    labs: labs.map((lab) => ({
      id: lab.id,
      title: translate(lab.title),
      entry: lab.entry,
      layers: lab.layers,
      standIns: lab.standIns,
      ...(isOnlyLayer(lab) && { isOnlyLayer: true }),
      ...(scoringOf(lab).layers === 'own' && { isGradedOnOwn: true }),
      assignments: lab.course?.assignments?.map(summarize),
      ...planOf(contents.get(lab.id)),
      questions: questionsOf(contents.get(lab.id)),
      ...labFacts(lab.id, textOf(findHandout(lab)), textOf(findDocument('course', 'en'))),
    })),
    demos: shown.demos(translate),
    stops: stops.flatMap(([, { stop }]) => stop ?? []),
    words: front,
  };
  return new Map<string, object>([
    ['catalogue.json', catalogue],
    ...(language === 'en' ? [] : [[PLAYGROUND_WORDS_ASSET, rest] as const]),
    ['types.json', editorTypes(io)],
    ...documents.map(({ name, path }) => [`${name}.json`, renderPage(name, path, settingOf(name))] as const),
    ...[...contents, ...stops].map(([id, content]) => [`${id}.json`, content] as const),
  ]);
}

/** Separates the translations that the front page may need from those of the playgrounds that it doesn't show. */
function splitWords(
  language: Language,
  playgrounds: readonly Playground[],
): Record<'front' | 'rest', Catalogue['words']> {
  if (language === 'en') return { front: {}, rest: {} };
  const io = localizerFor(language);
  const famous = playgrounds.find(({ lab }) => lab === 'raft')?.recordings[FAMOUS_FAILURE];
  const phrases = playgrounds.flatMap(({ recordings }) =>
    Object.values(recordings).flatMap((run) => run.phrases),
  );
  // A guide's short names may also be texts of the page, so only its sentences move.
  const sentences = new Set(
    playgrounds.flatMap(({ lab, guide: { about, needs, glossary, challenges } }) =>
      lab === 'raft'
        ? []
        : [
            about,
            needs,
            ...glossary,
            ...challenges.flatMap(({ goal, hint, lesson }) => [goal, hint, lesson]),
          ],
    ),
  );
  const { front = [], rest = [] } = Object.groupBy(Object.entries(siteWords(language)), ([text]) =>
    sentences.has(text) ? 'rest' : 'front',
  );
  return {
    front: { ...wordsOf(io, famous?.phrases ?? []), ...io.page?.words, ...Object.fromEntries(front) },
    rest: { ...wordsOf(io, phrases), ...Object.fromEntries(rest) },
  };
}

function editorTypes(io: Localizer): Types {
  const files = Object.entries(solutionTypes(contractFiles(io)));
  return {
    options: submissionCompilerOptions(`/${API_FOLDER}`),
    files: Object.fromEntries(files.map(([path, text]) => [`${API_FOLDER}/${path}`, text])),
  };
}

function mistakeTextsOf({ folder }: LabInfo, language: Language): Record<string, string> {
  if (language === 'en') return {};
  const io = localizerFor(language);
  const titles = explainedMistakes(folder).map(({ title }) => [title, localize(io, title)] as const);
  return Object.fromEntries([...titles, ...readWithheldTranslations(folder, 'mistakes', language)]);
}

function workedOf({ folder }: LabInfo): ReturnType<typeof workedSteps> {
  return storedSteps(folder).length === 0 ? [] : workedSteps(readSolution(folder));
}

/** Returns the content of each stop whose lab and solution the site has. */
function stopsOf(
  language: Language,
  labs: readonly LabInfo[],
  contents: ReadonlyMap<string, LabContent>,
  settingOf: (lab: string) => Setting,
): (readonly [id: string, LabContent])[] {
  const document = findDocument(SHORT_COURSE, language);
  return (document === undefined ? [] : readStops(document)).flatMap((stop) => {
    const [whole, lab] = [contents.get(stop.lab), labs.find(({ id }) => id === stop.lab)];
    const step = lab && workedOf(lab).find(({ id }) => id === stop.step);
    const code = step && translatedWork(lab.folder, language, step.before);
    const content = whole && code && stopContent(stop, whole, code, settingOf(stop.lab));
    return content ? [[stopId(stop.lab), content] as const] : [];
  });
}

function partsOf({ firstSteps, parts }: LabInfo, translate: (text: string) => string): Part[] {
  return [...(firstSteps === undefined ? [] : [firstSteps]), ...parts].map((part) => ({
    id: part.id,
    title: translate(part.title),
    tests: part.tests.map(({ id, title, about, points, avoidable = [], general, safety }) => ({
      id,
      title: translate(title),
      about: translate(about),
      points: part === firstSteps ? 0 : points,
      avoidable,
      general,
      ...(safety && { safety }),
    })),
  }));
}

/** Returns what the front page needs to compute a lab's progress. */
function planOf(content: LabContent | undefined): Pick<LabSummary, 'steps' | 'course'> {
  const steps = content?.pages.flatMap(({ step }) => step ?? []) ?? [];
  const points = new Map(content?.parts.flatMap(({ tests }) => tests.map((test) => [test.id, test.points])));
  const summaries = steps.map(({ id, part, tests, isRequired }) => ({
    id,
    part,
    tests: Object.fromEntries(tests.map((test) => [test, points.get(test) ?? 0])),
    ...(isRequired === true && { isRequired }),
  }));
  return { steps: summaries, course: content?.course };
}

function questionsOf(content: LabContent | undefined): Question[] {
  const pages = content?.pages.filter(({ step }) => step !== undefined) ?? [];
  return pages.flatMap(({ title, step }, i) => {
    if (step?.question === undefined) return [];
    // A course has only the solutions that its teacher has released.
    const canStart = content?.solved?.includes(pages[i - 1]?.step?.id ?? '') === true;
    return { step: step.id, title, html: step.question, canStart };
  });
}

function renderPage(name: string, path: string, setting: Setting): Document {
  // Each stop shows its own section.
  if (name === SHORT_COURSE)
    return renderText(readDocument(path, setting).replace(/^## [^]*/m, ''), path, setting);
  if (name !== 'go') return renderDocument(path, setting);
  // Go solutions run only on the command line, so their page keeps its commands.
  return renderText(textOf(path), path, { ...setting, actionOf: () => undefined });
}

function textOf(path: string | undefined): string {
  return path === undefined ? '' : readFileSync(path, 'utf8');
}
