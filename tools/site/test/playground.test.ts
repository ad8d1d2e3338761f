import * as api from '@lockstep/api';
import { buildReference, REPO_ROOT, toNodeModule, type Implementation } from '@lockstep/runner';
import { runSimulation } from '@lockstep/simulator/node';
import { checkPassed, playgroundRun, type Scene } from '@lockstep/site/playground';
import fc from 'fast-check';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { beforeAll, expect, test } from 'vitest';
import {
  CHALLENGE_IDS,
  FORGETFUL_BUG,
  OPENING,
  solvedAt,
  type ChallengeId,
} from '../src/playground/challenges.ts';
import { narrate } from '../src/playground/narration.ts';
import {
  electionTimerAt,
  serversAt,
  type Move,
  type Recording,
  type Script,
} from '../src/playground/recording.ts';
import { Simulation } from '../src/playground/simulation.ts';

let raft: Implementation;
let forgetful: Implementation;

async function load(entry: string, patch?: string): Promise<Implementation> {
  const built = await buildReference({ reference: join(REPO_ROOT, entry), libraries: {} }, patch);
  if (!built.ok) throw new Error(built.message);
  const make = runInThisContext(`(module) => { ${toNodeModule(built.bundle)} return module.exports; }`)({});
  return { name: entry, instantiate: () => make(api), describeStack: () => '' };
}

beforeAll(async () => {
  raft = await load('libs/raft/src/index.ts');
  forgetful = await load('libs/raft/src/index.ts', join(REPO_ROOT, `labs/raft/bugs/${FORGETFUL_BUG}.json`));
});

async function play(script: Partial<Script>, code = raft): Promise<Recording> {
  const simulation = new Simulation(code, { servers: 3, moves: OPENING, untilMs: 1_000, ...script });
  return simulation.recording(await runSimulation(simulation.options));
}

const at = (atMs: number, kind: 'crash' | 'restart' | 'timeout', node: string): Move => ({
  atMs,
  kind,
  node,
});
const write = (atMs: number, node: string, value: string): Move => ({ atMs, kind: 'write', node, value });
const linksOfN1 = (atMs: number, kind: 'cut' | 'mend'): Move[] =>
  ['n2', 'n3'].map((other) => ({ atMs, kind, link: ['n1', other] }));

const ISOLATED_WRITE = [...OPENING, ...linksOfN1(210, 'cut'), write(260, 'n1', 'a')];
const SOLUTIONS: Record<ChallengeId, Pick<Script, 'moves' | 'untilMs'>> = {
  'new-leader': { moves: [...OPENING, at(210, 'crash', 'n1')], untilMs: 900 },
  'stale-leader': { moves: [...OPENING, ...linksOfN1(210, 'cut')], untilMs: 900 },
  'split-vote': {
    moves: [...OPENING, at(210, 'crash', 'n1'), at(300, 'timeout', 'n2'), at(303, 'timeout', 'n3')],
    untilMs: 1_000,
  },
  'lost-write': {
    moves: [...ISOLATED_WRITE, at(350, 'timeout', 'n2'), write(520, 'n2', 'b'), ...linksOfN1(700, 'mend')],
    untilMs: 1_000,
  },
  'two-leaders': {
    moves: [
      { atMs: 0, kind: 'cut', link: ['n1', 'n2'] },
      at(20, 'timeout', 'n2'),
      at(150, 'crash', 'n3'),
      at(195, 'restart', 'n3'),
      at(245, 'timeout', 'n1'),
    ],
    untilMs: 500,
  },
};

