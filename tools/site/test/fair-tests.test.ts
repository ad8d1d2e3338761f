import { describe, expect, test } from 'vitest';
import { asTest, playedScript } from '../src/playground/as-test.ts';
import { correctDesigns, drawPlay } from './drawn-plays.ts';
import { codeOf, LABS, Player } from './player.ts';
import { outcomesOf, savedTest, verdictsOf, workedCode } from './saved.ts';
import { SOLUTIONS, type Solution } from './solutions.ts';

const PLAYS: readonly (readonly [what: string, lab: string, Solution])[] = [
  ['a client stays cut off', 'kv', [1_500, [250, 'c1: Append'], [470, 'Cut c1–n1']]],
  [
    'a client that was cut off makes its next call',
    'kv',
    [2_000, [250, 'c1: Append'], [470, 'Cut c1–n1'], [1_000, 'Reconnect c1–n1'], [1_100, 'c1: Read']],
  ],
  ['a client crashes during its call', 'kv', [600, [250, 'c1: Append'], [300, 'Crash c1']]],
  ['a client crashes during its call', 'shardkv', [1_000, [720, 'c1: Append'], [750, 'Crash c1']]],
  ['the only group leaves', 'shardkv', [1_500, [720, 'group 1: Leave'], [1_200, 'c1: Append']]],
  [
    'the last copy may crash',
    'primary-backup',
    [1_500, [100, 'Cut n1–n2'], [800, 'Crash n1'], [850, 'client 1: Read']],
  ],
  [
    'a reply is lost with both servers',
    'primary-backup',
    [200, [180, 'Crash n2'], [183, 'client 1: Append'], [190, 'Crash n1']],
  ],
];

test.for(PLAYS)(
  'correct code passes a saved test in which %s, in %s',
  { tags: 'ci' },
  async ([, lab, play]) => {
    const text = await savedTest(lab, 'free', play);
    expect(await outcomesOf(lab, text, await workedCode(lab), 3)).toEqual(['pass', 'pass', 'pass']);
  },
);

test("a new job doesn't get the messages of the job that it replaces", { tags: 'ci' }, async () => {
  const player = new Player('mapreduce');
  const { messages } = await player.play([], 2_000);
  const reports = messages.filter(({ to, isReply, atMs }) => to === 'c' && !isReply && atMs > 400);
  expect(reports.length).toBeGreaterThan(0);
  for (const { atMs } of reports) {
    const { verdict } = await player.play([[atMs + 10, 'c: New job']], atMs + 2_000);
    expect(verdict).toMatchObject({ status: 'pass' });
  }
});

describe('a saved test still demands progress', { tags: 'ci' }, () => {
  test('from an operation that a fault has stalled', async () => {
    const text = await savedTest('kv', 'lost-reply', [600, [250, 'c1: Append'], [390, 'Cut c1–n1']]);
    const stuck = text.replace(
      "c1.append('x', '<a>')",
      "cluster.run('c1', 'hang', () => new Promise(() => {}))",
    );
    expect(stuck).not.toBe(text);
    expect(await outcomesOf('kv', stuck, await codeOf('kv'), 1)).toEqual(['progress']);
  });

  test('from a backup, after a single crash', async () => {
    const text = await savedTest('primary-backup', 'free', [300, [250, 'Crash n1']]);
    const code = await codeOf('primary-backup', 'never-suspects');
    expect(await outcomesOf('primary-backup', text, code, 1)).toEqual(['availability']);
  });
});

test('a test that is saved after a rewind has the later moves', async () => {
  const player = new Player('raft', 'new-leader');
  const script = await player.script(
    [
      [210, 'Crash n1'],
      [900, 'Cut n2–n3'],
    ],
    3_000,
  );
  const text = asTest('raft', 'Saved', playedScript(script, 500), player.guide, await player.run(script));
  expect(text).toMatch(/cluster\.crash\(.*cluster\.cutLink\(/s);
});

test('the moves of a run that hung make a fair test too', { tags: 'ci' }, async () => {
  const player = new Player('kv', 'lost-reply');
  const [untilMs = 0, ...clicks] = SOLUTIONS['kv']?.['lost-reply'] ?? [];
  const script = await player.script([...clicks, [untilMs, 'c1: Read']], untilMs + 500);
  // Such a run has no take.
  const text = asTest('kv', 'Saved', script, player.guide);
  expect(await outcomesOf('kv', text, await workedCode('kv'), 2)).toEqual(['pass', 'pass']);
});

const SAMPLES = [
  { tags: 'ci', seeds: [1] },
  { tags: 'full', seeds: Array.from({ length: 20 }, (_, i) => i + 2) },
];

for (const [position, { id: lab }] of LABS.filter(({ id }) => id in SOLUTIONS).entries())
  for (const { tags, seeds } of SAMPLES)
    test(`correct designs of ${lab} pass the tests of ${seeds.length} drawn plays`, { tags }, async () => {
      const [worked, ...variants] = correctDesigns(lab);
      for (const seed of seeds) {
        const { player, script, take } = await drawPlay(lab, 100 * position + seed);
        const text = asTest(lab, 'Saved', script, player.guide, take);
        for (const design of [worked, variants[seed % variants.length]].filter((one) => one !== undefined)) {
          const verdicts = await verdictsOf(lab, text, await design.load(), [seed]);
          expect(verdicts, `${design.name}, seed ${seed}:\n${text}`).toMatchObject([{ status: 'pass' }]);
        }
      }
    });
