import { renderDocument } from '@lockstep/site';
import {
  API_FOLDER,
  type Catalogue,
  type Document,
  type LabContent,
  type Types,
} from '@lockstep/site/formats';
import { dependencyFolder, IS_CHECKOUT, REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Language } from '../language/language.ts';
import { siteWords, speech } from '../language/translate.ts';
import { contractFiles, starterFiles } from '../new/new.ts';
import { said } from '../shared/io.ts';
import { submissionCompilerOptions } from '../shared/submission-types.ts';
import type { ShownRuns } from './shown-runs.ts';

/** Returns the site's texts in one language, keyed by file name. */
export function textsIn(language: Language, labs: readonly LabInfo[], shown: ShownRuns): Map<string, object> {
  const io = speech(language);
  const say = (text: string): string => said(io, text);
  const course = firstThere([language, ''].map((folder) => join(REPO_ROOT, 'docs', folder, 'course.md')));
  const routes = new Map(labs.map(({ id }) => [id, `#/lab/${id}`]));
  if (course !== undefined) routes.set('course', '#/course');
  const render = (path: string, name: string): Document =>
    renderDocument(path, {
      route: routes.get(name) ?? '',
      routes,
      say: (text) => siteWords(language)[text] ?? text,
      actionOf: (command) => shown.actionOf(command, name, say),
    });
  const contentOf = (lab: LabInfo): LabContent => {
    const handout = handoutOf(lab, language);
    return {
      handout: handout === undefined ? { html: '', actions: [] } : render(handout, lab.id),
      parts: [...(lab.firstSteps === undefined ? [] : [lab.firstSteps]), ...lab.parts].map((part) => ({
        id: part.id,
        title: say(part.title),
        tests: part.tests.map(({ id, title, about }) => ({ id, title: say(title), about: say(about) })),
      })),
      starter: starterFiles(io, lab),
    };
  };
  const catalogue: Catalogue = {
    labs: labs.map(({ id, title, entry, layers }) => ({ id, title: say(title), entry, layers })),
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
    ...(course === undefined ? [] : [['course.json', render(course, 'course')] as const]),
    ...labs.map((lab) => [`${lab.id}.json`, contentOf(lab)] as const),
  ]);
}

/** A course's repository has its own copy of each handout, which the teacher may have edited. */
function handoutOf({ id, folder }: LabInfo, language: Language): string | undefined {
  const folders = IS_CHECKOUT ? [folder] : [resolve('labs', id), folder];
  return firstThere(
    folders.flatMap((one) => [`README.${language}.md`, 'README.md'].map((name) => join(one, name))),
  );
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
