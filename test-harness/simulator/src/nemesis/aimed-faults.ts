import type { NodeId } from '@lockstep/api';
import type { Arrival } from '../suite/arrival.ts';
import type { ScriptWorld } from '../suite/types.ts';
import type { FaultContext, SingleFault } from './single-faults.ts';

/*
 * Under random faults, the next fault or request often repairs the damage of the last one before a test looks. Here a
 * short episode is played again and again, each time with one fault at one event, and then nothing else happens. The
 * events come from a rehearsal without faults, so they are those of the solution's own design.
 */

/** The situation that tests with {@link aimFaults} report. */
export const SINGLE_FAULT_SITUATION =
  'a single fault hit one kind of message or write, and nothing else happened until the check';

/** How often the script checks whether an episode is over. */
const POLL_MS = 5;
/** Enough for a few performances. */
const KEPT_REQUESTS = 16;

/** One performance of an episode. */
export interface EpisodeRun {
  /** Names a machine's part, such as `leader`. No fault aims at a machine without a part, or its messages. */
  roleOf(node: NodeId): string | undefined;
  /** Starts the work. */
  begin(): Promise<void> | void;
  /** Reports whether the work is done. It isn't an error if that never happens. */
  isDone(): boolean;
  /** Demands that the system recovers by itself, and then serves one more request. */
  check(): Promise<void>;
}

/** How a lab runs {@link aimFaults}. */
export interface AimOptions {
  /** Brings a healthy system to the start of the episode. */
  prepare(): Promise<EpisodeRun>;
  readonly groupOf: FaultContext['groupOf'];
  /** Selects the events of the code under test. Default: all. */
  isOwn?(event: Arrival): boolean;
  /** Each of these hits every kind of event that it fits, as far as `trials` allows. They come first, in order. */
  readonly always?: readonly SingleFault[];
  /** The seed picks among these for the remaining trials. */
  readonly faults: readonly SingleFault[];
  readonly trials: number;
  /** How long to wait for the work, and how long to watch for acknowledgements and cleanup after it. */
  readonly withinMs: number;
  readonly lingerMs: number;
}

/** A fault, and the kind of event at whose first occurrence it strikes. */
interface Trial {
  readonly target: string;
  readonly fault: SingleFault;
}

/** A request that can be delivered again. */
interface KeptRequest {
  readonly node: NodeId;
  readonly repeat: () => void;
}

/** Plays an episode once without a fault, and then once for each trial. Returns how many faults hit their event. */
export async function aimFaults(world: ScriptWorld, options: AimOptions): Promise<number> {
  const { always = [], faults, trials, groupOf } = options;
  const episode = new Episode(world, options);
  await episode.play();
  const targets = [...episode.targets];
  const trialsOf = (some: readonly SingleFault[], most: number): Trial[] => {
    const all = some.flatMap((fault) =>
      targets.filter(([, event]) => fault.fits(event, groupOf)).map(([target]) => ({ target, fault })),
    );
    const chosen = new Set(world.draw.sample(all, Math.min(most, all.length)));
    return all.filter((trial) => chosen.has(trial));
  };
  const certain = trialsOf(always, trials);
  let hits = 0;
  // Performances differ a little, so an event may be missing from one.
  for (const trial of [...certain, ...trialsOf(faults, trials - certain.length)])
    if ((await episode.play(trial)) || (await episode.play(trial))) hits++;
  return hits;
}

class Episode {
  /** An example of each kind of event so far. The key includes the roles of both ends. */
  readonly targets = new Map<string, Arrival>();
  readonly #world: ScriptWorld;
  readonly #options: AimOptions;
  /** The latest requests of earlier performances. */
  #earlier: readonly KeptRequest[] = [];
  /** Set while a fault waits for another event. */
  #onEvent: ((event: Arrival) => void) | undefined;

  constructor(world: ScriptWorld, options: AimOptions) {
    this.#world = world;
    this.#options = options;
  }

  /** Returns whether the trial's fault was injected. */
  async play(trial?: Trial): Promise<boolean> {
    const episodeRun = await this.#options.prepare();
    const requests = new Map<string, KeptRequest>();
    let injected: Promise<void> | undefined;
    let isAiming = true;
    this.#world.watch((event) => {
      this.#onEvent?.(event);
      const target = this.#targetOf(event, episodeRun);
      if (target === undefined) return;
      if (event.type === 'request' && !requests.has(target))
        requests.set(target, { node: event.node, repeat: event.copy() });
      if (!isAiming || injected !== undefined) return;
      this.targets.getOrInsert(target, event);
      if (target === trial?.target) injected = this.#inject(trial.fault, event);
    });
    await episodeRun.begin();
    await this.#waitFor(() => injected !== undefined || episodeRun.isDone(), this.#options.withinMs);
    await this.#waitFor(() => injected !== undefined, this.#options.lingerMs);
    isAiming = false;
    await injected;
    await this.#world.uncut(() => episodeRun.check());
    this.#world.watch(undefined);
    this.#earlier = [...this.#earlier, ...requests.values()].slice(-KEPT_REQUESTS);
    return injected !== undefined;
  }

  #targetOf(event: Arrival, episodeRun: EpisodeRun): string | undefined {
    const roles = [event.node, event.from ?? event.node].map((node) => episodeRun.roleOf(node));
    if (roles.includes(undefined) || this.#options.isOwn?.(event) === false) return undefined;
    return `${roles.join()} ${event.kind}`;
  }

  async #inject(fault: SingleFault, event: Arrival): Promise<void> {
    const world = this.#world;
    const release = fault.holds === true ? event.hold() : (): void => undefined;
    const repeat = event.copy();
    await event.handled();
    const repeatEarlier = (): void => {
      const own = this.#earlier.filter(({ node }) => node === event.node);
      // Each one arrives twice, which tries more of their orders.
      for (const request of world.draw.sample([...own, ...own], 2 * own.length)) request.repeat();
    };
    const next = (withinMs: number): Promise<void> => this.#next(event, withinMs);
    await fault.inject({
      world,
      event,
      groupOf: this.#options.groupOf,
      release,
      repeat,
      repeatEarlier,
      next,
    });
  }

  async #next({ node, kind }: Arrival, withinMs: number): Promise<void> {
    const handled = new Promise<void>((resolve) => {
      this.#onEvent = (event) => {
        if (event.node !== node || event.kind !== kind) return;
        this.#onEvent = undefined;
        resolve(event.handled());
      };
    });
    await Promise.race([handled, this.#waitFor(() => this.#onEvent === undefined, withinMs)]);
    this.#onEvent = undefined;
  }

  async #waitFor(condition: () => boolean, withinMs: number): Promise<void> {
    const deadline = this.#world.now + withinMs;
    while (!condition() && this.#world.now < deadline) await this.#world.sleep(POLL_MS);
  }
}
