import { msg } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { prebuiltReference, type LabInfo } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { create } from 'tar';
import { importedLabs } from '../../labs/imported-labs.ts';
import { TARBALL_NAME } from '../../system/installation.ts';
import { tarballManifest } from '../../system/manifest.ts';
import { manifestOf, packageFiles } from '../../system/package-files.ts';
import { UsageError } from '../../terminal/exit.ts';
import { RELATIVE_LINK } from './handouts.ts';

/** The labs in the students' edition. */
export interface Edition {
  /** The labs that students write. The package contains no part of their references. */
  readonly own: readonly LabInfo[];
  /** Lower layers that students don't write. The package contains their compiled references. */
  readonly below: readonly LabInfo[];
  /** The paths of the worked steps that the teacher has released. */
  readonly released?: readonly string[];
  /** Texts to add to the package or to replace in it, by path. */
  readonly texts?: ReadonlyMap<string, string>;
}

/**
 * The files that a suite may import from another lab. This excludes the handout, because copying it would add that
 * lab to the course.
 */
const FOR_OTHER_SUITES =
  /^labs\/[^/]+\/(lab\.ts|package\.json|limits\.|(explain|judges|picture|src|suite)\/)/;

/** The other labs that a lab's adapter for Go imports. It's bundled on the student's machine, so they must be there. */
const IMPORTED_IN_GO: Readonly<Record<string, readonly string[]>> = { shardkv: ['kv', 'reshard'] };

/** Paths that students don't need, or that give away a solution. */
const NOT_FOR_STUDENTS = [
  /^(\.github|docs|examples|tools\/go\/example)\//,
  /^(CHANGELOG|labs\/README|tools\/go\/README)\.md$/,
  /^libs\/(?!(api|files|sentences|linearizability|guest-machine)\/)/,
  /^labs\/[^/]+\/(bugs|steps|mutants\.json|starter\/\.)/,
  /^dist\/programs\/(reference|log)-/,
  /^dist\/lib\/(systems\/|types\/libs\/(?!(api|files|sentences|linearizability|host)\/))/,
];

/**
 * Reports whether a file of the full package belongs in the students' edition.
 *
 * @param path relative to the package's root, with `/`.
 * @param shared the folders in `labs` that the course's suites import.
 */
export function isInEdition(
  path: string,
  { own, below, released = [] }: Edition,
  shared: readonly string[] = [],
): boolean {
  const labs = [...own, ...below].map(({ id }) => id);
  const compiled = below.map(referencePath);
  if (compiled.includes(path) || released.includes(path)) return true;
  if (NOT_FOR_STUDENTS.some((pattern) => pattern.test(path))) return false;
  const [, lab] =
    /^labs\/([^/]+)\//.exec(path) ?? /^dist\/programs\/(?:run|site-lab)-(.*?)-[0-9a-f]{16}/.exec(path) ?? [];
  if (lab !== undefined) return labs.includes(lab) || (shared.includes(lab) && FOR_OTHER_SUITES.test(path));
  // `lockstep mr` contains the MapReduce reference.
  const isMapReduce = /^(tools\/mr\/|dist\/programs\/mr-)/.test(path);
  return !isMapReduce || below.some(({ id }) => id === 'mapreduce');
}

/** Returns the path of a lab's compiled reference in the package. */
export function referencePath(lab: LabInfo): string {
  return prebuiltReference(lab, 'dist/programs').split(sep).join('/');
}

/** Lists the commands that can't work in an edition, because they need our sources or references. */
export function commandsLackingIn({ below }: Edition): string[] {
  const has = (...ids: string[]): boolean => below.some(({ id }) => ids.includes(id));
  return [
    'tour',
    'demo',
    'bugs',
    'course',
    'autograder',
    ...(below.length > 1 && has('paxos', 'zab', 'dynamo') ? [] : ['compare']),
    ...(has('mapreduce') ? [] : ['mr']),
  ];
}

