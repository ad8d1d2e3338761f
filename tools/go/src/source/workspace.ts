import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { addedMethods } from './persister.ts';
import { borrowedDeclarations, filesIn, isTesters, languageVersion } from './solution.ts';
import type { Files, Solution } from './solution.ts';
import { insideStore, storeMain } from './store.ts';
import { edited, importsOf, tokensOf } from './tokens.ts';

/*
 * A workspace has everything that the compiler may see. Our module, `lockstep`, is at its root. The module `solution`
 * has the packages that the student's Raft imports, under their paths in the submission.
 */

/** A submission that can't be compiled, with the reason. */
export class Unbuildable extends Error {}

/** What {@link makeWorkspace} needs besides the solution. */
export interface WorkspaceOptions {
  /** The compiler's minor version, such as 24. */
  readonly minor: number;
  readonly isStandard: (path: string) => boolean;
}

const GUEST = join(REPO_ROOT, 'tools', 'go', 'guest');
const REPLACED = ['labrpc', 'labgob', 'tester1', 'kvtest1'];
/** The course's packages that we supply only if the folder lacks them, by the end of their import path. */
const SUPPLIED = ['raftapi', 'kvsrv1/rpc'];

/** Returns the files to compile. Throws {@link Unbuildable} if an import can't be found. */
export function makeWorkspace(
  files: Files,
  solution: Solution,
  options: WorkspaceOptions,
): Map<string, string> {
  const workspace = readGuest();
  const version = Math.min(Math.max(languageVersion(files, solution), 13), options.minor);
  const folders = new Set([solution.folder, solution.store ?? solution.folder]);
  const resolve = (path: string, from: string): string => {
    if (options.isStandard(path)) return path;
    const name = posix.basename(path);
    const folder = REPLACED.includes(name) ? undefined : findPackage(files, path, posix.dirname(from));
    if (folder !== undefined) {
      folders.add(folder);
      return placeOf(folder);
    }
    const ours = [...REPLACED, ...SUPPLIED].find((end) => `/${path}`.endsWith(`/${end}`));
    if (ours !== undefined) return `lockstep/${ours}`;
    if (isConditional(from, files.get(from) ?? '')) return path;
    throw new Unbuildable(describeMissing(from, path));
  };
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    const hasTester = [solution.folder, solution.store, `${solution.store}/rsm`].includes(folder);
    const borrowed = hasTester ? borrowedDeclarations(files, folder) : [];
    for (const [path, text] of filesIn(files, folder)) {
      if (hasTester && isTesters(path, text)) continue;
      const tokens = tokensOf(text);
      const imports = importsOf(tokens).map(({ text: quoted, at }) => ({
        at,
        length: quoted.length,
        text: JSON.stringify(resolve(quoted.slice(1, -1), path)),
      }));
      workspace.set(placeOf(path), edited(text, imports));
      const name = tokens[1]?.text ?? 'main';
      if (borrowed.length > 0 && name !== 'main')
        workspace.set(
          `${placeOf(folder)}/lockstep_borrowed.go`,
          [`package ${name}`, ...borrowed, ''].join('\n'),
        );
    }
  }
  const raft = placeOf(solution.folder);
  if (solution.edition !== '2025')
    workspace.set(`${raft}/lockstep_persister.go`, persisterOf(files, solution, workspace));
  const api = solution.edition === '2025' ? resolve('raftapi', `${solution.folder}/raft.go`) : raft;
  const { store } = solution;
  workspace.set(
    'main.go',
    store === undefined ? mainPackage(solution, raft, api) : storeMain(solution, raft, placeOf(store)),
  );
  if (store !== undefined && solution.edition !== '2025')
    workspace.set(`${placeOf(store)}/lockstep_tester.go`, insideStore(files, store));
  // The clerk's interface must use the solution's own types.
  const rpc = [...folders].find((folder) => folder.endsWith('kvsrv1/rpc'));
  const clerk = workspace.get('kvtest1/kvtest.go') ?? '';
  if (rpc !== undefined)
    workspace.set('kvtest1/kvtest.go', clerk.replace('lockstep/kvsrv1/rpc', placeOf(rpc)));
  workspace.set('solution/go.mod', `module solution\n\ngo 1.${version}\n`);
  workspace.set('go.mod', rootManifest(version));
  return workspace;
}

