import { REPO_ROOT } from '@lockstep/runner';
import type { Piece } from '@lockstep/simulator/picture';
import { FilmIndex } from '@lockstep/viewer/page/system';
import * as fc from 'fast-check';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { playgroundOf } from '../src/build/playgrounds.ts';
import { linesOf } from '../src/playground/lines.ts';
import { scriptOf, solvedAt, type PlaygroundRun } from '../src/playground/take.ts';
import { codeOf, labOf, LABS, Player, type Click } from './player.ts';
import { SOLUTIONS } from './solutions.ts';

const clicksOf = (lab: string, id: string): Click[] => SOLUTIONS[lab]?.[id]?.slice(1) as Click[];
const piecesAt = ({ film }: PlaygroundRun, atMs: number): readonly Piece<string>[] =>
  new FilmIndex(film).at(atMs * 1000).pieces;

/** Keeps what a page shows of a recording. Raft's messages are in its paper, but the others would reveal a design. */
function recordingOf(lab: string, run: PlaygroundRun): PlaygroundRun {
  const { film, verdict, messages, endMs } = run;
  const frames = film.frames.map((frame) => ({
    ...frame,
    parts: frame.parts.map((piece) => (piece.kind === 'row' ? { ...piece, offers: undefined } : piece)),
  }));
  const shown = JSON.stringify([frames, film.labels, run.news, run.moves]);
  return {
    ...run,
    failure: undefined,
    happenings: undefined,
    film: { ...film, frames },
    messages: lab === 'raft' ? messages : messages.map((one) => ({ ...one, body: '' })),
    // The page doesn't show a recording's message, so rewording it shouldn't outdate the file.
    verdict:
      verdict.status === 'pass'
        ? verdict
        : { status: 'fail', kind: verdict.kind, property: verdict.property, atMs: endMs, message: '' },
    phrases: run.phrases.filter(([text]) => shown.includes(JSON.stringify(text))),
  };
}

