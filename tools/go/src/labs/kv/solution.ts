import { posix } from 'node:path';
import { with2024 } from '../../editions.ts';
import { packagesWith, type Files, type Solution } from '../../source/solution.ts';
import { addPersister, findRaft } from '../raft/solution.ts';
import { isSingle } from './single/rules.ts';
import { findSingle } from './single/solution.ts';
import { addTester, useOwnTypes } from './tester.ts';

const NO_SINGLE = 'There is no package kvsrv with a function StartKVServer.';

/** Finds `kvsrv` for part A, and `kvraft` for the other parts. Returns a sentence if neither is usable. */
export function findStores(files: Files): Solution | string {
  const store = findStore(files);
  const kinds = typeof store === 'string' ? [true, false] : [store.buildable.some((one) => one.hasVersions)];
  const [single] = kinds.flatMap((hasVersions) => findSingle(files, hasVersions) ?? []);
  const main = typeof store === 'string' ? (single ?? store) : store;
  if (typeof main === 'string') return main;
  const [possible, likely] = [with2024(main.editions), typeof single === 'object' ? single.editions : []];
  const replicated = {
    name: 'program',
    serves: (test: string) => !isSingle(test),
    solution: store,
    isAbsent: storeFolders(files).length === 0,
  };
  const alone = {
    name: 'single',
    serves: isSingle,
    solution: single ?? NO_SINGLE,
    isAbsent: single === undefined,
  };
  return {
    ...main,
    editions: [...new Set([...likely.filter((edition) => possible.includes(edition)), ...possible])],
    programs: ({ bytesPerClerk }) => (bytesPerClerk === undefined ? [replicated] : [alone, replicated]),
  };
}

function storeFolders(files: Files): string[] {
  return packagesWith(files, /^package (?:kvraft|raftkv)\b/m, /^func StartKVServer\(/m);
}

/** Finds the `kvraft` and its Raft. Returns a sentence if there is none, or more than one. */
function findStore(files: Files): Solution | string {
  const raft = findRaft(files);
  if (typeof raft === 'string') return raft;
  const folders = storeFolders(files);
  const usual = posix.join(posix.dirname(raft.folder), `kv${posix.basename(raft.folder)}`);
  const [folder, ...others] = folders.includes(usual) ? [usual] : folders;
  if (folder === undefined)
    return 'There is a Raft in Go, but no package kvraft with a function StartKVServer.';
  if (others.length > 0)
    return `There is more than one kvraft: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  return {
    ...raft,
    folder,
    packages: [raft.folder, folder],
    withTester: [raft.folder, folder, posix.join(folder, 'rsm')],
    assemble(bench, edition) {
      const imports = { ...addPersister(bench, files, raft.folder, edition), kv: bench.placeOf(folder) };
      addTester(bench, files, folder, edition.hasVersions ? '' : bench.glue('kv-append-inside.go', imports));
      addTester(bench, files, posix.join(folder, 'rsm'));
      bench.files.set(
        'main.go',
        bench.glue(edition.hasVersions ? 'kv-versioned.go' : 'kv-append.go', imports),
      );
      if (edition.hasVersions) useOwnTypes(bench, folder);
    },
  };
}
