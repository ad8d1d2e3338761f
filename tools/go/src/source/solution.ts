import type { Text } from '@lockstep/sentences';
import { posix } from 'node:path';
import type { Year, Identifiers } from '../years.ts';
import { closingBracketOf, declarationsOf, importsOf, tokensOf } from './tokens.ts';

const IN_A_LAB = /^(?:kvraft|shardkv)1?\//;

/** Go files by path. */
export type Files = ReadonlyMap<string, string>;

/** Where one lab's code is among a submission's files, and how to build it. */
export interface Solution {
  /** The folder of the lab's own package. */
  readonly folder: string;
  /** That folder, and those of the earlier labs that it builds on. */
  readonly packages: readonly string[];
  /** The lab's own packages, if it has several. */
  readonly ownPackages?: readonly string[];
  /** The folders in which the course keeps files of its tester. */
  readonly withTester: readonly string[];
  /** The years that the code may have been written for, the most likely first. */
  readonly years: readonly Year[];
  /** The years whose packages it imports. A teacher can have it graded by any of these. */
  readonly buildable: readonly Year[];
  /** MIT's tests of this lab start separate processes in all years. */
  readonly hasProcesses?: true;
  /** The folders in which MIT's tests run the code, by role. By default, a program's name stands for its `folder`. */
  readonly testFolders?: (year: Year) => Readonly<Record<string, string>>;
  /** Adds the main package, and whatever else the year's tester supplies. */
  assemble(base: BaseWorkspace, year: Year): void;
  /** For a lab that covers several of MIT's. Each is compiled on its own, instead of this solution. */
  readonly programs?: (year: Year) => readonly LabProgram[];
}

/** The code for some of a lab's tests. An error in it doesn't keep the other tests from running. */
export interface LabProgram {
  /** The bundle exports the program under this name. */
  readonly name: string;
  readonly serves: (test: string) => boolean;
  /** The code, or a sentence that says why there is none. */
  readonly solution: Solution | Text;
  /** The student has no such package, so its tests are "not implemented". */
  readonly isAbsent?: boolean;
  /** The name of an earlier program that includes this one. If that compiles, this one's export is empty. */
  readonly partOf?: string;
}

/** Lists the programs to compile. Most labs have one. */
export function programsOf(solution: Solution, year: Year): readonly LabProgram[] {
  return solution.programs?.(year) ?? [{ name: 'program', serves: () => true, solution }];
}

/** A workspace that has our guest packages and the student's, but no main package yet. */
export interface BaseWorkspace {
  readonly files: Map<string, string>;
  /** Returns the import path of one of the submission's folders. */
  placeOf(folder: string): string;
  /** Returns the path that an import in this folder was changed to. */
  resolve(path: string, folder: string): string;
  /** Reads a file of `tools/go/glue`, and replaces each import `course/NAME`. */
  glue(name: string, imports?: Readonly<Record<string, string>>): string;
}

/** Reports whether `go build` reads a file. It leaves out tests, and names that start with an underscore. */
export function isCompiled(path: string): boolean {
  return path.endsWith('.go') && !path.endsWith('_test.go') && !posix.basename(path).startsWith('_');
}

/** Returns the files of the package in a folder, without its tests. */
export function filesIn(files: Files, folder: string): [path: string, text: string][] {
  return [...files].filter(([path]) => posix.dirname(path) === folder && isCompiled(path));
}

/** Reports whether a file has the name of the course's Persister. */
export function isPersister(path: string): boolean {
  return posix.basename(path) === 'persister.go';
}

