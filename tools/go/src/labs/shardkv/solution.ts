import { posix } from 'node:path';
import { with2024 } from '../../editions.ts';
import { declaredNames, ownTexts, packagesWith, usualFolders } from '../../source/solution.ts';
import type { Files, Solution, Workbench } from '../../source/solution.ts';
import { tokensOf } from '../../source/tokens.ts';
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
const RAFT_OF_SERVER = 'func LockstepRaft(server *ShardKV) interface{} { return server.rf }';

/** Finds the sharded store and what it builds on. Returns a sentence if a package is missing or ambiguous. */
export function findShards(files: Files): Solution | string {
  const raft = findRaft(files);
  if (typeof raft === 'string') return raft;
  const hasVersions = raft.buildable.some((edition) => edition.hasVersions);
  const folders: Record<string, string> = {};
  for (const [role, [name, declares, usual]] of Object.entries(hasVersions ? FROM_2025 : UP_TO_2024)) {
    const clause = new RegExp(`^package ${name.replace('ctrler', '(?:ctrler|master)')}\\b`, 'm');
    const all = packagesWith(files, clause, new RegExp(`^func ${declares}\\(`, 'm'));
    const [folder, ...others] = usualFolders(all, usual);
    if (others.length > 0)
      return `There is more than one package ${name}: ${[folder, ...others].join(', ')}. Keep only the right one.`;
    if (folder !== undefined) folders[role] = folder;
    // Up to 2024, a controller alone earns part A.
    else if (hasVersions || role !== 'kv')
      return `There is a Raft in Go, but no package ${name} with a function ${declares}.`;
  }
  const { controller = '', kv } = folders;
  const added = /^func MakeShardCtrler\([^),]*,\s*(\w+ (?!\.)[^)]*)/m.exec(
    ownTexts(files, controller).join('\n'),
  )?.[1];
  if (added !== undefined)
    return /lease/i.test(added)
      ? "This controller has an interface with leases, which MIT replaced during 2025. Lockstep doesn't run it."
      : "MakeShardCtrler has more parameters than in MIT's skeleton, so Lockstep can't call it.";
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
    editions: with2024(raft.editions),
    folder: kv,
    packages: [raft.folder, ...Object.values(folders)],
    ownPackages: own.filter((folder) => folder !== folders['kvsrv']),
    withTester: [raft.folder, ...own, ...imported],
    assemble(bench, edition) {
      const imports: Record<string, string> = addPersister(bench, files, raft.folder, edition);
      for (const [role, folder] of Object.entries(folders)) imports[role] = bench.placeOf(folder);
      const { hasVersions } = edition;
      const hasGroups = !hasVersions && kv !== controller;
      for (const folder of [...own, ...imported])
        addTester(bench, files, folder, hasGroups && folder === kv ? RAFT_OF_SERVER : '');
      bench.files.set(
        'main.go',
        bench.glue(`shards-${hasVersions ? 'versioned' : 'controller'}.go`, imports),
      );
      if (hasGroups) bench.files.set('groups.go', bench.glue('shards-append.go', imports));
      if (!hasVersions) return;
      const [clerk = '', rpc] = [bench.files.get('kvtest1/kvtest.go'), bench.resolve('kvsrv1/rpc', kv)];
      bench.files.set('kvtest1/kvtest.go', clerk.replace('lockstep/kvsrv1/rpc', rpc));
    },
  };
}

/** Gives a package the names that it may use from its tester's files, and registers its counters. */
function addTester(bench: Workbench, files: Files, folder: string, more: string): void {
  const [texts, place] = [ownTexts(files, folder), bench.placeOf(folder)];
  const clause = /^package (?!main\b)\w+/m.exec(texts.join('\n'))?.[0];
  if (clause === undefined || ![...bench.files.keys()].some((path) => posix.dirname(path) === place)) return;
  const declared = declaredNames([...texts, bench.files.get(`${place}/lockstep_borrowed.go`) ?? '']);
  const inside = bench
    .glue('shards-inside.go')
    .replace('package shardkv', clause)
    .replace(/(?<=^(?:var|const) )\w+/gm, (name) => (declared.has(name) ? '_' : name));
  const counters = idCounters(texts).map((name) => `var _ = lockstepCounter(&${name})`);
  bench.files.set(`${place}/lockstep_tester.go`, [inside, more, ...counters, ''].join('\n'));
}

/** Returns the global variables that a package increments to make ids. See guest/shards/counters.go. */
export function idCounters(texts: readonly string[]): string[] {
  const code = texts.flatMap((text) => tokensOf(text).map((token) => token.text)).join(' ');
  const variables = declaredNames(texts.flatMap((text) => text.match(/^var (?:\([^]*?^\)|\w+)/gm) ?? []));
  return [...variables].filter(
    (name) =>
      /^\w*(?:id|client|clerk|count|seq)\w*$/i.test(name) &&
      new RegExp(String.raw`(?<!\.) ${name} (?:\+ ?[+=]|= ${name} \+|\. Add \()|Add\w+ \( & ${name} ,`).test(
        code,
      ),
  );
}
