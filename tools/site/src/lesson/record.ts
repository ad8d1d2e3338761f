import * as api from '@lockstep/api';
import { runSimulation } from '@lockstep/simulator/node';
import type { Row } from '@lockstep/simulator/picture';
import type { Implementation, Lab, RunResult } from '@lockstep/simulator/suite';
import { runInThisContext } from 'node:vm';
import type { Guide, Move } from '../playground/guide.ts';
import { optionsFor, playgroundRunOf } from '../playground/play.ts';
import { dropOf, scriptOf, type Message, type Script, type PlaygroundRun } from '../playground/take.ts';
import { commonAction, offeredAction } from './clicks.ts';
import { extractClip, paceOf } from './clip.ts';
import type { Clip, Lesson, PicturePattern, Start, Step } from './lesson.ts';
import { find, firstTime, sceneElementsAt } from './look.ts';

/** A wait looks this far ahead, and then further. */
const HORIZONS_MS = [0, 800, 2_400, 8_000];
/** The time that a move takes to show in the picture. */
const MOVE_MS = 3;

/** What a lesson needs besides its lab. */
export interface LessonInputs {
  readonly lesson: Lesson;
  readonly guide: Guide;
  /** The code of each scene that starts a run, and of the lower layers, as CommonJS modules. */
  readonly codes: readonly (string | undefined)[];
  readonly layers: Readonly<Record<string, string>>;
}

/** One run, which grows step by step. A run depends only on its script, so a longer one has the same past. */
class Run {
  nowMs = 0;
  #script: Script;
  #run: PlaygroundRun | undefined;
  readonly #simulate: (script: Script) => Promise<PlaygroundRun>;

  constructor(script: Script, simulate: (script: Script) => Promise<PlaygroundRun>) {
    this.#script = script;
    this.#simulate = simulate;
  }

  /** Returns a run that reaches at least this far beyond now, unless the run fails. */
  async take(aheadMs = MOVE_MS): Promise<PlaygroundRun> {
    if (this.#run !== undefined && this.#script.untilMs >= this.nowMs + aheadMs) return this.#run;
    this.#script = { ...this.#script, untilMs: this.nowMs + Math.max(aheadMs, HORIZONS_MS[1] ?? 0) };
    return (this.#run = await this.#simulate(this.#script));
  }

  async step(step: Step): Promise<void> {
    if (typeof step === 'string')
      return this.#move(commonAction(step) ?? offeredAction(await this.take(), this.nowMs, step));
    if ('until' in step) return this.#wait(step.until);
    if (!('drop' in step)) return this.#move({ call: step });
    const run = await this.take();
    const [message] = find(step.drop, sceneElementsAt(run, this.nowMs));
    if (message === undefined) throw new Error(`No message fits ${JSON.stringify(step.drop)}.`);
    this.#move(dropOf(run.messages.find(({ id }) => id === message.id) as Message, run));
  }

  #move(action: Omit<Move, 'atMs'>): void {
    this.#script = { ...this.#script, moves: [...this.#script.moves, { ...action, atMs: this.nowMs + 1 }] };
    this.#run = undefined;
    this.nowMs += MOVE_MS;
  }

  async #wait(pattern: PicturePattern): Promise<void> {
    for (const aheadMs of HORIZONS_MS) {
      const run = await this.take(aheadMs);
      const atMs = firstTime(run, pattern, this.nowMs);
      if (atMs !== undefined) return void (this.nowMs = atMs);
    }
    const { verdict } = await this.take();
    const why =
      verdict.status === 'fail' ? ` The run failed first: ${verdict.property}: ${verdict.message}` : '';
    throw new Error(`${JSON.stringify(pattern)} never happens.${why}`);
  }
}

function implementationOf(source: string): Implementation {
  const make = runInThisContext(`(module) => { ${source} return module.exports; }`)({});
  return { name: 'reference', instantiate: () => make(api), describeStack: () => '' };
}

/** In a playground, all messages take the same time. In a lesson, they may not. */
function withArrivals(result: RunResult, script: Script): PlaygroundRun {
  const run = playgroundRunOf(result, script);
  const delivered = (result.trace ?? []).filter(({ kind }) => kind === 'deliver');
  const arrivals = new Map(delivered.map(({ message, atUs }) => [message, Math.floor(atUs / 1000)]));
  return {
    ...run,
    messages: run.messages.map((one) => ({ ...one, endMs: arrivals.get(one.id) ?? one.endMs })),
  };
}

function startRun(lab: Lab, { guide, layers }: LessonInputs, start: Start, code: string): Run {
  const { servers, settings, moves, ignores } = { ...scriptOf(guide, undefined, 0), ...start };
  const script = { ...scriptOf(guide, undefined, 0), servers, moves, ...(settings && { settings }) };
  const implementation = implementationOf(code);
  const below = Object.fromEntries(Object.entries(layers).map(([id, one]) => [id, implementationOf(one)]));
  return new Run({ ...script, ignores: [...(guide.ignores ?? []), ...(ignores ?? [])] }, async (now) =>
    withArrivals(await runSimulation({ ...optionsFor(lab, now), implementation, layers: below }), now),
  );
}

/** Plays a lesson in the simulator, and cuts out each scene. */
export async function record(lab: Lab, inputs: LessonInputs): Promise<Clip[]> {
  const { lesson, guide, codes } = inputs;
  const clips: Clip[] = [];
  const shows: string[] = [];
  let run: Run | undefined;
  for (const [i, scene] of lesson.scenes.entries()) {
    const {
      start,
      skip = [],
      play = [],
      clicks,
      points = clicks,
      caption,
      move,
      heading = clips.at(-1)?.heading ?? '',
    } = scene;
    try {
      run =
        start === undefined && run !== undefined ? run : startRun(lab, inputs, start ?? {}, codes[i] ?? '');
      for (const step of skip) await run.step(step);
      const beganMs = run.nowMs;
      for (const step of play) await run.step(step);
      const fromMs = Math.max(beganMs, run.nowMs - (lesson.longestMs ?? Infinity));
      const whole = await run.take();
      const isNaive = start === undefined ? clips.at(-1)?.isNaive === true : start.bug !== undefined;
      if (!isNaive && whole.verdict.status === 'fail') throw new Error(whole.verdict.message);
      shows.push(...(scene.shows ?? []));
      const take = extractClip(whole, fromMs, run.nowMs, shows);
      const elements = sceneElementsAt(take, take.endMs);
      clips.push({
        heading,
        caption,
        ...(move !== undefined && { move }),
        ...(scene.lab !== undefined && { lab: scene.lab }),
        isNaive,
        isNewRun: i > 0 && start !== undefined,
        isClickable: clicks !== undefined,
        take,
        pace: paceOf(take, fromMs, guide.latencyMs),
        targets: points === undefined ? [] : find(points, elements).map(({ id }) => id),
        figures: (find({ kind: 'row' }, elements) as Row<string>[]).sort(
          (a, b) => (a.place ?? 0) - (b.place ?? 0),
        ),
      });
    } catch (error) {
      throw new Error(`Scene ${i + 1} of "${lesson.title}": ${(error as Error).message}`, { cause: error });
    }
  }
  return clips;
}
