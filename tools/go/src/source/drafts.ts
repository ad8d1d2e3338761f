import { msg, type Text } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import { packagesWith, type Files } from './solution.ts';

/** The interfaces that MIT replaced between January and April 2025. A draft has a file that matches a whole row. */
const DRAFTS: readonly (readonly RegExp[])[] = [
  [
    /^package (?:kvsrv|kvraft)\b/m,
    /^func StartKVServer\(.*\bTgid\b/m,
    /^func StartKVServer\(.*\*raft\.Persister/m,
  ],
  [/^package raft\b/m, /\*tester\.Persister, \w+ chan ApplyMsg\)/],
  [/^package shardctrler\b/m, /^type ShardCtrlerClerk struct|^func MakeShardCtrler\(.* bool\)/m],
];

/** Explains why code can't be built, if one of these packages is a draft. */
export function describeDraft(files: Files, folders: readonly string[]): Text | undefined {
  const draft = DRAFTS.flatMap((row) => packagesWith(files, ...row)).find((one) => folders.includes(one));
  return (
    draft &&
    msg`${show(draft)} is from a draft that MIT replaced in early 2025, and Lockstep doesn't support it.
        Merge MIT's later commits.`
  );
}
