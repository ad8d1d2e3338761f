import { msg, type Text } from '@lockstep/sentences';
import { posix } from 'node:path';
import { YEARS, type Year } from '../../years.ts';
import { addedMethods } from '../../source/persister.ts';
import { isLabStarted } from '../../source/skeleton.ts';
import {
  filesIn,
  isTesterFile,
  ownTexts,
  packagesWith,
  usualFolders,
  identifiersOf,
} from '../../source/solution.ts';
import type { Files, Solution, BaseWorkspace } from '../../source/solution.ts';
import { declarationsOf, tokensOf } from '../../source/tokens.ts';
import { importedFolders } from '../../source/workspace.ts';

const PERSISTER = 'tester1/persister.go';
/** The packages of each lab that import a Raft. */
const STORES = { raft: [], kv: ['kvraft', 'raftkv', 'rsm'], shardkv: ['shard(?:kv|grp|ctrler|master)'] };
/** Matches the paths in the folders that MIT has had since 2025. */
const IN_NEW_FOLDER = /(?:^|\/)(?:raft|kvraft|kvsrv|shardkv)1\//;

/** Finds the Raft. Returns a sentence if there is none, more than one, or one with an unknown interface. */
export function findRaft(files: Files, lab: keyof typeof STORES = 'raft'): Solution | Text {
  const [folder, ...others] = raftsFor(files, lab);
  if (folder === undefined) return 'There are Go files, but no package raft with a function Make.';
  if (others.length > 0)
    return msg`There is more than one Raft in Go: ${[folder, ...others].join(', ')}. Keep only the right one.`;
  const own = ownTexts(files, folder);
  if (own.some(hasUnknownApplyMsg))
    return "This Raft has an interface that Lockstep doesn't know: its ApplyMsg is from none of MIT's years.";
  const hasRaftApi = own.flatMap(tokensOf).some(({ text }) => /[/"](?:raftapi|tester1)"$/.test(text));
  const buildable = YEARS.filter((year) => year.hasRaftApi === hasRaftApi);
  return {
    folder,
    packages: [folder],
    withTester: [folder],
    buildable,
    years: yearsOf(files, folder, buildable),
    assemble(bench, year) {
      const imports = addPersister(bench, files, folder, year);
      bench.files.set('main.go', bench.glue('raft.go', imports));
    },
  };
}

/** Follows the imports of a lab's stores. A student who has begun the lab on `raft1` has left the `raft` beside it. */
function raftsFor(files: Files, lab: keyof typeof STORES): readonly string[] {
  const all = packagesWith(files, /^package raft\b/m, /^func Make\(/m);
  if (all.length < 2) return all;
  const stores = STORES[lab].flatMap((name) => packagesWith(files, new RegExp(`^package ${name}\\b`, 'm')));
  const imported = [...importedFolders(files, stores)].filter((folder) => all.includes(folder));
  const usual = usualFolders(imported.length > 0 ? imported : all, /^(?:raft1?|\.)$/);
  const hasMovedOn = isLabStarted(lab, new Map(files.entries().filter(([path]) => IN_NEW_FOLDER.test(path))));
  return usual.filter((folder) => !(hasMovedOn && usual.includes(`${folder}1`)));
}

/** The tester decides if it's there, because unfinished code can look like an earlier year. */
function yearsOf(files: Files, folder: string, among: readonly Year[]): Year[] {
  const tester = identifiersOf(
    filesIn(files, folder).flatMap((file) => (isTesterFile(...file) ? [file[1]] : [])),
  );
  const certain = among.findLast((year) => year.isTester(tester));
  if (certain !== undefined) return [certain];
  const own = identifiersOf(ownTexts(files, folder));
  return among.filter((year) => year.fits(own)).sort((a, b) => a.preference - b.preference);
}

/** The compiler checks the functions that we call, but guest/service finds the fields of `ApplyMsg` by reflection. */
function hasUnknownApplyMsg(text: string): boolean {
  return declarationsOf(tokensOf(text)).some((tokens) => {
    const words = tokens.map((token) => token.text);
    const isKnown = words.includes('Command') && (words.includes('Index') || words.includes('CommandIndex'));
    return words.slice(0, 3).join(' ') === 'type ApplyMsg struct' && !isKnown;
  });
}

/** Gives a Raft its year's Persister. Returns the import paths of the Raft, its `ApplyMsg` and its Persister. */
export function addPersister(
  bench: BaseWorkspace,
  files: Files,
  folder: string,
  year: Year,
): Record<'raft' | 'api' | 'disk', string> {
  const raft = bench.placeOf(folder);
  const plain = bench.files.get(PERSISTER) ?? '';
  if (year.hasRaftApi) {
    const theirs = files.get(posix.join(folder, '..', PERSISTER)) ?? '';
    bench.files.set(PERSISTER, [plain, ...addedMethods(theirs, plain)].join('\n'));
    const api = bench.files.get('raftapi/raftapi.go') ?? '';
    if (!year.hasKill) bench.files.set('raftapi/raftapi.go', api.replace('\tKill()\n', ''));
    return { raft, api: bench.resolve('raftapi', folder), disk: 'lockstep/tester1' };
  }
  let ours = plain.replace('package tester', 'package raft');
  if (year.readsNil) ours = ours.replace(/(var lockstepEmpty .*) = .*/, '$1');
  const theirs =
    files.get(posix.join(folder, 'persister.go')) ??
    (year.savesSnapshotAlone ? bench.glue('save-snapshot.go') : '');
  bench.files.set(`${raft}/lockstep_persister.go`, [ours, ...addedMethods(theirs, ours)].join('\n'));
  return { raft, api: raft, disk: raft };
}
