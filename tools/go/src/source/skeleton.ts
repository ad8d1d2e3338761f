import { ownTexts, packagesWith, type Files } from './solution.ts';
import { closing, declarationsOf, tokensOf } from './tokens.ts';

/** For each of a lab's packages, the functions and structs that MIT's skeleton leaves for the student to fill in. */
const BLANKS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  mapreduce: { mr: ['Master', 'Coordinator', 'Worker'] },
  raft: { raft: ['RequestVoteArgs', 'Raft.RequestVote'] },
  kv: {
    kvsrv: ['KVServer.Get', 'KVServer.Put'],
    'kvraft|raftkv': ['Op', 'KVServer.Get', 'RaftKV.Get', 'KVServer.DoOp'],
    rsm: ['Op'],
  },
  shardkv: {
    'shardmaster|shardctrler': [
      'Op',
      'ShardMaster.Join',
      'ShardCtrler.Join',
      'ShardCtrler.InitConfig',
      'ShardCtrlerClerk.Init',
    ],
    shardgrp: ['KVServer.Get', 'KVServer.DoOp'],
  },
};

/** A blank holds at most a `return` or an assignment. Dots don't count. */
const MAX_TOKENS = 3;

/** Every clone has the skeletons of all labs. A lab is begun once one of its blanks is filled in, or all are gone. */
export function hasBegun(lab: string, files: Files): boolean {
  return Object.entries(BLANKS[lab] ?? {}).some(([name, blanks]) =>
    packagesWith(files, new RegExp(`^package (?:${name})\\b`, 'm')).some((folder) => {
      const sizes = new Map(ownTexts(files, folder).flatMap(bodySizes));
      const found = blanks.flatMap((blank) => sizes.get(blank) ?? []);
      return found.length === 0 || found.some((size) => size > MAX_TOKENS);
    }),
  );
}

/** Counts the tokens between the last braces of each function and type. */
function bodySizes(source: string): [name: string, size: number][] {
  return declarationsOf(tokensOf(source)).flatMap((tokens) => {
    const words = tokens.map(({ text }) => text);
    const [, receiver, name] =
      /^(?:func|type) (?:\( [^)]*?(\w+) \) )?(\w+)/.exec(words.slice(0, 8).join(' ')) ?? [];
    if (name === undefined) return [];
    let open = 0;
    for (let i = 0; i < tokens.length; i = closing(tokens, i) + 1) open = i;
    const size = words.slice(open + 1, -1).filter((word) => word !== '\n' && word !== '.').length;
    // A declaration without a body has been changed too.
    return [
      [
        receiver === undefined ? name : `${receiver}.${name}`,
        words[open] === '{' && closing(tokens, open) < tokens.length ? size : Infinity,
      ],
    ];
  });
}
