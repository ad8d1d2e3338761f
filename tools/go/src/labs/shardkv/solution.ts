import { isText, msg, type Text } from '@lockstep/sentences';
import { with2024 } from '../../years.ts';
import { describeDraft } from '../../source/drafts.ts';
import { packagesWith, usualFolders } from '../../source/solution.ts';
import type { Files, Solution } from '../../source/solution.ts';
import { addTester, useOwnTypes } from '../kv/tester.ts';
import { addPersister, findRaft } from '../raft/solution.ts';

/** Each package's name, a function that it declares, and the usual name of its folder. */
type Wanted = readonly [name: string, declares: string, folder: RegExp];

const UP_TO_2024: Record<string, Wanted> = {
  controller: ['shardctrler', 'StartServer', /^shard(?:ctrler|master)$/],
  kv: ['shardkv', 'StartServer', /^shardkv$/],
};
const FROM_2025: Record<string, Wanted> = {
  controller: ['shardctrler', 'MakeShardCtrler', /^shardctrler$/],
  kv: ['shardkv', 'MakeClerk', /^shardkv1$/],
  group: ['shardgrp', 'StartServerShardGrp', /^shardgrp$/],
  config: ['shardcfg', 'MakeShardConfig', /^shardcfg$/],
  kvsrv: ['kvsrv', 'StartKVServer', /^kvsrv1$/],
};
const NO_GROUPS = 'There is a Raft in Go, but no package shardkv with a function StartServer.';
/** Like the tester, this is in the store's package and reads a private field. */
const RAFT_OF_SERVER = 'package shardkv\nfunc LockstepRaft(server *ShardKV) interface{} { return server.rf }';

/** Finds the sharded store and what it builds on. Returns a sentence if a package is missing or ambiguous. */
export function findShards(files: Files): Solution | Text {
  const raft = findRaft(files, 'shardkv');
  if (isText(raft)) return raft;
  const hasVersions = raft.buildable.some((year) => year.hasVersions);
  const folders: Record<string, string> = {};
  for (const [role, [name, declares, usual]] of Object.entries(hasVersions ? FROM_2025 : UP_TO_2024)) {
    const clause = new RegExp(`^package ${name.replace('ctrler', '(?:ctrler|master)')}\\b`, 'm');
    const all = packagesWith(files, clause, new RegExp(`^func ${declares}\\(`, 'm'));
    const [folder, ...others] = usualFolders(all, usual);
    if (others.length > 0)
      return msg`There is more than one package ${name}: ${[folder, ...others].join(', ')}. Keep only the right one.`;
    if (folder !== undefined) folders[role] = folder;
    // Up to 2024, a controller alone earns part A.
    else if (hasVersions || role !== 'kv')
      return (
        describeDraft(files, packagesWith(files, clause)) ??
        msg`There is a Raft in Go, but no package ${name} with a function ${declares}.`
      );
  }
  const { controller = '', kv } = folders;
  const whole = solutionOf(files, raft, folders);
  if (hasVersions) return whole;
  const isInPartA = (test: string): boolean => test.includes('/A/');
  return {
    ...whole,
    programs: () => [
      {
        name: 'program',
        serves: (test) => !isInPartA(test),
        solution: kv === undefined ? NO_GROUPS : whole,
        isAbsent: kv === undefined,
      },
      {
        name: 'controller',
        serves: isInPartA,
        solution: solutionOf(files, raft, { controller }),
        partOf: 'program',
      },
    ],
  };
}

function solutionOf(files: Files, raft: Solution, folders: Readonly<Record<string, string>>): Solution {
  const { controller = '', kv = controller, config } = folders;
  const own = Object.values(folders).filter((folder) => folder !== config);
  const imported = packagesWith(files, /^package (?:kvsrv|kvraft|raftkv|rsm|lock)\b/m);
  return {
    ...raft,
    years: with2024(raft.years),
    folder: kv,
    packages: [raft.folder, ...Object.values(folders)],
    ownPackages: own.filter((folder) => folder !== folders['kvsrv']),
    withTester: [raft.folder, ...own, ...imported],
    assemble(bench, year) {
      const imports: Record<string, string> = addPersister(bench, files, raft.folder, year);
      for (const [role, folder] of Object.entries(folders)) imports[role] = bench.placeOf(folder);
      const { hasVersions } = year;
      const hasGroups = !hasVersions && kv !== controller;
      for (const folder of [...own, ...imported])
        addTester(bench, files, folder, hasGroups && folder === kv ? RAFT_OF_SERVER : '');
      bench.files.set(
        'main.go',
        bench.glue(`shards-${hasVersions ? 'versioned' : 'controller'}.go`, imports),
      );
      if (hasGroups) bench.files.set('groups.go', bench.glue('shards-append.go', imports));
      if (hasVersions) useOwnTypes(bench, kv);
    },
  };
}
