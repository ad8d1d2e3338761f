/* Random plays of the playgrounds, and the code that we call correct. */
import { parseBug } from '@lockstep/runner/submission';
import { FilmIndex } from '@lockstep/viewer/page/system';
import * as fc from 'fast-check';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Move } from '../src/playground/guide.ts';
import { dropOf, scriptOf, type Script, type PlaygroundRun } from '../src/playground/take.ts';
import { labOf, patchedCode, Player } from './player.ts';
import { workedCode, type Stack } from './saved.ts';

type Choice = Omit<Move, 'atMs'>;

/** What a player did, and the run that they saw. */
export interface Play {
  readonly player: Player;
  readonly script: Script;
  readonly take: PlaygroundRun;
}

/** From a click in a paused picture to a long look at a fault. */
const pauses = fc.oneof(
  fc.constant(3),
  fc.integer({ min: 10, max: 150 }),
  fc.integer({ min: 150, max: 600 }),
  fc.integer({ min: 600, max: 2_500 }),
);
const clicks = fc.record({ pauseMs: pauses, kind: fc.nat(), which: fc.nat() });
const plans = fc.noBias(
  fc.record({
    challenge: fc.nat(),
    clicks: fc.array(clicks, { minLength: 1, maxLength: 8, size: 'max' }),
    lastPauseMs: pauses,
  }),
);

/** Plays free play or a challenge, with clicks on whatever the page offers at the time. */
export async function drawPlay(lab: string, seed: number): Promise<Play> {
  const [plan] = await fc.sample(plans, { seed, numRuns: 1 });
  if (plan === undefined) throw new Error('no plan was drawn');
  const player = playerOf(lab, plan.challenge);
  const opening = scriptOf(player.guide, player.challenge, 0);
  let moves = opening.moves;
  let nowMs = opening.startMs ?? 0;
  for (const { pauseMs, kind, which } of plan.clicks) {
    nowMs += pauseMs;
    const run = await player.run({ ...opening, moves, untilMs: nowMs });
    if (run.verdict.status === 'fail' && moves !== opening.moves) break;
    const choices = pick(choicesAt(run, nowMs, player.challenge?.hasCrashes ?? true), kind);
    moves = [...moves, { ...pick(choices, which), atMs: nowMs + 1 }];
  }
  const script = { ...opening, moves, untilMs: nowMs + plan.lastPauseMs };
  return { player, script, take: await player.run(script) };
}

const PLAYERS = new Map<string, readonly Player[]>();

function playerOf(lab: string, position: number): Player {
  if (!PLAYERS.has(lab)) {
    const free = new Player(lab);
    PLAYERS.set(lab, [free, ...free.guide.challenges.map(({ id }) => new Player(lab, id))]);
  }
  return pick(PLAYERS.get(lab) ?? [], position);
}

/** Returns the moves that the page offers, by their kind. Buttons count twice, because faults need work to disturb. */
function choicesAt(run: PlaygroundRun, atMs: number, hasCrashes: boolean): Choice[][] {
  const { pieces } = new FilmIndex(run.film).at(atMs * 1000);
  const machines = pieces.filter((piece) => piece.kind === 'machine');
  const wires = pieces.filter((piece) => piece.kind === 'wire');
  const down = machines.filter(({ outage }) => outage === 'down').map(({ id }) => id);
  const up = machines.filter(({ id }) => hasCrashes && !down.includes(id));
  const buttons = pieces
    .filter((piece) => piece.kind === 'row')
    .filter(({ title }) => !down.includes(title))
    .flatMap(({ offers = [] }) => offers.filter(({ isOff }) => isOff !== true))
    .map(({ call, via }): Choice => ({ call, via }));
  const inFlight = run.messages.filter((one) => one.atMs < atMs && one.endMs > atMs && !one.isLost);
  const kinds: Choice[][] = [
    buttons,
    buttons,
    up.map(({ id }) => ({ call: ['crash', id] })),
    wires.filter(({ isCut }) => isCut !== true).map(({ ends }) => ({ call: ['cutLink', ...ends] })),
    inFlight.map((message) => dropOf(message, run)),
    [
      ...down.map((id): Choice => ({ call: ['restart', id] })),
      ...wires
        .filter(({ isCut }) => isCut === true)
        .map(({ ends }): Choice => ({ call: ['mendLink', ...ends] })),
    ],
  ];
  return kinds.filter((choices) => choices.length > 0);
}

function pick<T>(items: readonly T[], position: number): T {
  const item = items[position % items.length];
  if (item === undefined) throw new Error('there is nothing to pick');
  return item;
}

/** A correct solution. It's built on first use. */
export interface Design {
  readonly name: string;
  readonly load: () => Promise<Stack>;
}

/** Returns a lab's worked solution, and then the correct variants of its reference. */
export function correctDesigns(lab: string): Design[] {
  const folder = join(labOf(lab).folder, 'test/variants');
  const variants = readdirSync(folder)
    .toSorted()
    .map((name) => design(basename(name, '.json'), () => variantOf(lab, join(folder, name))));
  return [design('the worked solution', async () => ({ code: await workedCode(lab) })), ...variants];
}

async function variantOf(lab: string, patch: string): Promise<Stack> {
  const { layer } = parseBug(readFileSync(patch, 'utf8'), patch);
  if (layer === undefined) return { code: await patchedCode(lab, patch) };
  return { code: await patchedCode(lab), layers: { [layer]: await patchedCode(layer, patch) } };
}

function design(name: string, load: () => Promise<Stack>): Design {
  let loading: Promise<Stack> | undefined;
  return { name, load: () => (loading ??= load()) };
}
