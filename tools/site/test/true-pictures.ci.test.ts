import { REPO_ROOT } from '@lockstep/runner';
import { runSimulation } from '@lockstep/simulator/node';
import type { Film, Token } from '@lockstep/simulator/picture';
import { FilmIndex } from '@lockstep/viewer/page/system';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import demos from '../../../labs/shardkv/src/demos.ts';
import { codeOf, optionsOf, Player } from './player.ts';
import { SOLUTIONS } from './solutions.ts';

/** Returns the texts of a picture's tokens by their ids, with `!` for red and `#` for a padlock. */
function tokensAt(film: Film | undefined, atMs = Infinity): Record<string, string> {
  const marked = ({ text, tone, isLocked }: Token<string>): string =>
    `${text}${tone === 'bad' ? ' !' : ''}${isLocked === true ? ' #' : ''}`;
  const { pieces = [] } = film === undefined ? {} : new FilmIndex(film).at(atMs * 1000);
  return Object.fromEntries(pieces.flatMap((one) => (one.kind === 'token' ? [[one.id, marked(one)]] : [])));
}

async function filmOf(lab: string, challenge: string, design?: string): Promise<Film> {
  const [untilMs = 0, ...clicks] = SOLUTIONS[lab]?.[challenge] ?? [];
  const entry = design && join(REPO_ROOT, 'examples/submissions', lab, design);
  const code = entry === undefined ? undefined : await codeOf(lab, undefined, entry);
  return (await new Player(lab, challenge, code).play(clicks, untilMs)).film;
}

test.each([
  ['raft', 'lost-write', undefined, ['vote for me', 'yes', 'no', 'heartbeat', 'store "a"']],
  ['raft', 'lost-write', 'figure-8/raft.ts', ['vote for me', 'store "b"']],
  ['kv', 'executed-twice', undefined, ['open: session', 'append a', 'append a: written', 'get x: "a a"']],
  ['kv', 'stale-read', 'lanes/kv.ts', ['hello', 'append a: done', 'get x: busy']],
  ['shardkv', 'long-lock', undefined, ['install shard 10', 'set x=a, s=a', 'prepare']],
  ['dynamo', 'removed-item', 'log/dynamo.ts', ['fetch', '[book, lamp]']],
  ['mapreduce', 'lost-work', 'tokens/mapreduce.ts', ['map task 0', 'reduce task 1']],
  ['primary-backup', 'failover', 'pipelined/primary-backup.ts', ['append a', 'ack', 'heartbeat']],
])('in %s, the messages of %s say what they carry (design: %s)', async (lab, challenge, design, labels) => {
  const film = await filmOf(lab, challenge, design);
  expect(Object.values(film.labels ?? {})).toEqual(expect.arrayContaining(labels));
});

test.each([
  ['kv', 'executed-twice', { 'value n1': 'x should be "a"', 'answer n1': 'answered "a a" !' }],
  ['kv', 'stale-read', { 'value n2': 'x should be "a"', 'answer n1': 'stale answer: "" !' }],
  ['shardkv', 'moved-retry', { 'key x': 'x should be "a"', 'request c1': 'x → "a a" !' }],
  ['dynamo', 'removed-item', { 'answer n1': 'read: [] [book, lamp] !' }],
  ['primary-backup', 'lost-reply', { 'entry 1': 'get x', 'request 1': 'get(x) → "" !' }],
  ['primary-backup', 'failover', { 'entry 1': 'append a', 'entry 2': 'reply ok', 'entry 4': 'reply "a"' }],
])("the last picture of %s's %s tells its story", async (lab, challenge, tokens) => {
  expect(tokensAt(await filmOf(lab, challenge))).toMatchObject(tokens);
});

test('half of a transfer shows both accounts, and the lock that the read has ignored', async () => {
  const filmWith = async (bug?: string): Promise<Film | undefined> => {
    const options = await optionsOf('shardkv', await codeOf('shardkv', bug));
    const lab = { ...options.lab, parts: [demos as never] };
    return (
      await runSimulation({
        ...options,
        lab,
        test: 'shardkv/Z/transfer',
        seed: '22',
        record: true,
        inspect: true,
      })
    ).film;
  };
  expect(tokensAt(await filmWith('reads-through-locks'), 586.9)).toMatchObject({
    'key k2': 'k2 should be "0"',
    'key k16': 'k16 should be "100" #',
    'request c1': 'set k2=0, k16=100',
    'earlier request c2': 'k2 → "0"',
    'request c2': 'k16 → "0" !',
  });
  expect(Object.values(tokensAt(await filmWith())).filter((text) => /[!#]$/.test(text))).toEqual([]);
});
