import { isText, msg, type Text } from '@lockstep/sentences';
import { posix } from 'node:path';
import { with2024 } from '../../years.ts';
import { packagesWith, type Files, type Solution } from '../../source/solution.ts';
import { importedFolders } from '../../source/workspace.ts';
import { addPersister, findRaft } from '../raft/solution.ts';
import { findRsm, withCounter } from './rsm/solution.ts';
import { isOfRsm } from './rsm/tests.ts';
import { isSingle } from './single/rules.ts';
import { findSingle } from './single/solution.ts';
import { addTester, useOwnTypes } from './tester.ts';

const NO_SINGLE = 'There is no package kvsrv with a function StartKVServer.';
const NO_RSM = 'There is no package rsm with MakeRSM, RSM, StateMachine and Op.';

/** Finds `kvsrv` for part A, `rsm` for part R, and `kvraft` for the others. Returns a sentence if none is usable. */
export function findStores(files: Files): Solution | Text {
  const raft = findRaft(files, 'kv');
  const store = isText(raft) ? raft : findStore(files, raft);
  const imported = importedFolders(files, isText(store) ? [] : [store.folder]);
  const rsm = isText(raft) ? undefined : findRsm(files, raft, imported);
  // One program for both saves a compilation.
  const both = !isText(store) && rsm && imported.has(rsm.folder) ? withCounter(store, rsm) : undefined;
  const kinds = isText(store) ? [true, false] : [store.buildable.some((one) => one.hasVersions)];
  const [single] = kinds.flatMap((hasVersions) => findSingle(files, hasVersions) ?? []);
  const main = isText(store) ? (single ?? rsm ?? store) : store;
  if (isText(main)) return main;
  const [possible, likely] = [
    with2024(main.years),
    single === undefined || isText(single) ? [] : single.years,
  ];
  const replicated = {
    name: 'program',
    serves: (test: string) => !isSingle(test) && !isOfRsm(test),
    solution: both ?? store,
    isAbsent: storeFolders(files).length === 0,
  };
  const alone = {
    name: 'single',
    serves: isSingle,
    solution: single ?? NO_SINGLE,
    isAbsent: single === undefined,
  };
  const counted = {
    name: 'rsm',
    serves: isOfRsm,
    solution: rsm ?? NO_RSM,
    isAbsent: rsm === undefined,
    ...(both && { partOf: replicated.name }),
  };
  return {
    ...main,
    years: [...new Set([...likely.filter((year) => possible.includes(year)), ...possible])],
    programs: ({ bytesPerClerk, hasVersions }) =>
      bytesPerClerk === undefined ? [replicated] : [alone, replicated, ...(hasVersions ? [counted] : [])],
  };
}

function storeFolders(files: Files): string[] {
  return packagesWith(files, /^package (?:kvraft|raftkv)\b/m, /^func StartKVServer\(/m);
}

/** Finds the `kvraft`. Returns a sentence if there is none, or more than one. */
function findStore(files: Files, raft: Solution): Solution | Text {
  const folders = storeFolders(files);
  const usual = posix.join(posix.dirname(raft.folder), `kv${posix.basename(raft.folder)}`);
  const [folder, ...others] = folders.includes(usual) ? [usual] : folders;
  if (folder === undefined)
    return 'There is a Raft in Go, but no package kvraft with a function StartKVServer.';
  if (others.length > 0)
    return msg`There is more than one kvraft: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  return {
    ...raft,
    folder,
    packages: [raft.folder, folder],
    withTester: [raft.folder, folder, posix.join(folder, 'rsm')],
    assemble(bench, year) {
      const imports = { ...addPersister(bench, files, raft.folder, year), kv: bench.placeOf(folder) };
      addTester(bench, files, folder, year.hasVersions ? '' : bench.glue('kv-append-inside.go', imports));
      addTester(bench, files, posix.join(folder, 'rsm'));
      bench.files.set('main.go', bench.glue(year.hasVersions ? 'kv-versioned.go' : 'kv-append.go', imports));
      if (year.hasVersions) useOwnTypes(bench, folder);
    },
  };
}
