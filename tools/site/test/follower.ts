import { FilmIndex } from '@lockstep/viewer/page/system';
import { commonAction, offeredAction } from '../src/lesson/clicks.ts';
import type { Move } from '../src/playground/guide.ts';
import { linesOf, nextEventMs } from '../src/playground/lines.ts';
import { MOVE_MS, SLOWDOWN, withMove } from '../src/playground/moves.ts';
import { dropOf, scriptOf, solvedAt, type Script, type PlaygroundRun } from '../src/playground/take.ts';
import type { Player } from './player.ts';

/**
 * What a sentence of a hint asks for. A string is a control's name, as in a `Click`, or `Play`, or
 * `Drop reply to LABEL`. In a name, `$1` is the node that the last awaited event named.
 */
export type Instruction =
  | string
  /** Watch until the list of events has this line. */
  | { readonly until: RegExp }
  /** Press "Next event" until the list has this line. */
  | { readonly stepUntil: RegExp }
  /** Watch for this long on the playground's clock. */
  | { readonly waitMs: number };

/** How long a player watches for an event, on the playground's clock. That's a minute at the default speed. */
const PATIENCE_MS = 6_000;

const DROP = 'Drop reply to ';

/** The player can't do what the hint says next. */
class Stuck extends Error {}

/** A person who follows a hint. Before each click they need a pause, in which time runs as it does on the page. */
export class Follower {
  readonly #player: Player;
  readonly #nextPauseMs: () => number;
  readonly #opening: readonly Move[];
  #script: Script;
  #run: PlaygroundRun | undefined;
  #nowMs: number;
  #time: 'waits for a move' | 'paused' | 'playing';
  #movedAtMs = 0;
  #named = '';

  /** `nextPauseMs` returns real milliseconds. */
  constructor(player: Player, nextPauseMs: () => number) {
    const { startMs = 0, isPaused = false, ...script } = scriptOf(player.guide, player.challenge, 0);
    this.#player = player;
    this.#nextPauseMs = nextPauseMs;
    this.#opening = script.moves;
    this.#script = script;
    this.#nowMs = startMs;
    this.#time = isPaused ? 'paused' : 'waits for a move';
  }

  /** Returns `won`, or else what went wrong. */
  async follow(instructions: readonly Instruction[]): Promise<string> {
    try {
      for (const instruction of instructions) await this.#do(instruction);
      await this.#watch('the goal', (run) => this.#wonAtMs(run));
      return 'won';
    } catch (error) {
      if (!(error instanceof Stuck)) throw error;
      return (await this.#hasWon()) ? 'won' : `at ${this.#nowMs} ms, ${error.message}`;
    }
  }

  async #do(instruction: Instruction): Promise<void> {
    if (typeof instruction === 'string') return this.#click(instruction.replace('$1', this.#named));
    if ('waitMs' in instruction) return this.#watch('the clock', () => this.#movedAtMs + instruction.waitMs);
    if ('until' in instruction)
      return this.#watch(String(instruction.until), (run) => this.#findLine(run, instruction.until));
    return this.#step((run) => this.#nowMs >= (this.#findLine(run, instruction.stepUntil) ?? Infinity));
  }

  async #click(name: string): Promise<void> {
    this.#hesitate();
    if (name === 'Play') return void (this.#time = 'playing');
    const action = await this.#actionOf(name);
    if (this.#time === 'waits for a move') this.#time = 'playing';
    this.#script = {
      ...this.#script,
      moves: withMove(this.#script.moves, this.#opening, action, this.#nowMs),
    };
    this.#run = undefined;
    this.#movedAtMs = this.#nowMs;
    this.#nowMs += MOVE_MS;
  }

  async #actionOf(name: string): Promise<Omit<Move, 'atMs'>> {
    const run = await this.#runUntil(this.#nowMs);
    if (run.endMs < this.#nowMs) throw new Stuck(`the run has ended before "${name}"`);
    if (name.startsWith(DROP)) return this.#dropOf(name.slice(DROP.length), run);
    const isOn = new FilmIndex(run.film)
      .at(this.#nowMs * 1000)
      .pieces.flatMap((row) => (row.kind === 'row' ? (row.offers ?? []).map((one) => ({ ...one, row })) : []))
      .some(({ row, label, isOff }) => `${row.title}: ${label}`.startsWith(name) && isOff !== true);
    const common = commonAction(name);
    if (common === undefined && !isOn) throw new Stuck(`"${name}" can't be pressed`);
    return common ?? offeredAction(run, this.#nowMs, name);
  }

  #dropOf(label: string, run: PlaygroundRun): Omit<Move, 'atMs'> {
    const reply = run.messages.find(
      ({ id, isReply, atMs, endMs }) =>
        isReply && atMs <= this.#nowMs && this.#nowMs < endMs && run.film.labels?.[id]?.startsWith(label),
    );
    if (reply === undefined) throw new Stuck(`no reply to "${label}" is on its way`);
    // A click on a message pauses.
    this.#time = 'paused';
    return dropOf(reply, run);
  }

  #hesitate(): void {
    if (this.#time === 'playing') this.#nowMs += Math.round(this.#nextPauseMs() / SLOWDOWN);
  }

  async #watch(what: string, find: (run: PlaygroundRun) => number | undefined): Promise<void> {
    const aheadMs = this.#time === 'playing' ? [PATIENCE_MS / 6, PATIENCE_MS / 2, PATIENCE_MS] : [0];
    for (const untilMs of aheadMs.map((ms) => this.#nowMs + ms)) {
      const atMs = find(await this.#runUntil(untilMs)) ?? Infinity;
      if (atMs <= untilMs) return void (this.#nowMs = Math.max(this.#nowMs, atMs));
    }
    throw new Stuck(`the player waits in vain for ${what}, while time ${this.#time}`);
  }

  async #step(isThere: (run: PlaygroundRun) => boolean): Promise<void> {
    this.#hesitate();
    this.#time = 'paused';
    const run = await this.#runUntil(this.#nowMs + PATIENCE_MS / 6);
    while (!isThere(run)) {
      if (this.#nowMs >= run.endMs) throw new Stuck('"Next event" never gets there');
      this.#nowMs = nextEventMs(linesOf(run), this.#nowMs, run.endMs);
    }
  }

  /** Prefers the latest line that the list already has. */
  #findLine(run: PlaygroundRun, pattern: RegExp): number | undefined {
    const line =
      run.news.findLast(({ atMs, text }) => atMs <= this.#nowMs && pattern.test(text)) ??
      run.news.find(({ text }) => pattern.test(text));
    this.#named = pattern.exec(line?.text ?? '')?.[1] ?? this.#named;
    return line?.atMs;
  }

  #wonAtMs(run: PlaygroundRun): number | undefined {
    return this.#player.challenge && solvedAt(this.#player.challenge, run);
  }

  async #hasWon(): Promise<boolean> {
    return this.#nowMs >= (this.#wonAtMs(await this.#runUntil(this.#nowMs)) ?? Infinity);
  }

  async #runUntil(atMs: number): Promise<PlaygroundRun> {
    if (this.#run !== undefined && this.#script.untilMs > atMs) return this.#run;
    this.#script = { ...this.#script, untilMs: atMs + 1 };
    return (this.#run = await this.#player.run(this.#script));
  }
}
