/* Chooses which of a submission's files a program can open. See also `namesInCode`. */
import { isText } from '@lockstep/sentences';
import { ARCHIVE_NAME, namesInCode, type Sources } from '@lockstep/test-harness/load';
import { LANGUAGE_FILES } from '@lockstep/test-harness/runner';
import { posix } from 'node:path';
import { HOME } from '../files/descriptors.ts';
import type { Supply } from '../files/supply.ts';
import type { Year } from '../years.ts';
import { filesIn, ownTexts, programsOf, type Solution } from './solution.ts';
import { importedFolders, placeOf } from './workspace.ts';

/** The files of a solution that reads some, by their paths in the submission. */
export interface OwnFiles {
  /** The folders in which MIT's tests run the code; see `Solution.testFolders`. */
  readonly starts: Readonly<Record<string, string>>;
  /** The files whose paths the code has in its strings. One that is hidden or too large has no contents. */
  readonly named: ReadonlyMap<string, Uint8Array | undefined>;
  /** The same for folders. */
  readonly folders: readonly string[];
  readonly leftOut: readonly string[];
}

/** Returns nothing if the code reads no files. */
export function ownFilesOf(sources: Sources, whole: Solution, year: Year): OwnFiles | undefined {
  const { files } = sources;
  const programs = programsOf(whole, year).flatMap(({ name, solution }) =>
    isText(solution) ? [] : [{ name, solution }],
  );
  const packages = importedFolders(
    files,
    programs.flatMap(({ solution }) => solution.packages),
  );
  const texts = [...packages].flatMap((folder) => (isVendored(`${folder}/`) ? [] : ownTexts(files, folder)));
  // A job's own inputs differ from MIT's, so it must not find the `mr-%d-%d` of an earlier job.
  const isNamed = namesInCode(texts, { isExact: whole.hasProcesses === true });
  if (isNamed === undefined) return undefined;

  const starts: Record<string, string> = {};
  for (const { name, solution } of programs)
    Object.assign(starts, { [name]: solution.folder }, solution.testFolders?.(year));
  // A folder without a package is one that the tester empties first.
  const emptied = Object.values(starts).filter((folder) => filesIn(files, folder).length === 0);
  const all = allFiles(sources).filter(([path]) => !emptied.some((folder) => path.startsWith(`${folder}/`)));
  const root = rootFor(whole);
  // Code can also start from its own source file, and `filepath.Dir` climbs without any "..".
  const callers = [...packages]
    .filter((folder) => !isVendored(`${folder}/`))
    .filter((folder) => ownTexts(files, folder).some((text) => text.includes('runtime.Caller(')));
  const origins = [
    ...Object.values(starts),
    ...callers.flatMap((folder) => ['.', ...foldersAbove(`${folder}/`)]),
  ];
  const isReached = (path: string): boolean =>
    origins.some((start) => posix.relative(`${root}/${start}`, `${root}/${path}`).split('/').every(isNamed));
  return {
    starts,
    named: new Map(all.filter(([path]) => isReached(path))),
    folders: [...new Set(all.flatMap(([path]) => foldersAbove(path)))].filter(isReached),
    leftOut: all.flatMap(([path]) => (isReached(path) ? [] : [path])),
  };
}

/** Places the files in a machine's file system. The folder above the lab's package becomes `src`, as at MIT. */
export function supplyOf({ starts, named, folders, leftOut }: OwnFiles, solution: Solution): Supply {
  const [root, { folder }] = [rootFor(solution), solution];
  const place = (path: string): string =>
    posix.join(HOME, 'src', posix.relative(`${root}/${folder}/..`, `${root}/${path}`));
  // The compiler knows a folder with unusual characters by another name.
  const base = placeOf(folder).endsWith(`/${posix.basename(folder)}`) ? posix.dirname(folder) : folder;
  return {
    root: place('.'),
    sources: [`${placeOf(base).replace('solution', 'solution@v0.0.0')}/`, `${place(base)}/`],
    starts: Object.fromEntries(Object.entries(starts).map(([name, start]) => [name, place(start)])),
    folders: folders.map(place),
    files: [...named].map(([path, bytes]) => [
      place(path),
      bytes ? Buffer.from(bytes).toString('base64') : null,
    ]),
    leftOut: leftOut.map(place),
  };
}

/** Returns what an archive needs besides the sources, so that the grader's runs are the same as the student's. */
export function filesToHandIn({ files }: Sources, labs: readonly OwnFiles[]): Map<string, Uint8Array> {
  const packed = new Map<string, Uint8Array>();
  for (const [path, bytes] of labs.flatMap(({ named }) => [...named]))
    if (bytes !== undefined && !files.has(path)) packed.set(path, bytes);
  const absent = labs
    .flatMap(({ named, leftOut }) => [...named.keys(), ...leftOut])
    .filter((path) => !packed.has(path) && !files.has(path) && !ARCHIVE_NAME.test(path));
  if (absent.length > 0)
    packed.set(LANGUAGE_FILES.leftOut, Buffer.from([...new Set(absent)].sort().join('\n')));
  return packed;
}

function allFiles({ files, unread, others = new Map() }: Sources): [string, Uint8Array | undefined][] {
  const listed = files.get(LANGUAGE_FILES.leftOut)?.match(/.+/g) ?? [];
  const all = new Map<string, Uint8Array | undefined>();
  for (const path of [...listed, ...unread.keys()]) all.set(path, undefined);
  for (const [path, { bytes }] of others) all.set(path, bytes);
  for (const [path, text] of files) all.set(path, Buffer.from(text));
  all.delete(LANGUAGE_FILES.leftOut);
  return [...all].filter(([path]) => !isVendored(path)).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Names the submission's folder. If that is the package itself, MapReduce's tester expects it at `src/mr`. */
function rootFor({ hasProcesses }: Solution): string {
  return hasProcesses ? '/mr' : '/lab';
}

function isVendored(path: string): boolean {
  return `/${path}`.includes('/vendor/');
}

function foldersAbove(path: string): string[] {
  return [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
}
