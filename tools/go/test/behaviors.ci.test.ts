import { checkBehaviors } from '@lockstep/test-harness/vitest';
import { join } from 'node:path';
import { beforeEach, describe, it } from 'vitest';
import { go } from '../src/index.ts';
import { SHARDS_IN_2024, SINGLE_OF_2024 } from './earlier-years.ts';
import { codeFor, needGo, PACKAGE, type Edit } from './example.ts';

beforeEach(needGo);

/** A list in `worlds`, the lab and its parts, the runs that show everything, and the example's edits. */
type Case = [list: string, lab: string, parts: string[], first: string[], edits?: Edit[]];

async function check(...[list, id, letters, first, edits = []]: Case): Promise<void> {
  const { lab, ...code } = await codeFor(id, first, edits);
  const { dialect } = lab;
  const isRun = (test: { id: string }): boolean =>
    dialect !== undefined && go.whySkipped(test.id, dialect) === undefined;
  const own = dialect && go.partsOf?.(lab, dialect);
  const all = own ?? lab.parts.map((part) => ({ ...part, tests: part.tests.filter(isRun) }));
  await checkBehaviors(
    {
      ...code,
      lab: { ...lab, parts: all.filter((part) => letters.includes(part.id)) },
      inspect: id === 'mapreduce',
    },
    {
      list: join(PACKAGE, 'test', 'worlds', `${list}-behaviors.ts`),
      readme: join(PACKAGE, 'README.md'),
      first,
    },
  );
}

describe("everything that MIT's handout allows happens", () => {
  it.each<Case>([
    [
      'mapreduce',
      'mapreduce',
      ['A', 'B'],
      ['B/job-worlds 1', 'B/file-crashes 1', 'B/reported-twice 1', 'B/late-map 1'],
    ],
    ['kvsrv', 'kv', ['A'], ['A/duplicates 1', 'A/unreliable 1', 'A/lock-in-doubt 1']],
    ['shards', 'shardkv', ['A', 'B', 'C'], ['C/move-worlds 1', 'C/race-lost-replies 1', 'C/takeovers 1']],
  ])('in %s', (...one) => check(...one));

  it.each<Case>([
    [
      'shards-2024',
      'shardkv',
      ['A', 'B'],
      [
        'A/change-worlds 1',
        'B/handover-worlds 1',
        'B/handover-worlds 2',
        'A/look-ahead 1',
        'B/deposed-owner 1',
      ],
      SHARDS_IN_2024,
    ],
    ['kvsrv-2024', 'kv', ['A'], ['A/duplicates 1', 'A/one-key 1'], SINGLE_OF_2024],
    ['kvraft', 'kv', ['B', 'C'], ['C/everything 1']],
  ])('in %s', { tags: 'full' }, (...one) => check(...one));
});