describe.each(Object.keys(SOLUTIONS))('the playground of %s', (lab) => {
  const { challenges } = new Player(lab).guide;

  test('the recordings are what our code does, and each solves its challenge (update them with -u)', async () => {
    const recordings: Record<string, PlaygroundRun> = {};
    for (const challenge of challenges) {
      const [untilMs = 0, ...clicks] = SOLUTIONS[lab]?.[challenge.id] ?? [];
      const run = await new Player(lab, challenge.id).play(clicks, untilMs);
      expect(solvedAt(challenge, run), challenge.id).toBeLessThanOrEqual(run.endMs);
      expect(run.verdict.status, challenge.id).toBe(challenge.bug === undefined ? 'pass' : 'fail');
      recordings[challenge.id] = recordingOf(lab, run);
    }
    const text = JSON.stringify(recordings).replace(/\{"(?:atMs|atUs|id|node)"/g, '\n$&');
    await expect(`${text}\n`).toMatchFileSnapshot(join(labOf(lab).folder, 'picture/recordings.json'));
  });

  test('waiting solves no challenge', { tags: 'ci' }, async () => {
    const run = await new Player(lab).play([], 2_500);
    expect(run.verdict).toEqual({ status: 'pass' });
    expect(challenges.filter((one) => solvedAt(one, run) !== undefined)).toEqual([]);
  });

  test("the solution to a challenge with a bug doesn't work without the bug", { tags: 'ci' }, async () => {
    for (const challenge of challenges.filter(({ bug }) => bug !== undefined)) {
      const [untilMs = 0, ...clicks] = SOLUTIONS[lab]?.[challenge.id] ?? [];
      const script = await new Player(lab, challenge.id).script(clicks, untilMs);
      const run = await new Player(lab, challenge.id, await codeOf(lab)).run(script);
      expect([run.verdict, solvedAt(challenge, run)], challenge.id).toEqual([{ status: 'pass' }, undefined]);
    }
  });

  test('a move never changes the past, and no moves make our code fail', { tags: 'ci' }, async () => {
    const player = new Player(lab, challenges.find(({ ignores }) => ignores === undefined)?.id);
    const choices = fc.array(fc.nat(), { minLength: 1, maxLength: 8, size: 'max' });
    const property = fc.property(choices, fc.constantFrom(3, 50, 220), async (picks, gapMs) => {
      const clicks: Click[] = [];
      let atMs = scriptOf(player.guide, player.challenge, 0).startMs ?? 50;
      let before = await player.play([], atMs);
      for (const pick of picks) {
        before = await player.play(clicks, (atMs += gapMs));
        const names = controlsIn(piecesAt(before, atMs));
        clicks.push([atMs, names[pick % names.length] ?? '']);
      }
      const after = await player.play(clicks, atMs + 500);
      expect(after.verdict, JSON.stringify(clicks)).toEqual({ status: 'pass' });
      expect(piecesAt(after, atMs - 1)).toEqual(piecesAt(before, atMs - 1));
    });
    const seed = Number(process.env['LOCKSTEP_FIRST_SEED'] || 1);
    await fc.assert(property, { seed, numRuns: process.env['LOCKSTEP_FULL'] === '1' ? 20 : 2 });
  });
});

/** Returns the names of the controls that a picture offers. */
function controlsIn(pieces: readonly Piece<string>[]): string[] {
  const isDown = (row: string): boolean =>
    pieces.some((one) => one.kind === 'machine' && row === `row ${one.id}` && one.outage === 'down');
  return pieces.flatMap((piece) => {
    if (piece.kind === 'machine') return `${piece.outage === 'down' ? 'Restart' : 'Crash'} ${piece.id}`;
    if (piece.kind === 'wire') return `${piece.isCut === true ? 'Reconnect' : 'Cut'} ${piece.ends.join('–')}`;
    if (piece.kind !== 'row' || isDown(piece.id)) return [];
    return (piece.offers ?? [])
      .filter(({ isOff }) => isOff !== true)
      .map(({ label }) => `${piece.title}: ${label}`);
  });
}

test('every lab has solutions to its challenges', () => {
  const withChallenges = LABS.filter((lab) => playgroundOf(lab).guide.challenges.length > 0);
  expect(withChallenges.map(({ id }) => id).sort()).toEqual(Object.keys(SOLUTIONS).sort());
});

const ISOLATED_WRITE = clicksOf('raft', 'lost-write').slice(0, 3);

test.each<[string, string, string, readonly Click[]]>([
  [
    'raft',
    'new-leader',
    'the same server wins again',
    [
      [210, 'Crash n1'],
      [213, 'Restart n1'],
      [216, 'n1: Time out'],
    ],
  ],
  ['raft', 'stale-leader', 'the old leader is down', clicksOf('raft', 'new-leader')],
  [
    'raft',
    'split-vote',
    'one of two candidates wins',
    [
      [43, 'n2: Time out'],
      [300, 'n3: Time out'],
    ],
  ],
  [
    'raft',
    'split-vote',
    'a lone candidate loses',
    [
      [41, 'Crash n2'],
      [42, 'Crash n3'],
    ],
  ],
  [
    'raft',
    'lost-write',
    'a follower rejects the write',
    [
      [200, 'n2: Write'],
      [210, 'n1: Write'],
    ],
  ],
  ['raft', 'lost-write', 'the write could still be committed', ISOLATED_WRITE],
  [
    'kv',
    'lost-reply',
    'only the request is lost',
    [
      [250, 'c1: Append'],
      [430, 'Drop c1 → n1'],
    ],
  ],
  [
    'shardkv',
    'stranded-shard',
    'the link works again in time',
    [...clicksOf('shardkv', 'stranded-shard'), [1_200, 'Reconnect g1a–g2a']],
  ],
  [
    'shardkv',
    'long-lock',
    'the groups can talk',
    [
      [720, 'group 2: Join'],
      [1_150, 'c1: Set'],
    ],
  ],
  [
    'dynamo',
    'removed-item',
    'a replica is merely stale',
    [...clicksOf('dynamo', 'removed-item').slice(0, 4), [500, 'n2: Read']],
  ],
  ['mapreduce', 'finished-twice', 'the first worker has crashed', clicksOf('mapreduce', 'lost-work')],
  ['mapreduce', 'lost-work', "the task hadn't finished", [[200, 'Crash n1']]],
  ['primary-backup', 'held-reply', 'the backup acknowledges', [[120, 'client 1: Append']]],
])("%s's %s isn't solved if %s", async (lab, id, _, clicks) => {
  const player = new Player(lab, id);
  const run = await player.play(clicks, lab === 'raft' ? 1_000 : 3_500);
  expect(player.challenge && solvedAt(player.challenge, run)).toBeUndefined();
  expect(player.challenge?.id).toBe(id);
});

test('a correct Raft elects two leaders if it loses its disks', async () => {
  const player = new Player('raft', 'two-leaders', await codeOf('raft'));
  const script = await player.script(
    [...clicksOf('raft', 'two-leaders').slice(0, -1), [198, 'n1: Time out']],
    500,
  );
  expect((await player.run({ ...script, losesDisks: true })).goals).toHaveProperty('two-leaders');
});

test('a server stands for election when its ring runs out', async () => {
  const { news, timers } = await new Player('raft', 'two-leaders').play([], 1_000);
  const { text = '', atMs = 0 } = news[0] ?? {};
  expect(text).toContain('asks for votes');
  expect(Math.abs((timers.find(({ node }) => text.startsWith(node))?.dueMs ?? 0) - atMs)).toBeLessThanOrEqual(
    1,
  );
});

test('a Raft that sleeps until a deadline can be timed out too', async () => {
  const code = await codeOf(
    'raft',
    undefined,
    join(REPO_ROOT, 'examples/submissions/raft/async-loops/raft.ts'),
  );
  const { news } = await new Player('raft', undefined, code).play([], 150);
  expect(news.map(({ text }) => text)).toContain('n1 is elected leader of term 1.');
});

test('a dropped message travels until the click, and never arrives', async () => {
  const { messages, news } = await new Player('raft', 'new-leader').play([[70, 'Drop n1 → n2']], 100);
  expect(messages.find(({ to }) => to === 'n2')).toMatchObject({ endMs: 70, isLost: true });
  expect(news.map(({ text }) => text).filter((text) => text.includes('votes for'))).toEqual([
    'n3 votes for n1 in term 1.',
  ]);
});

test('the narration reports only the losses that happened', async () => {
  const losses = async (id: string, clicks = clicksOf('raft', id)): Promise<string[]> =>
    linesOf(await new Player('raft', id).play(clicks, 1_000))
      .filter(({ tone }) => tone === 'bad')
      .map(({ text }) => text);
  expect(await losses('lost-write')).toEqual(['n1 drops "a" from its log.']);
  expect(await losses('two-leaders')).toEqual(['n3 has forgotten its vote.']);
  expect(
    await losses('new-leader', [
      [200, 'n1: Write'],
      [400, 'Crash n2'],
      [403, 'Restart n2'],
    ]),
  ).toEqual([]);
});

test.each([
  ['raft', 'stale-leader'],
  ['kv', 'stale-read'],
])('in %s, an event says that a leader without a majority steps down', async (lab, id) => {
  const { news } = await new Player(lab, id).play(clicksOf(lab, id).slice(0, 2), 2_000);
  expect(news.map(({ text }) => text)).toContain('n1 steps down.');
});

test('a kv server keeps its log in a crash, and applies it again after its restart', async () => {
  const run = await new Player('kv').play(
    [
      [250, 'c1: Append'],
      [800, 'Crash n2'],
      [900, 'Restart n2'],
    ],
    1_500,
  );
  const rowAt = (atMs: number) => {
    const row = piecesAt(run, atMs).find((piece) => piece.kind === 'row' && piece.title === 'n2');
    return row?.kind === 'row' && [row.note, row.chips.find(({ text }) => text === '+ a')?.look];
  };
  expect([790, 850, 902, 1_500].map(rowAt)).toEqual([
    ['x should be "a"', 'solid'],
    ['x should be "a"', 'solid'],
    ['x should be ""', 'dashed'],
    ['x should be "a"', 'solid'],
  ]);
});

test('a lab without a guide gets a plain one, and a faulty guide is named with its field', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-guide-'));
  expect(playgroundOf({ id: 'new', folder }).guide).toMatchObject({
    opening: { servers: 3 },
    challenges: [],
  });
  mkdirSync(join(folder, 'picture'));
  writeFileSync(join(folder, 'picture/playground.json'), '\uFEFF{ "opening": { "servers": "3" } }');
  expect(() => playgroundOf({ id: 'new', folder })).toThrow(/playground\.json.*opening\.servers/s);
});
