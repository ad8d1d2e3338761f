import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

const LABS = join(import.meta.dirname, '../../../labs');

test.each([
  ['kv', 'oldest-clerk-forgotten', /After it, 3 other clerks wrote, and 4 did after/],
  [
    'shardkv',
    'sessions-left-behind',
    /executed again after shard \d+ reached group \d without that clerk's id/,
  ],
  ['shardkv', 'both-owners-serve', /g1. served "k2" for group 1, although .* assigned its shard to group 2/],
  [
    'shardkv',
    'changes-made-again',
    /controller applied index (\d+:) (\[.*?\]).*controller applied index (?!\1)\d+: \2/,
  ],
  [
    'shardkv',
    'locks-kept-on-abort',
    /answering it with \{kind: "locked"\}.*the last operation on "k2", committed/,
  ],
  ['shardkv', 'promises-not-in-snapshot', /snapshot up to index \d+: .* That data doesn't contain/],
  ['shardkv', 'attempts-counted-anew', /Raft had just delivered index \d+ to g\w+: /],
  ['mapreduce', 'gives-up-on-coordinator', /n1 sent next .* to c, and got the error/],
  ['dynamo', 'told-once', /no message brought it to n2.*sent n2 no request after/],
  ['dynamo', 'earlier-removal-counted', /deleted "key\/k" while v3 was still on disk on n3/],
  ['primary-backup', 'runs-on-past-a-gap', /n2 ran its guest past .* to n2, but the request never arrived/],
  ['primary-backup', 'impatient', /gave up on n2 after \S+ ms without a message/],
])('the report on %s with the bug %s states the deciding fact', async (lab, bug, fact) => {
  const file = join(LABS, lab, 'bugs', `${bug}.json`);
  const { caughtBy } = JSON.parse(readFileSync(file, 'utf8')) as { caughtBy: string };
  const { out } = await lockstep(['test', lab, '--patch', file, '--test', caughtBy, '--seed', '1'], {
    cwd: makeFolder({}),
  });
  expect(out.replace(/\s+/g, ' ')).toMatch(fact);
});
