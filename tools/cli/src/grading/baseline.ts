/* Collects the code that a class is compared with, and the code that it was given. */
import { msg, type Text } from '@lockstep/sentences';
import {
  GradingError,
  findSubmissions,
  ownCode,
  type Baseline,
  type KnownCode,
  type ReadConfig,
} from '@lockstep/grader';
import { engine } from '@lockstep/runs';
import { REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { releasedIn } from '../labs/solutions.ts';
import { sourcesUpTo, stagesOf, type Stage } from '../labs/worked-parts.ts';
import { readFiles, readText } from '../system/read-files.ts';
import { brokenLabs } from '../labs/broken-labs.ts';

type Files = KnownCode['files'];

/** Reads a lab's baseline. Throws `GradingError` or `NothingToGrade` if a folder in the settings is wrong. */
export async function baselineOf(
  lab: LabInfo,
  labs: readonly LabInfo[],
  read: ReadConfig,
): Promise<Baseline> {
  const { course, with: others = [], ignore = [] } = read.config.similarity ?? {};
  const find = (path: string): string => {
    const folder = resolve(read.folder, path);
    if (!existsSync(folder)) throw new GradingError(msg`similarity: there is no folder ${path}.`);
    return folder;
  };
  const known = await ourCode(lab, labs);
  const archives = [...new Set(others.map(find))];
  for (const folder of archives)
    known.push(...(await submissionsIn(folder, placeAmong(folder, archives), lab, labs)));
  const given = [...stockGiven(lab), ...(course === undefined ? [] : courseGiven(find(course), lab, labs))];
  for (const folder of ignore.map(find)) given.push(await sourcesIn(folder));
  return { known: known.filter(({ files, isNamed }) => isNamed ?? files.size > 0), given };
}

async function ourCode(lab: LabInfo, labs: readonly LabInfo[]): Promise<KnownCode[]> {
  const libraries = [lab.reference, ...Object.values(lab.libraries)].map((path) => dirname(path));
  const reference = [...new Set(libraries)].flatMap((folder) =>
    [...codeIn(folder)].map(([path, text]) => [`${basename(dirname(folder))}/${path}`, text] as const),
  );
  const known: KnownCode[] = [
    ...stagesOf(lab).map(knownStage),
    { title: 'our reference solution', name: 'lockstep-reference', files: new Map(reference) },
  ];
  const examples = join(REPO_ROOT, 'examples/submissions');
  const ids = [...labs.map(({ id }) => id), ...brokenLabs.keys()];
  // One example may solve several labs, and the examples of the other folders have no entry file for this one.
  const folders = foldersIn(examples).filter(
    (one) => basename(one) === lab.id || !ids.includes(basename(one)),
  );
  for (const path of [...folders.flatMap(foldersIn), join(REPO_ROOT, 'tools/go/example')].filter(
    existsSync,
  )) {
    const name = path.startsWith(examples) ? basename(path) : 'go';
    known.push(knownExample(name, await codeOf({ name, path }, lab, labs)));
  }
  return known;
}

function knownExample(name: string, files: KnownCode['files']): KnownCode {
  return { title: msg`our solution in the example ${name}`, name: `lockstep-example-${name}`, files };
}

/** Returns as many of a path's parent folders as tell it from the other paths, such as `2025/`. */
export function placeAmong(path: string, all: readonly string[]): string {
  const endOf = (one: string, parents: number): string =>
    one
      .split(sep)
      .slice(-parents - 1)
      .join('/');
  let parents = 0;
  const isAlike = (other: string): boolean =>
    other !== path && endOf(other, parents) === endOf(path, parents);
  while (all.some(isAlike)) parents++;
  return endOf(path, parents).slice(0, -basename(path).length);
}

async function submissionsIn(
  folder: string,
  place: string,
  lab: LabInfo,
  labs: readonly LabInfo[],
): Promise<KnownCode[]> {
  const { submissions } = await findSubmissions(engine, [folder], labs, [lab]);
  const known: KnownCode[] = [];
  for (const { name, handin, isNamedAlone } of submissions) {
    const title = place + (isNamedAlone === true ? name : `${basename(folder)}/${name}`);
    known.push({ title, name: title, files: await codeOf(handin, lab, labs), isNamed: true });
  }
  return known;
}

async function codeOf(
  location: Parameters<typeof engine.readSubmission>[0],
  lab: LabInfo,
  labs: readonly LabInfo[],
): Promise<Files> {
  const read = await engine.readSubmission(location);
  return read.ok ? ownCode(lab, labs, read.sources) : new Map();
}

function stockGiven({ folder }: LabInfo): Files[] {
  return [codeIn(join(folder, 'starter')), snippetsIn(folder)];
}

/** A later lab may start from an earlier one, so the released solutions of all labs count. */
function courseGiven(course: string, lab: LabInfo, labs: readonly LabInfo[]): Files[] {
  if (!existsSync(join(course, 'labs')))
    throw new GradingError(msg`similarity: ${course} isn't a course created by "lockstep course".`);
  const sources = Object.entries(releasedIn(course)).flatMap(([id, part]) =>
    labs.flatMap((one) => (one.id === id ? sourcesUpTo(one, part) : [])),
  );
  return [
    codeIn(join(course, 'work', lab.id)),
    snippetsIn(join(course, 'labs', lab.id)),
    new Map(sources.map((text, i) => [`${i}.ts`, text])),
  ];
}

/** Later steps rewrite earlier ones, so a copy of one part may have little in common with the finished solution. */
function knownStage({ part, version, example, files }: Stage): KnownCode {
  if (example !== undefined) return knownExample(example, new Map(Object.entries(files)));
  const title = part === undefined ? 'our worked solution' : msg`our worked solution up to part ${part}`;
  const releasedTitle = (release: string): Text =>
    part === undefined
      ? msg`our worked solution from ${release}`
      : msg`our worked solution from ${release} up to part ${part}`;
  const name = part === undefined ? 'lockstep-worked-solution' : `lockstep-worked-part-${part}`;
  return {
    title: version === undefined ? title : releasedTitle(version),
    name: version === undefined ? name : `${name}-${version}`,
    files: new Map(Object.entries(files)),
  };
}

/** A snippet may be a whole file, some statements or some methods, so it's read both in a class and on its own. */
function snippetsIn(folder: string): Files {
  const handouts = existsSync(folder)
    ? readdirSync(folder).filter((name) => /^README.*\.md$/.test(name))
    : [];
  const snippets = handouts.flatMap((name) => [
    ...readText(join(folder, name)).matchAll(/^ *```(ts|typescript|go)\n([^]*?)^ *```/gm),
  ]);
  return new Map(
    snippets.flatMap(([, language, code = ''], i): [string, string][] =>
      language === 'go'
        ? [[`${i}.go`, code]]
        : [
            [`${i}.ts`, code],
            [`${i}-methods.ts`, `class Snippet {${code}}`],
          ],
    ),
  );
}

function codeIn(folder: string): Files {
  const files = Object.entries(existsSync(folder) ? readFiles(folder) : {});
  return new Map(files.filter(([path]) => isCode(path) && !path.startsWith('.')));
}

async function sourcesIn(path: string): Promise<Files> {
  const read = await engine.readSubmission({ name: basename(path), path });
  if (!read.ok) throw new GradingError(msg`similarity: can't read ${path}. ${read.message}`);
  return new Map(read.sources.files.entries().filter(([file]) => isCode(file)));
}

function isCode(path: string): boolean {
  return /\.(m?ts|go)$/.test(path);
}

function foldersIn(folder: string): string[] {
  const items = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  return items.flatMap((item) => (item.isDirectory() ? join(folder, item.name) : []));
}
