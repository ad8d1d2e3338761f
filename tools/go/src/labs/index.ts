/*
 * Each lab that accepts Go is a folder here. Its `solution.ts` finds the code and joins it to our guest packages, its
 * `rules.ts` says which tests count, and the run child loads its `adapt.ts`.
 */
import { isText, msg, type Text } from '@lockstep/sentences';
import type { ExtraPart, PartInfo } from '@lockstep/test-harness/runner';
import type { Year } from '../years.ts';
import type { Rules } from '../rules.ts';
import { assignmentOf } from '../source/assignments.ts';
import type { Files, Solution } from '../source/solution.ts';
import { RSM_PART } from './kv/rsm/tests.ts';
import { rules as kvRules } from './kv/rules.ts';
import { findStores } from './kv/solution.ts';
import { PARTS } from './mapreduce/parts.ts';
import { findMapReduce, isEarlierMapReduce } from './mapreduce/solution.ts';
import { rules as raftRules } from './raft/rules.ts';
import { findRaft } from './raft/solution.ts';
import { findShards } from './shardkv/solution.ts';
import { describeParts } from './shardkv/suite/index.ts';

/** What the parent process needs from one lab. */
export interface GoLab {
  /** Finds the lab's code, or returns a sentence that says what is missing. */
  readonly find: (files: Files) => Solution | Text;
  /** Recognizes a version of MIT's lab for which we have no tests. */
  readonly isUntestable?: (files: Files) => boolean;
  /** A lab has either rules for the TypeScript lab's tests, or its own parts. */
  readonly rules?: Rules;
  readonly parts?: (year: Year) => readonly PartInfo[];
  /** Returns the id of the lab that has the design of a year's lab, if that is another lab. */
  readonly labWithDesign?: (year: Year) => string | undefined;
  /** The rules say which years have it. */
  readonly extra?: ExtraPart;
  /** MIT's lab uses none of the files that we replace, such as labrpc and the Persister. */
  readonly isSelfContained?: boolean;
}

/** The labs that accept Go, by id. */
export const LABS: ReadonlyMap<string, GoLab> = new Map<string, GoLab>([
  [
    'mapreduce',
    { find: findMapReduce, isUntestable: isEarlierMapReduce, parts: () => PARTS, isSelfContained: true },
  ],
  ['raft', { find: findRaft, rules: raftRules }],
  ['kv', { find: findStores, rules: kvRules, extra: { part: RSM_PART, before: 'B' } }],
  [
    'shardkv',
    {
      find: findShards,
      parts: describeParts,
      labWithDesign: ({ hasVersions }) => (hasVersions ? 'reshard' : undefined),
    },
  ],
]);

/** Finds one lab's code, or returns a sentence that says why there is none. */
export function solutionFor(lab: string, files: Files): Solution | Text {
  const find = LABS.get(lab)?.find;
  if (find === undefined)
    return msg`The ${lab} lab doesn't accept Go yet. Only mapreduce, raft, kv and shardkv do.`;
  const whole = find(files);
  const assignment = isText(whole) ? assignmentOf(lab, files) : undefined;
  const found = assignment === undefined ? whole : find(assignment);
  return isText(found) ? whole : found;
}
