import { MessageError, msg, type Text } from '@lockstep/sentences';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import type { Year } from '../years.ts';
import { missingDebugPrints } from './debug-prints.ts';
import { addOtherLab, isLabPackage, useClerkTypes } from './other-labs.ts';
import { portToWasm, isConditional } from './other-systems.ts';
import { extraPersisterDeclarations } from './persister.ts';
import { earlyRegistrations } from './registrations.ts';
import { replacedPackage } from './replacements.ts';
import {
  borrowedDeclarations,
  declaredNames,
  filesIn,
  isPersister,
  isTesterFile,
  languageVersion,
  manifestsOf,
  moduleOf,
  ownTexts,
  vendoredVersion,
} from './solution.ts';
import type { Files, Solution, BaseWorkspace } from './solution.ts';
import { applyEdits, importsOf, tokensOf } from './tokens.ts';

/*
 * A workspace has everything that the compiler may see. Our module, `lockstep`, is at its root. The module `solution`
 * has the packages that the student's code imports, under their paths in the submission.
 */

/** A submission that can't be compiled, with the reason. */
export class UnbuildableError extends MessageError {}

/** A submission that lacks code which the student's machine may have, or has code that we couldn't read. */
export class IncompleteSubmissionError extends UnbuildableError {}

/** A submission that `go test` may compile, with a feature that we can't allow. The message has a remedy. */
export class UnsupportedFeatureError extends UnbuildableError {}

/** What {@link makeWorkspace} needs besides the solution. */
export interface WorkspaceOptions {
  readonly year: Year;
  /** The compiler's minor version, such as 24. */
  readonly minor: number;
  readonly isStandard: (path: string) => boolean;
  readonly fallbacks?: Fallbacks;
}

/** What to compile besides the usual files; see fallbacks.ts. */
export interface Fallbacks {
  /** Files of the tester, and tests. */
  readonly testers: readonly string[];
  /** The folders in which the files for another system replace those for WebAssembly. */
  readonly toPort: readonly string[];
}

/** A first attempt has none. */
export const NO_FALLBACKS: Fallbacks = { testers: [], toPort: [] };

/** A workspace's file with more flags for `go build`, one on each line. */
export const FLAGS = 'flags.txt';
/** Up to this version, Go only added to the language, such as the generics that the hooks for races need. */
export const MIN_LANGUAGE_VERSION = 21;

const GUEST = join(REPO_ROOT, 'tools', 'go', 'guest');
const KV_TESTS = 'kvtest1/tests.go';
const REPLACED = ['labrpc', 'labgob', 'tester1', 'kvtest1'];
/** The course's packages that we supply only if the folder lacks them, by the end of their import path. */
export const SUPPLIED = ['raftapi', 'kvsrv1/rpc'];

/** Returns the files to compile. Throws {@link UnbuildableError} if an import can't be found. */
export function makeWorkspace(
  files: Files,
  solution: Solution,
  options: WorkspaceOptions,
): Map<string, string> {
  const workspace = readGuest();
  const folders = new Set(solution.packages);
  const resolve = (path: string, from: string): string => {
    if (options.isStandard(path)) return path;
    const name = posix.basename(path);
    const folder = REPLACED.includes(name) ? undefined : findPackage(files, path, posix.dirname(from));
    if (folder !== undefined) {
      folders.add(folder);
      return placeOf(folder);
    }
    const ours = [...REPLACED, ...SUPPLIED].find((end) => `/${path}`.endsWith(`/${end}`));
    // Our clerk's interface must use the solution's own types.
    if (ours === 'kvtest1') useClerkTypes(workspace, resolveAsIn('kvsrv1/rpc', posix.dirname(from)));
    if (ours !== undefined) return `lockstep/${ours}`;
    // Go may leave such a file out. If it doesn't, it reports the file's missing imports by itself.
    if (isConditional(from, files.get(from) ?? '')) return path;
    const why = describeMissing(files, from, path);
    throw path === 'C' ? new UnsupportedFeatureError(why) : new IncompleteSubmissionError(why);
  };
  const resolveAsIn = (end: string, folder: string): string =>
    resolve(importEndingIn(files, end, folder) ?? end, `${folder}/lockstep.go`);
  const isOneProcess = !(solution.hasProcesses ?? options.year.hasProcesses);
  const { testers, toPort } = options.fallbacks ?? NO_FALLBACKS;
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    const hasTester = solution.withTester.includes(folder) || isLabPackage(files, folder);
    const borrowed = hasTester ? standIns(files, folder, testers) : [];
    const globals = declaredNames(ownTexts(files, folder));
    // A lab may import an earlier lab's store, but its tests don't start that.
    const isStarted = solution.packages.includes(folder) || !globals.has('StartKVServer');
    const usual = hasTester ? withoutTester(files, folder, solution) : filesIn(files, folder);
    const chosen = [
      ...(toPort.includes(folder) ? portToWasm(usual) : usual),
      ...keptIn(files, folder, testers),
    ];
    for (const [path, text] of chosen) {
      const tokens = tokensOf(text);
      const imports = importsOf(tokens).map(({ text: quoted, at }) => ({
        at,
        length: quoted.length,
        text: JSON.stringify(resolve(quoted.slice(1, -1), path)),
      }));
      const early = isOneProcess && isStarted ? earlyRegistrations(tokens, globals) : [];
      workspace.set(placeOf(path), applyEdits(text, [...imports, ...early]));
      const name = tokens[1]?.text ?? 'main';
      if (borrowed.length === 0 || name === 'main') continue;
      const source = [`package ${name}`, ...borrowed, ''].join('\n');
      workspace.set(`${placeOf(folder)}/lockstep_borrowed.go`, source);
    }
  }
  const base: BaseWorkspace = { files: workspace, placeOf, glue, resolve: resolveAsIn };
  solution.assemble(base, options.year);
  for (const folder of folders) if (!solution.withTester.includes(folder)) addOtherLab(base, files, folder);
  fitToYear(workspace, options.year);
  addManifests(workspace, languageVersion(files, solution.folder, options.year), options.minor);
  workspace.set(FLAGS, [...folders].flatMap((one) => languageFlag(files, one, solution, options)).join('\n'));
  return workspace;
}