/** Writes the students' edition as a tarball into a folder. Returns the file name, which includes a content hash. */
export async function packEdition(root: string, edition: Edition, target: string): Promise<string> {
  using stage = mkdtempDisposableSync(join(tmpdir(), 'lockstep-course-'));
  const manifest = manifestOf(root);
  const labs = [...edition.own, ...edition.below];
  const forGo = labs.flatMap(({ id }) => IMPORTED_IN_GO[id] ?? []).map((id) => ({ id }));
  const shared = importedLabs(root, [...labs, ...forGo]);
  const files = packageFiles(root, manifest.files).filter((path) => isInEdition(path, edition, shared));
  refuseSolutions(root, edition, files);
  for (const path of files) place(join(stage.path, 'package', path), readFileSync(join(root, path)));
  const { texts = new Map<string, string>() } = edition;
  for (const [path, text] of texts) place(join(stage.path, 'package', path), text);
  const exported = Object.entries(manifest.exports ?? {}).filter(([, file]) =>
    isInEdition(file.slice(2), edition),
  );
  const { files: _, ...kept } = { ...tarballManifest(manifest), exports: Object.fromEntries(exported) };
  place(join(stage.path, 'package', 'package.json'), `${JSON.stringify(kept, undefined, 2)}\n`);
  const contents = [...new Set([...files, ...texts.keys(), 'package.json'])]
    .sort()
    .map((path) => `package/${path}`);
  for (const path of contents.filter((one) => /^package\/(labs|libs|tools|docs)\/.*\.md$/.test(one)))
    mendLinks(join(stage.path, path));
  const hash = createHash('sha256');
  for (const path of contents) hash.update(path).update(readFileSync(join(stage.path, path)));
  const name = `lockstep-students-${kept.version}-${hash.digest('hex').slice(0, 8)}.tgz`;
  place(join(stage.path, 'package', TARBALL_NAME), name);
  contents.push(`package/${TARBALL_NAME}`);
  await create(
    { gzip: true, cwd: stage.path, file: join(stage.path, name), portable: true, noMtime: true },
    contents,
  );
  // The name may be that of the course's current tarball, which an interruption mustn't damage.
  writeWhole(join(target, name), readFileSync(join(stage.path, name)));
  return name;
}

/** The package has the contracts in `libs`, and not in `work`. A link to a file that it lacks becomes plain text. */
function mendLinks(page: string): void {
  const text = readFileSync(page, 'utf8').replace(RELATIVE_LINK, (_, label: string, given: string) => {
    const target = given.replace(/work\/[^/]+\/\.lockstep-api/, 'libs/api/src');
    return existsSync(join(dirname(page), target.replace(/#.*/, ''))) ? `[${label}](${target})` : label;
  });
  place(page, text);
}

/** A path doesn't show what a bundle contains, and a teacher's lab may import its reference or keep it anywhere. */
function refuseSolutions(root: string, { own, below }: Edition, files: readonly string[]): void {
  const pathOf = ({ folder }: LabInfo, file: string): string =>
    relative(root, resolve(folder, file)).split(sep).join('/');
  const foldersOf = (lab: LabInfo): string[] =>
    [lab.reference, ...Object.values(lab.libraries)].map((file) => `${dirname(pathOf(lab, file))}/`);
  for (const lab of own) {
    const path = pathOf(lab, lab.reference);
    if (files.includes(path))
      throw new UsageError(msg`Students would get the reference ${path}. Move it to its own folder in libs.`);
  }
  const [secret, given] = [own.flatMap(foldersOf), ['libs/host/', ...below.flatMap(foldersOf)]];
  const isSolution = (source: string): boolean =>
    !files.includes(source) &&
    !given.some((folder) => source.startsWith(folder)) &&
    (secret.some((folder) => source.startsWith(folder)) ||
      NOT_FOR_STUDENTS.some((pattern) => pattern.test(source)));
  for (const path of files) {
    const [, program] = /^dist\/programs\/(.*)-[0-9a-f]{16}\.json$/.exec(path) ?? [];
    if (program === undefined) continue;
    const { sources = [] } = JSON.parse(readFileSync(join(root, path), 'utf8')) as { sources?: string[] };
    const leaked = sources.filter(isSolution).join(', ');
    if (leaked !== '')
      throw new UsageError(
        msg`Students would get a solution: the program ${program} contains ${leaked}. A lab must not import a
            reference. Move what both need into the contract in libs/api.`,
      );
  }
}

/** Writes a file of the package into the temporary folder. */
function place(path: string, content: string | Uint8Array): void {
  writeWhole(path, content, { isScratch: true });
}
