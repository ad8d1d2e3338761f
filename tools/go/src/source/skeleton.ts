import { ownTexts, packagesWith, type Files } from './solution.ts';
import { closingBracketOf, declarationsOf, tokensOf } from './tokens.ts';

/** For each of a lab's packages, the functions and structs that MIT's skeleton leaves for the student to fill in. */
const BLANKS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  mapreduce: { mr: ['Master', 'Coordinator', 'Worker'], mapreduce: ['doMap', 'doReduce'] },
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

const RESTARTS = 'power-failure|/(?:unreliable-)?recover$|everything|restart';
const USES_GROUPS = '^shardkv/(?!A/init-query)';

/** Patterns for a blank, as `package.Type.Method`, and for the tests that can't pass without it. Lower layers first. */
const NEEDED: readonly (readonly [blank: RegExp, tests: string, isCalledByTests?: true])[] = [
  [/^raft\.Raft\.GetState$/, '^raft/'],
  [/^raft\.Raft\.(?:RequestVote|Start)$/, `^kv/[BCR]|${USES_GROUPS}`],
  [/^raft\.Raft\.RequestVote$/, '^raft/'],
  [/^raft\.Raft\.(?:persist|readPersist)$/, `^raft/(?:C/(?!.*unreliable)|D/.*(?:crash|init))|${RESTARTS}`],
  [/^kvsrv\.(?:Clerk|KVServer)\.(?:Get|Put|Append)$/, '^kv/A|^shardkv/'],
  [/^rsm\.RSM\.Submit$/, `^kv/[BC]|${USES_GROUPS}`],
  [/^rsm\.RSM\.Submit$/, '^kv/R', true],
  [/^(?:kvraft|raftkv)\.(?:Clerk|KVServer|RaftKV)\.(?:DoOp|Get|Put|Append|PutAppend)$/, '^kv/[BC]'],
  [/^kvraft\.KVServer\.(?:Snapshot|Restore)$/, '^kv/C/(?!speed|snapshot-size)'],
  [/^shard(?:master|ctrler)\.Shard\w+\.(?:InitConfig|Query|Join|Leave)$/, '^shardkv/'],
  [/^shard(?:master|ctrler)\.Shard\w+\.Move$/, '^shardkv/A/move'],
  [/^shardkv\.ShardKV\.(?:Get|PutAppend)$/, '^shardkv/B'],
  [/^shardkv\.Clerk\.(?:Get|Put)$/, USES_GROUPS],
  [/^shardgrp\.\w+\.(?:DoOp|Get|Put)$/, USES_GROUPS],
  [/^shardgrp\.\w+\.(?:Freeze|Install|Delete)Shard$/, `${USES_GROUPS}(?!A/one-group)`],
  [/^shardgrp\.KVServer\.(?:Snapshot|Restore)$/, '^shardkv/.*(?:snapshot|(?:move|handover)-worlds)'],
  [/^shardctrler\.ShardCtrler\.InitController$/, '^shardkv/[BC]/(?!group-down|race)'],
];

/** The tester calls these. A design may leave any other blank unused, such as `Get` if it has only one kind of RPC. */
const CALLED_BY_TESTER = /\.(?:GetState|InitConfig|InitController)$|kv\w*\.Clerk\.(?:Get|Put)$/;

/** All that the skeleton's empty functions contain. With any other word, the student has begun. */
const FILLER =
  /^(?:[^\w"]|""|[01]|return|var|if|len|nil|true|int|bool|data|index|term|is[lL]eader|rpc|ErrWrongLeader|ErrNoKey)$/;

/** A function that the code needs, and that is still as the skeleton left it. */
export interface SkeletonStub {
  readonly name: string;
  /** Its file and line. */
  readonly place: string;
  /** A pattern for the ids of the tests that need it. */
  readonly tests: string;
}

/** Finds the blanks in a program's files. */
export function stubsIn(files: Files): SkeletonStub[] {
  const bodies = [...files].flatMap(([path, text]) => {
    const clause = /^package (\w+)/m.exec(text)?.[1];
    return bodiesIn(text).map((body) => ({ ...body, path, clause }));
  });
  const isUsed = ({ name, clause, isHandler }: (typeof bodies)[number]): boolean => {
    const [type, method] = name.split('.');
    // `Get` is also a clerk's method, so only an RPC's name shows that a handler is used.
    if (isHandler)
      return bodies.some(
        (one) =>
          one.clause === clause && one.words?.some((word) => [`"${name}"`, `"${type}."`].includes(word)),
      );
    return (
      CALLED_BY_TESTER.test(`${clause}.${name}`) || bodies.some(({ words }) => words?.includes(method ?? ''))
    );
  };
  const empty = bodies.filter(({ words }) => words?.every((word) => FILLER.test(word)));
  return NEEDED.flatMap(([blank, tests, isCalledByTests]) => {
    const found = empty.find(
      (one) => blank.test(`${one.clause}.${one.name}`) && (isCalledByTests ?? isUsed(one)),
    );
    if (found === undefined) return [];
    const line = files.get(found.path)?.slice(0, found.at).split('\n').length;
    return { name: found.name, place: `${found.path}:${line}`, tests };
  });
}

/** Every clone has the skeletons of all labs. A lab is begun once one of its blanks is filled in, or all are gone. */
export function isLabStarted(lab: string, files: Files): boolean {
  return Object.entries(BLANKS[lab] ?? {}).some(([name, blanks]) =>
    packagesWith(files, new RegExp(`^package (?:${name})\\b`, 'm')).some((folder) => {
      const sizes = new Map(
        ownTexts(files, folder)
          .flatMap(bodiesIn)
          .map((one) => [one.name, one.words?.length ?? Infinity]),
      );
      const found = blanks.flatMap((blank) => sizes.get(blank) ?? []);
      return found.length === 0 || found.some((size) => size > MAX_TOKENS);
    }),
  );
}

/** Lists the tokens between the last braces of each function and type. A declaration without a body has none. */
function bodiesIn(source: string): { name: string; at: number; isHandler: boolean; words?: string[] }[] {
  return declarationsOf(tokensOf(source)).flatMap((tokens) => {
    const words = tokens.map(({ text }) => text);
    const [, receiver, name] =
      /^(?:func|type) (?:\( [^)]*?(\w+) \) )?(\w+)/.exec(words.slice(0, 8).join(' ')) ?? [];
    if (name === undefined) return [];
    let open = 0;
    for (let i = 0; i < tokens.length; i = closingBracketOf(tokens, i) + 1) open = i;
    const body = words.slice(open + 1, -1).filter((word) => word !== '\n' && word !== '.');
    return {
      name: receiver === undefined ? name : `${receiver}.${name}`,
      at: tokens[0]?.at ?? 0,
      isHandler: /, \w+ \* [\w .]+ \)$/.test(words.slice(0, open).join(' ')),
      ...(words[open] === '{' && closingBracketOf(tokens, open) < tokens.length && { words: body }),
    };
  });
}
