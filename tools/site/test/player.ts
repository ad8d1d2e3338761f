import * as api from '@lockstep/api';
import {
  buildReference,
  discoverLabs,
  toNodeModule,
  type Implementation,
  type LabInfo,
} from '@lockstep/runner';
import { runSimulation } from '@lockstep/simulator/node';
import type { Lab, RunOptions } from '@lockstep/simulator/suite';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { playgroundOf } from '../src/build/playgrounds.ts';
import { commonAction, offeredAction } from '../src/lesson/clicks.ts';
import type { Challenge, Guide, Move } from '../src/playground/guide.ts';
import { optionsFor, playgroundRunOf } from '../src/playground/play.ts';
import { dropOf, scriptOf, type Script, type PlaygroundRun } from '../src/playground/take.ts';

export const LABS: readonly LabInfo[] = await discoverLabs();

/**
 * A click at a time, by the name that the page gives the control: `Cut n1–n2`, `Crash n1`, or `n1: Write` for a button
 * in a row. `Drop n1 → c1` drops the message that is on its way there.
 */
export type Click = readonly [atMs: number, name: string];

export function labOf(id: string): LabInfo {
  const lab = LABS.find((one) => one.id === id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

/** Loads a lab's reference, with a bug from its catalogue. `entry` names other code instead. */
export function codeOf(id: string, bug?: string, entry?: string): Promise<Implementation> {
  return patchedCode(
    id,
    bug === undefined ? undefined : join(labOf(id).folder, 'bugs', `${bug}.json`),
    entry,
  );
}

/** Like {@link codeOf}, with the path of any patch. */
export async function patchedCode(id: string, patch?: string, entry?: string): Promise<Implementation> {
  const lab = labOf(id);
  const built = await buildReference(entry === undefined ? lab : { reference: entry, libraries: {} }, patch);
  if (!built.ok) throw new Error(String(built.message));
  const make = runInThisContext(`(module) => { ${toNodeModule(built.bundle)} return module.exports; }`)({});
  return { name: id, instantiate: () => make(api), describeStack: () => '' };
}

/** Plays one of a lab's challenges, or free play, without a browser. */
export class Player {
  readonly guide: Guide;
  readonly challenge: Challenge | undefined;
  readonly #id: string;
  readonly #code: Promise<Implementation>;

  constructor(id: string, challenge?: string, code?: Implementation) {
    this.#id = id;
    this.guide = playgroundOf(labOf(id)).guide;
    this.challenge = this.guide.challenges.find((one) => one.id === challenge);
    this.#code = code === undefined ? codeOf(id, this.challenge?.bug) : Promise.resolve(code);
  }

  /** Returns the script that these clicks make. */
  async script(clicks: readonly Click[], untilMs: number): Promise<Script> {
    const script = scriptOf(this.guide, this.challenge, untilMs);
    const moves = [...script.moves];
    for (const [atMs, name] of clicks) {
      const action =
        commonAction(name) ?? actionIn(await this.run({ ...script, moves, untilMs: atMs }), atMs, name);
      moves.push({ ...action, atMs });
    }
    return { ...script, moves };
  }

  async play(clicks: readonly Click[], untilMs: number): Promise<PlaygroundRun> {
    return this.run(await this.script(clicks, untilMs));
  }

  async run(script: Script): Promise<PlaygroundRun> {
    const options = await optionsOf(this.#id, await this.#code);
    return playgroundRunOf(await runSimulation({ ...options, ...optionsFor(options.lab, script) }), script);
  }
}

/** Returns what every run of a lab needs. */
export async function optionsOf(
  id: string,
  implementation: Implementation,
): Promise<Omit<RunOptions, 'test' | 'seed'>> {
  const { default: lab } = (await import(join(labOf(id).folder, 'lab.ts'))) as { default: Lab };
  const layers = await Promise.all(lab.layers.map(async (layer) => [layer, await layerOf(layer)] as const));
  return { lab, implementation, layers: Object.fromEntries(layers) };
}

const LAYERS = new Map<string, Promise<Implementation>>();

function layerOf(id: string): Promise<Implementation> {
  return LAYERS.getOrInsertComputed(id, () => codeOf(id));
}

function actionIn(run: PlaygroundRun, atMs: number, name: string): Omit<Move, 'atMs'> {
  const message = run.messages.find((one) => name === `Drop ${one.from} → ${one.to}` && one.endMs > atMs);
  if (message !== undefined) return dropOf(message, run);
  return offeredAction(run, atMs, name);
}