/** Reports whether a file is the course's tester or Persister, which Lockstep replaces. */
export function isTesterFile(path: string, text: string): boolean {
  const name = posix.basename(path);
  if (isPersister(path)) return /^type Persister struct/m.test(text);
  if (name === 'server.go') return /^type (?:rfsrv|rsmSrv) struct/m.test(text);
  if (name === 'proxy.go') return /\.(?:Daemon|Tester)Clnt\b/.test(text);
  const isForTests =
    text.includes('"testing"') &&
    importsOf(tokensOf(text)).some(({ text: quoted }) => quoted === '"testing"');
  // A demo may be a copy of the tester without that import.
  if (!isForTests && !/^[^/\n]*\blabrpc\.MakeNetwork\(/m.test(text)) return false;
  // A student's own file may import "testing" too. We can compile it, unless it builds on the tester.
  return (
    ['config.go', 'test.go'].includes(name) ||
    /^func runMR\w*\(/m.test(text) ||
    /\*(?:config|Test)\b|\b(?:make_config|[mM]akeTest)\(/.test(text)
  );
}

/** Returns the texts of the student's files in a package. */
export function ownTexts(files: Files, folder: string): string[] {
  return filesIn(files, folder).flatMap(([path, text]) => (isTesterFile(path, text) ? [] : [text]));
}

/** Returns the folders that have a file which matches all patterns. Like Go, it prefers those without an underscore. */
export function packagesWith(files: Files, ...patterns: readonly RegExp[]): string[] {
  const matching = [...files].filter(
    ([path, text]) => isCompiled(path) && patterns.every((pattern) => pattern.test(text)),
  );
  const folders = [...new Set(matching.map(([path]) => posix.dirname(path)))];
  const visible = folders.filter((folder) => !`/${folder}`.includes('/_'));
  return visible.length > 0 ? visible : folders;
}

/** Keeps the folders with the usual name, if there are any. It leaves out copies inside another lab's folder. */
export function usualFolders(folders: readonly string[], name: RegExp): readonly string[] {
  const named = folders.filter((folder) => name.test(posix.basename(folder)));
  const isCopy = (folder: string): boolean =>
    named.some((other) => other !== folder && IN_A_LAB.test(posix.relative(posix.dirname(other), folder)));
  return named.length > 0 ? named.filter((folder) => !isCopy(folder)) : folders;
}

/** Returns the words by which a year is recognized. */
export function identifiersOf(texts: readonly string[]): Identifiers {
  const words = texts.flatMap(tokensOf).map(({ text }) => text);
  const methods = words.filter((_, i) => words[i - 1] === ')' && words[i + 1] === '(');
  return new Set([...words, ...methods.map((name) => `${name}()`)]);
}

/** Returns the first name of each top-level declaration, and of each line in a group of declarations. */
export function declaredNames(texts: readonly string[], keyword?: 'var'): Set<string> {
  const declarations = texts
    .flatMap((text) => declarationsOf(tokensOf(text)))
    .filter(([first]) => keyword === undefined || first?.text === keyword);
  return new Set(
    declarations.flatMap((tokens) => {
      const isGroup = tokens[1]?.text === '(' && tokens[0]?.text !== 'func';
      const lines = isGroup
        ? declarationsOf(tokens.slice(2, closingBracketOf(tokens, 1)))
        : [tokens.slice(1)];
      return lines.flatMap(([name]) => name?.text ?? []);
    }),
  );
}

/** Returns the go.mod of each of the submission's own modules. */
export function manifestsOf(files: Files): [path: string, text: string][] {
  return [...files].filter(([path]) => posix.basename(path) === 'go.mod' && !/(?:^|\/)vendor\//.test(path));
}

/** Returns the language version of a vendored package, if modules.txt lists it. */
export function vendoredVersion(files: Files, folder: string): number | undefined {
  const [, vendor, name = ''] = /^((?:.*\/)?vendor)\/(.+)/.exec(folder) ?? [];
  const modules = files.get(`${vendor}/modules.txt`)?.split(/^# /m);
  const module = modules?.find((lines) => lines.split(/\r?\n/).includes(name));
  return module === undefined ? undefined : Number(/^##.* go 1\.(\d+)/m.exec(module)?.[1] ?? 16);
}

/** Returns the folder and the text of the nearest go.mod. */
export function moduleOf(files: Files, folder: string): { root: string; manifest: string } | undefined {
  for (let root = folder; ; root = posix.dirname(root)) {
    const manifest = files.get(posix.join(root, 'go.mod'));
    if (manifest !== undefined) return { root, manifest };
    if (root === '.') return undefined;
  }
}

/** Returns the `go` line of the nearest go.mod. It decides, among other things, what a loop variable means. */
export function languageVersion(files: Files, folder: string, year: Year): number {
  const module = moduleOf(files, folder);
  if (module === undefined) return year.goMinor;
  return Number(/^go 1\.(\d+)/m.exec(module.manifest)?.[1] ?? 16);
}

/**
 * Returns the constants, types and small functions of the tester's files that the solution uses, such as a `min` that
 * the student put there. Only declarations that need no import are kept.
 */
export function borrowedDeclarations(files: Files, folder: string): string[] {
  const all = [...files].filter(
    ([path]) => posix.dirname(path) === folder && /(?:^|\/)[^_/][^/]*\.go$/.test(path),
  );
  const isDropped = ([path, text]: readonly [string, string]): boolean =>
    path.endsWith('_test.go') || isTesterFile(path, text);
  const used = new Set(
    all.flatMap((file) => (isDropped(file) ? [] : tokensOf(file[1]).map(({ text }) => text))),
  );
  const lenders = all.filter((file) => isDropped(file) && !isPersister(file[0]));
  return lenders.flatMap(([, source]) =>
    declarationsOf(tokensOf(source)).flatMap((tokens) => {
      const first = tokens[0];
      const name = tokens[1]?.text ?? '';
      const last = tokens.at(-1);
      if (first === undefined || last === undefined || !/^(?:const|func|type)$/.test(first.text)) return [];
      const text = source.slice(first.at, last.at + last.text.length);
      const isPlain = !tokens.some((token) => token.text === '.') && !/Persister|config/.test(text);
      return name !== '(' && used.has(name) && isPlain ? [text] : [];
    }),
  );
}
