/* The stored mistakes are all in our worked solutions. These slips are in other designs. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

const EXAMPLES = join(import.meta.dirname, '../../../examples/submissions');

async function reportOn(
  example: string,
  file: string,
  from: RegExp,
  to: string,
  id: string,
): Promise<string> {
  const cwd = makeFolder();
  cpSync(join(EXAMPLES, example), join(cwd, 'impl'), { recursive: true });
  const path = join(cwd, 'impl', file);
  const code = readFileSync(path, 'utf8');
  expect(code).toMatch(from);
  writeFileSync(path, code.replace(from, to));
  const { out } = await lockstep(['replay', id, '--impl', 'impl', '--seed', '1'], { cwd });
  return out.replace(/\s+/g, ' ');
}

test('a clerk that floods a follower before its first request is shown those calls', async () => {
  const report = await reportOn('kv/mailbox', 'clerk.ts', /place = hint >= 0.*\n.*/, '', 'kv/B/basic');
  expect(report).toMatch(/keeps calling the servers.*c1 sent \d+ kv\.welcome calls \(clerk\.ts:\d+\)/);
});

test("if votes are one-way messages, two leaders come with a voter's last write before its restart", async () => {
  const report = await reportOn(
    'raft/ticks-and-messages',
    'core.ts',
    /(this\.votedFor = from;)\s+this\.isStateChanged = true;/,
    '$1',
    'raft/C/vote-after-term',
  );
  expect(report).toMatch(/n1 wrote "raft\/state" = {term: 2, votedFor: null}.*n1 restarted/);
});

test("a commit before the followers' writes have finished comes with the line of such a write", async () => {
  const report = await reportOn(
    'raft/ticks-and-messages',
    'raft.ts',
    /await (this\.#host\.disk\.write\(batch\))/,
    'void $1',
    'raft/E/vote-reply',
  );
  expect(report).toMatch(/n1, n3 had replied.*n[13] began to write "raft\/entry \d+".{0,50}\(raft\.ts:\d+\)/);
});

test('a vote that is saved but never restored comes with its history, and with no lost write', async () => {
  const report = await reportOn(
    'raft/async-loops',
    'state.ts',
    /, state\.#votedFor\] = vote/,
    '] = vote',
    'raft/C/persist-vote',
  );
  expect(report).toMatch(/wrote "raft\/vote".*restarted.*History .* --field \S*votedFor/);
  expect(report).not.toContain('discarded');
});