/** Adds the go.mod of both modules. Their language version is the solution's, as far as the compiler knows it. */
function addManifests(workspace: Map<string, string>, wanted: number, compilerMinor: number): void {
  const version = Math.min(Math.max(wanted, 13), compilerMinor);
  workspace.set('solution/go.mod', `module solution\n\ngo 1.${version}\n`);
  workspace.set('go.mod', rootManifest(version));
}

/** Returns the declarations that a package gets in place of the course's files which we don't compile, or lack. */
function standIns(files: Files, folder: string, kept: readonly string[]): string[] {
  const borrowed = borrowedDeclarations(new Map([...files].filter(([path]) => !kept.includes(path))), folder);
  const hasPrints = borrowed.some((text) => /\b(?:DPrintf|Debug)\b/.test(text));
  return hasPrints ? borrowed : [...borrowed, ...missingDebugPrints(files, folder)];
}

/** `go build` would skip a test by its name. */
function keptIn(files: Files, folder: string, kept: readonly string[]): [path: string, text: string][] {
  return kept
    .filter((path) => posix.dirname(path) === folder)
    .map((path) => [path.replace(/_test\.go$/, '_test_kept.go'), files.get(path) ?? '']);
}

/** Another module's package becomes part of the module `solution`, but keeps its language version. */
function languageFlag(
  files: Files,
  folder: string,
  solution: Solution,
  { year, minor }: WorkspaceOptions,
): string[] {
  const [own, main] = [languageVersion(files, folder, year), languageVersion(files, solution.folder, year)];
  const version = vendoredVersion(files, folder) ?? (own === main ? undefined : own);
  if (version === undefined) return [];
  // With a file's name, `placeOf` cleans the whole folder, even one such as `nats.go`.
  const place = posix.dirname(placeOf(`${folder}/any.go`));
  return [`-gcflags=${place}=-lang=go1.${Math.min(Math.max(version, MIN_LANGUAGE_VERSION), minor)}`];
}

function withoutTester(files: Files, folder: string, solution: Solution): [path: string, text: string][] {
  const users = (): string[] =>
    [...new Set([...solution.packages, ...solution.withTester])].flatMap((one) =>
      // Another package can use only exported names.
      ownTexts(files, one).map((text) =>
        one === folder ? text : (text.match(/(?<=\.)[A-Z]\w*/g) ?? []).join(' '),
      ),
    );
  return filesIn(files, folder).flatMap(([path, text]): [string, string][] => {
    if (!isTesterFile(path, text)) return [[path, text]];
    // Only a Raft that the lab starts gets our Persister.
    if (isPersister(path) && !solution.withTester.includes(folder)) return [[path, text]];
    const added = isPersister(path) ? extraPersisterDeclarations(text, users()) : undefined;
    return added === undefined ? [] : [[path, added]];
  });
}

function fitToYear(workspace: Map<string, string>, year: Year): void {
  // The tester fills this struct without naming its fields, and gave it another one in 2026.
  if (!year.hasProcesses)
    workspace.set(KV_TESTS, workspace.get(KV_TESTS)?.replace(/^\t+Cfg .*\n/m, '') ?? '');
  workspace.set('year.go', yearFile(year));
}

/** Sets the guest's switches. */
function yearFile({ usesLabgob, convertsArguments, asksToInstall, readsAfterMake }: Year): string {
  return `package main
    import ("lockstep/bridge"; "lockstep/service")
    func init() { bridge.UsesLabgob, bridge.ConvertsArguments = ${usesLabgob}, ${convertsArguments} }
    func init() { service.AsksToInstall, service.ReadsAfterMake = ${asksToInstall}, ${readsAfterMake} }`;
}