/** Up to 2024, the Persister is a file of the solution's own package. */
function persisterOf(files: Files, { edition, folder }: Solution, guest: Files): string {
  const latest = guest.get('tester1/persister.go') ?? '';
  const ours = edition === '2020' ? latest.replace(/(var lockstepEmpty .*) = .*/, '$1') : latest;
  const added = addedMethods(files.get(posix.join(folder, 'persister.go')) ?? '', ours);
  return [ours.replace('package tester', 'package raft'), ...added].join('\n');
}

/** Go treats a folder named `vendor` specially, and allows only some characters in an import path. */
function placeOf(path: string): string {
  const folder = path.endsWith('.go') ? posix.dirname(path) : path;
  const plain = folder.replace(/[^\w./-]/g, '_').replace(/(^|\/)vendor(?=\/|$)/g, '$1vendored');
  return posix.join('solution', plain, folder === path ? '' : posix.basename(path));
}

/**
 * Finds an imported package by the end of its path. That works for modules, for GOPATH and for relative imports, all of
 * which the course has used.
 */
function findPackage(files: Files, path: string, from: string): string | undefined {
  const parts = path.split('/');
  const isRemote = /^[a-z][\w-]*(?:\.[\w-]+)*\.[a-z]+$/.test(parts[0] ?? '');
  const manifests = [...files].filter(([name]) => posix.basename(name) === 'go.mod');
  const isOwn = manifests.some(([, text]) => path.startsWith(`${/^module "?([^\s"]+)/m.exec(text)?.[1]}/`));
  const ends =
    isRemote && !isOwn && manifests.length > 0 ? [] : parts.map((_, i) => parts.slice(i).join('/'));
  for (const end of [`vendor/${path}`, ...ends]) {
    for (let above = from; ; above = posix.dirname(above)) {
      if (filesIn(files, posix.join(above, end)).length > 0) return posix.join(above, end);
      if (above === '.') break;
    }
  }
  return undefined;
}

/** Go may leave such a file out. If it doesn't, it reports the file's missing imports by itself. */
function isConditional(path: string, text: string): boolean {
  return (
    /_(?:linux|darwin|windows|[a-z]+bsd|amd64|arm64)\.go$/.test(path) || /^\/\/(?:go:| ?\+)build /m.test(text)
  );
}

function describeMissing(file: string, path: string): string {
  if (path === 'C') return `${file} uses cgo, which Lockstep doesn't allow.`;
  return (
    `${file} imports ${path}, which isn't in the folder. Lockstep downloads nothing, and follows no "replace" out ` +
    'of the folder. If the package comes from another module, run "go mod vendor" first.'
  );
}

function readGuest(): Map<string, string> {
  const paths = readdirSync(GUEST, { recursive: true, encoding: 'utf8' });
  return new Map(
    paths
      .filter((path) => path.endsWith('.go') && !path.endsWith('_test.go'))
      .map((path) => [path.replaceAll(sep, '/'), readFileSync(join(GUEST, path), 'utf8')]),
  );
}

/** Timers behave as in the solution's own version of Go. `rand.Seed` does nothing, or all servers might draw alike. */
function rootManifest(version: number): string {
  return [
    'module lockstep',
    `go 1.${Math.max(version, 24)}`,
    `godebug (\n\tdefault=go1.${Math.max(version, 21)}\n\trandseednop=1\n)`,
    'require solution v0.0.0',
    'replace solution => ./solution\n',
  ].join('\n');
}

function mainPackage({ edition }: Solution, raft: string, api: string): string {
  const snapshot =
    edition === '2020'
      ? ''
      : 'IsSnapshot: m.SnapshotValid, Snapshot: m.Snapshot, SnapshotTerm: int(m.SnapshotTerm), ' +
        'SnapshotIndex: int(m.SnapshotIndex),';
  return `package main

import (
	api "${api}"
	disk "${edition === '2025' ? 'lockstep/tester1' : raft}"
	raft "${raft}"
	"lockstep/service"
)

func main() {}

func init() {
	service.AsksToInstall = ${edition === '2021' || edition === '2022'}
	service.Raft(func(boot service.Boot, applyCh chan api.ApplyMsg) service.Peer {
		made := raft.Make(boot.Ends, boot.Me, disk.LockstepDisk(boot.State, boot.Snapshot), applyCh)
		return service.Peer{Raft: made, Start: func(command string) (int, int, bool) { return made.Start(command) }}
	}, func(m *api.ApplyMsg) service.Applied {
		return service.Applied{IsCommand: m.CommandValid, Command: m.Command, CommandIndex: int(m.CommandIndex), ${snapshot}}
	})
}
`;
}