test('the recordings are what our Raft does, and each solves its challenge (update them with -u)', async () => {
  const tours: Record<string, Recording> = {};
  for (const id of CHALLENGE_IDS) {
    const run = await play(SOLUTIONS[id], id === 'two-leaders' ? forgetful : raft);
    expect(solvedAt(id, run), id).toBeLessThanOrEqual(run.endMs);
    const { verdict } = run;
    // The page doesn't show a recording's message, so rewording it shouldn't outdate the file.
    tours[id] =
      verdict.status === 'pass'
        ? run
        : {
            ...run,
            verdict: {
              status: 'fail',
              kind: verdict.kind,
              property: verdict.property,
              atMs: run.endMs,
              message: '',
            },
          };
  }
  const text = JSON.stringify(tours).replace(/\{"(?:atMs|id|node)"/g, '\n$&');
  await expect(`${text}\n`).toMatchFileSnapshot('../src/build/tours.json');
});

test('waiting solves no challenge', async () => {
  const run = await play({});
  expect(CHALLENGE_IDS.filter((id) => solvedAt(id, run) !== undefined)).toEqual([]);
});

test.each<[ChallengeId, string, readonly Move[]]>([
  [
    'new-leader',
    'the same server wins again',
    [...OPENING, at(210, 'crash', 'n1'), at(213, 'restart', 'n1'), at(216, 'timeout', 'n1')],
  ],
  ['stale-leader', 'the old leader is down', SOLUTIONS['new-leader'].moves],
  [
    'split-vote',
    'one of two candidates wins',
    [...OPENING, at(43, 'timeout', 'n2'), at(300, 'timeout', 'n3')],
  ],
  [
    'split-vote',
    'a lone candidate loses',
    [...linksOfN1(0, 'cut'), at(1, 'crash', 'n2'), at(1, 'crash', 'n3'), ...OPENING],
  ],
  ['lost-write', 'a follower rejects the write', [...OPENING, write(200, 'n2', 'a'), write(210, 'n1', 'b')]],
  ['lost-write', 'the write could still be committed', ISOLATED_WRITE],
  ['two-leaders', 'their terms differ', SOLUTIONS['stale-leader'].moves],
  ['two-leaders', 'the server remembers its vote', SOLUTIONS['two-leaders'].moves],
])("%s isn't solved if %s", async (id, _, moves) => {
  expect(solvedAt(id, await play({ moves }))).toBeUndefined();
});

test('a correct Raft elects two leaders if it loses its disks', async () => {
  const moves = [...SOLUTIONS['two-leaders'].moves.slice(0, -1), at(198, 'timeout', 'n1')];
  expect(solvedAt('two-leaders', await play({ moves, losesDisks: true }))).toBeDefined();
});

test('a server stands for election when its ring runs out', async () => {
  const run = await play({ moves: [] });
  const { node = '', atMs = 0 } = run.states.find(({ role }) => role === 'candidate') ?? {};
  expect(Math.abs((electionTimerAt(run.timers, node, 10)?.dueMs ?? 0) - atMs)).toBeLessThanOrEqual(1);
});

test('a Raft that sleeps until a deadline can be timed out too', async () => {
  const run = await play({ untilMs: 150 }, await load('examples/submissions/raft/async-loops/raft.ts'));
  expect(serversAt(run, 150).map(({ role }) => role)).toEqual(['leader', 'follower', 'follower']);
});

test('a dropped message travels until the click, and never arrives', async () => {
  const { id = '' } = (await play({ untilMs: 50 })).messages.find(({ to }) => to === 'n2') ?? {};
  const run = await play({
    moves: [...OPENING, { atMs: 70, kind: 'drop', link: ['n1', 'n2'], message: id }],
    untilMs: 100,
  });
  expect(run.messages.find((message) => message.id === id)).toMatchObject({ endMs: 70, isLost: true });
  expect(serversAt(run, 100).map(({ votedFor }) => votedFor)).toEqual(['n1', undefined, 'n1']);
});

test('the narration reports only the losses that happened', async () => {
  const losses = (run: Recording) =>
    narrate(run)
      .filter(({ tone }) => tone === 'bad')
      .map(({ text }) => text);
  expect(losses(await play(SOLUTIONS['lost-write']))).toEqual(['n1 drops "a" from its log.']);
  expect(losses(await play(SOLUTIONS['two-leaders'], forgetful))).toEqual(['n3 has forgotten its vote.']);
  const moves = [...OPENING, write(200, 'n1', 'a'), at(400, 'crash', 'n2'), at(403, 'restart', 'n2')];
  expect(losses(await play({ moves }))).toEqual([]);
});

const node = fc.constantFrom('n1', 'n2', 'n3');
const link = fc.constantFrom(['n1', 'n2'] as const, ['n1', 'n3'] as const, ['n2', 'n3'] as const);
const action = fc.oneof(
  fc.record({ kind: fc.constantFrom('crash', 'restart', 'timeout', 'write'), node }),
  fc.record({ kind: fc.constantFrom('cut', 'mend'), link }),
);

test('a move never changes the past, and no moves make our Raft fail', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(action, { minLength: 1, maxLength: 20, size: 'max' }),
      fc.constantFrom(3, 50, 120),
      async (actions, gapMs) => {
        const moves = actions.map((one, i) => ({ ...one, atMs: 1 + i * gapMs, value: `v${i}` }) as Move);
        const lastMs = moves.at(-1)?.atMs ?? 0;
        const past = ({ states }: Recording) => states.filter(({ atMs }) => atMs < lastMs);
        const run = await play({ moves, untilMs: lastMs + 300 });
        expect(run.verdict).toEqual({ status: 'pass' });
        expect(past(await play({ moves: moves.slice(0, -1), untilMs: lastMs }))).toEqual(past(run));
      },
    ),
    { seed: 1, numRuns: process.env['LOCKSTEP_FULL'] === '1' ? 300 : 10 },
  ));

test('the released exports still run a script of whole steps', async () => {
  const scenes: Scene[] = [];
  checkPassed(await runSimulation(playgroundRun(raft, [{ kind: 'wait' }], scenes)));
  expect(scenes[1]?.servers.filter(({ role }) => role === 'leader')).toHaveLength(1);
});
