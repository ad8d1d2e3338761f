import { renderDocument, renderHandout, type Setting } from '@lockstep/site';
import {
  API_FOLDER,
  type Catalogue,
  type LabContent,
  type Part,
  type StepSummary,
  type Types,
} from '@lockstep/site/formats';
import { dependencyFolder, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Language } from '../language/language.ts';
import { siteWords, speech } from '../language/translate.ts';
import { contractFiles, starterFiles } from '../new/new.ts';
import { said } from '../shared/io.ts';
import { submissionCompilerOptions } from '../shared/submission-types.ts';
import { findHandout } from '../test/handout-order.ts';
import type { ShownRuns } from './shown-runs.ts';

/**
 * Returns the site's texts in one language, keyed by file name.
 *
 * @param help the site's lists of mistakes and its solutions, by asset name.
 */
export function textsIn(
  language: Language,
  labs: readonly LabInfo[],
  shown: ShownRuns,
  help: ReadonlyMap<string, unknown> = new Map(),
): Map<string, object> {
  const io = speech(language);
  const say = (text: string): string => said(io, text);
  const course = firstThere([language, ''].map((folder) => join(REPO_ROOT, 'docs', folder, 'course.md')));
  const routes = new Map(labs.map(({ id }) => [id, `#/lab/${id}`]));
  if (course !== undefined) routes.set('course', '#/course');
  const settingOf = (name: string): Setting => ({
    route: routes.get(name) ?? '',
    routes,
    say: (text) => siteWords(language)[text] ?? text,
    actionOf: (command) => shown.actionOf(command, name, say),
    hasAsset: (asset) => help.has(asset),
  });
  const contentOf = (lab: LabInfo): LabContent => {
    const [parts, starter] = [partsOf(lab, say), starterFiles(io, lab)];
    const [path, original] = [findHandout(lab, language), findHandout(lab)];
    const handout = { title: say(lab.title), path, original, parts, starter };
    return { ...renderHandout(handout, settingOf(lab.id)), parts, starter };
  };
  const contents = new Map(labs.map((lab) => [lab.id, contentOf(lab)]));
  const catalogue: Catalogue = {
    labs: labs.map(({ id, title, entry, layers }) => ({
      id,
      title: say(title),
      entry,
      layers,
      steps: stepSummaries(contents.get(id)),
    })),
    demos: shown.demos(say),
    words: siteWords(language),
  };
  const contracts = Object.entries(contractFiles(io)).map(([path, text]) => [`${API_FOLDER}/${path}`, text]);
  const types: Types = {
    options: submissionCompilerOptions(`/${API_FOLDER}`),
    files: { ...declarationsOf('es2023'), ...Object.fromEntries(contracts) },
  };
  return new Map<string, object>([
    ['catalogue.json', catalogue],
    ['types.json', types],
    ...(course === undefined ? [] : [['course.json', renderDocument(course, settingOf('course'))] as const]),
    ...[...contents].map(([id, content]) => [`${id}.json`, content] as const),
  ]);
}

function partsOf({ firstSteps, parts }: LabInfo, say: (text: string) => string): Part[] {
  return [...(firstSteps === undefined ? [] : [firstSteps]), ...parts].map((part) => ({
    id: part.id,
    title: say(part.title),
    tests: part.tests.map(({ id, title, about, points, avoidable = [] }) => ({
      id,
      title: say(title),
      about: say(about),
      points: part === firstSteps ? 0 : points,
      avoidable,
    })),
  }));
}

function stepSummaries(content: LabContent | undefined): StepSummary[] {
  const steps = content?.pages.flatMap(({ step }) => step ?? []) ?? [];
  return steps.map(({ id, part, points }) => ({ id, part, points }));
}

function firstThere(paths: readonly string[]): string | undefined {
  return paths.find((path) => existsSync(path));
}

/** Returns one of TypeScript's built-in declaration files, along with the files that it references. */
function declarationsOf(library: string): Record<string, string> {
  const files: Record<string, string> = {};
  const names = new Set([library]);
  for (const name of names) {
    const path = `lib/lib.${name}.d.ts`;
    files[path] = readFileSync(join(dependencyFolder('typescript'), path), 'utf8');
    for (const [, other = ''] of files[path].matchAll(/^\/\/\/ <reference lib="(.*)"/gm)) names.add(other);
  }
  return files;
}