/** Returns a file of the folder `glue`, with the given packages for its imports of `course/ROLE`. */
export function glue(name: string, imports: Readonly<Record<string, string>> = {}): string {
  const text = readFileSync(join(GUEST, '..', 'glue', name), 'utf8');
  return text.replace(/"course\/(\w+)"/g, (_, role: string) => JSON.stringify(imports[role]));
}

/** Go treats a folder named `vendor` specially, and allows only some characters in an import path. */
export function placeOf(path: string): string {
  const folder = path.endsWith('.go') ? posix.dirname(path) : path;
  const plain = folder.replace(/[^\w./-]/g, '_').replace(/(^|\/)vendor(?=\/|$)/g, '$1vendored');
  return posix.join('solution', plain, folder === path ? '' : posix.basename(path));
}

/** Returns these folders, and all that the student's code in them imports, directly or not. */
export function importedFolders(files: Files, roots: readonly string[]): Set<string> {
  const folders = new Set(roots);
  // The loop also visits the folders that it adds.
  for (const folder of folders)
    for (const { text } of ownTexts(files, folder).flatMap((one) => importsOf(tokensOf(one)))) {
      const path = text.slice(1, -1);
      if (!REPLACED.includes(posix.basename(path))) folders.add(findPackage(files, path, folder) ?? folder);
    }
  return folders;
}

/** Returns the whole path under which a package imports one of the course's, such as `kvsrv1/rpc`. */
function importEndingIn(files: Files, end: string, folder: string): string | undefined {
  const imports = ownTexts(files, folder).flatMap((text) => importsOf(tokensOf(text)));
  return imports.map(({ text }) => text.slice(1, -1)).find((path) => path.endsWith(`/${end}`));
}

/** Finds an imported package as Go does, if it's in the same module as the folder `from`. */
function packageInModule(files: Files, path: string, from: string): string | undefined {
  const module = moduleOf(files, from);
  if (module === undefined) return undefined;
  const name = moduleNameIn(module.manifest);
  if (!`${path}/`.startsWith(`${name}/`)) return undefined;
  const folder = posix.join(module.root, path.slice(name.length), '.');
  return filesIn(files, folder).length > 0 ? folder : undefined;
}

function moduleNameIn(manifest: string): string {
  return /^module "?([^\s"]+)/m.exec(manifest)?.[1] ?? '';
}

/**
 * Finds an imported package. If no go.mod says where it is, we go by the end of its path. That works for GOPATH and for
 * relative imports, both of which the course has used.
 */
function findPackage(files: Files, path: string, from: string): string | undefined {
  const exact = replacedPackage(files, path) ?? packageInModule(files, path, from);
  if (exact !== undefined) return exact;
  const parts = path.split('/');
  const isRemote = /^[a-z][\w-]*(?:\.[\w-]+)*\.[a-z]+$/.test(parts[0] ?? '');
  const manifests = manifestsOf(files);
  const isOwn = manifests.some(([, text]) => `${path}/`.startsWith(`${moduleNameIn(text)}/`));
  const ends =
    isRemote && !isOwn && manifests.length > 0 ? [] : parts.map((_, i) => parts.slice(i).join('/'));
  // If the student's packages are separate modules, Go vendors copies of them too.
  for (const end of isOwn ? [...ends, `vendor/${path}`] : [`vendor/${path}`, ...ends]) {
    for (let above = from; ; above = posix.dirname(above)) {
      if (filesIn(files, posix.join(above, end)).length > 0) return posix.join(above, end);
      if (above === '.') break;
    }
  }
  return undefined;
}

function describeMissing(files: Files, file: string, path: string): Text {
  if (path === 'C') return msg`${file} uses cgo, which Lockstep doesn't allow. Write that part in Go.`;
  if (manifestsOf(files).length === 0)
    return msg`${file} imports ${path}, which isn't in the folder. There is no go.mod, so copy that package into it.`;
  return msg`${file} imports ${path}, which isn't in the folder. Lockstep downloads nothing, and follows no
        "replace" out of the repository: for that, run "go mod vendor -e". If the package comes from another
        module, run "go mod download", or "go get" if go.mod or go.sum lacks it. Then hand it in with "lockstep
        submit".`;
}

/** Returns our own Go packages, which are part of every workspace. */
export function readGuest(): Map<string, string> {
  const paths = readdirSync(GUEST, { recursive: true, encoding: 'utf8' });
  return new Map(
    paths
      .filter((path) => path.endsWith('.go') && !path.endsWith('_test.go'))
      .map((path) => [path.replaceAll(sep, '/'), readFileSync(join(GUEST, path), 'utf8')]),
  );
}

/**
 * The runtime behaves as in `go test` with the solution's go.mod, so from Go 1.27 timer channels are always unbuffered.
 * `rand.Seed` does nothing, or all servers might draw alike.
 */
function rootManifest(version: number): string {
  return [
    'module lockstep',
    `go 1.${Math.max(version, 24)}`,
    `godebug (\n\tdefault=go1.${Math.max(version, 21)}\n\trandseednop=1\n)`,
    'require solution v0.0.0',
    'replace solution => ./solution\n',
  ].join('\n');
}
