import type { Host } from '@lockstep/api';
import { boot } from '@lockstep/lab-raft/boot';
import type { Driver } from '@lockstep/lab-raft/driver';
import { judges } from '@lockstep/lab-raft/judges';
import type { RaftSeen } from '@lockstep/lab-raft/seen';
import { uniformDelay } from '@lockstep/simulator/faults';
import { Interrupted } from '@lockstep/simulator/suite';
import type { Implementation, Lab, RunOptions, RunResult, ScriptWorld } from '@lockstep/simulator/suite';
import { readMessage, type TraceEvent } from '@lockstep/simulator/trace';
import { LATENCY_MS, type Message, type Move, type Recording, type Script } from './recording.ts';
import { ServerWatcher } from './servers.ts';
import { Timers } from './timers.ts';

type World = ScriptWorld<Driver>;

const TEST = 'raft/P/playground';
/** The handout's longest election timeout. */
const LONGEST_TIMEOUT_MS = 2_000;
/** Several times what a correct Raft needs in the longest run. The page couldn't draw a message storm. */
const BUDGET = { messages: 15_000, events: 300_000 };

/** One run of the playground. Pass `options` to the simulator, and its result to `recording`. */
export class Simulation {
  readonly options: RunOptions;
  readonly #script: Script;
  readonly #servers = new ServerWatcher();
  readonly #timers = new Timers(() => Math.round(this.#world?.now ?? 0));
  #world: World | undefined;

  constructor(raft: Implementation, script: Script) {
    this.#script = script;
    const drops = script.moves.flatMap((move) => (move.kind === 'drop' ? [`lose:${move.message}`] : []));
    this.options = {
      lab: this.#lab(),
      test: TEST,
      seed: '1',
      // `setTimeout` uses the Host that the code was instantiated with.
      implementation: { ...raft, instantiate: (host) => raft.instantiate(this.#watched(host, 0)) },
      overrides: Object.fromEntries(drops.map((name) => [name, 1])),
      inspect: true,
      record: true,
    };
  }

  recording({ verdict, trace = [] }: RunResult): Recording {
    const { servers, moves, untilMs } = this.#script;
    return {
      nodes: Array.from({ length: servers }, (_, i) => `n${i + 1}`),
      endMs: verdict.status === 'fail' ? Math.round(verdict.atMs) : untilMs,
      moves,
      states: this.#servers.states,
      messages: messagesIn(trace, moves),
      timers: this.#timers.countdowns,
      writes: this.#servers.writes,
      verdict,
    };
  }

  #lab(): Lab<Driver, World, RaftSeen> {
    const { servers, moves, untilMs } = this.#script;
    const run = async (world: World): Promise<void> => {
      for (const move of moves) {
        await world.sleep(Math.max(0, move.atMs - world.now));
        await this.#make(world, move).catch((error: unknown) => {
          if (!(error instanceof Interrupted)) throw error;
        });
      }
      await world.sleep(Math.max(0, untilMs - world.now));
    };
    const test = { id: TEST, title: '', about: '', points: 0, servers, budget: BUDGET, run };
    return {
      id: 'raft',
      title: '',
      entry: '',
      contract: '',
      reference: '',
      layers: [],
      parts: [
        { id: 'P', title: '', tests: [{ ...test, network: () => uniformDelay(LATENCY_MS, LATENCY_MS) }] },
      ],
      boot: (context) => boot({ ...context, host: this.#watched(context.host, context.boot) }),
      sample: (driver) => driver.sample(),
      // Until part C, every restart takes a server back to term 0. That alone shouldn't end the game.
      judges: (world) => [
        this.#servers,
        ...judges(world).filter(({ property }) => property !== 'term monotonicity'),
      ],
      script: (world) => (this.#world = world),
    };
  }

  #watched(host: Host, bootNumber: number): Host {
    return {
      ...host,
      clock: this.#timers.watch(host.id, host.clock),
      disk: this.#script.losesDisks === true ? host.scope(`boot-${bootNumber}`).disk : host.disk,
      scope: (name) => this.#watched(host.scope(name), bootNumber),
    };
  }

  async #make(world: World, move: Move): Promise<void> {
    if (move.kind === 'drop') return;
    if ('link' in move) {
      const [a, b] = move.link;
      const change = move.kind === 'cut' ? 'block' : 'unblock';
      world.network[change](a, b);
      return world.network[change](b, a);
    }
    const { node } = move;
    if (!world.isUp(node)) return move.kind === 'restart' ? world.restart(node) : undefined;
    if (move.kind === 'write') await world.invoke(node, 'start', (driver) => void driver.propose(move.value));
    if (move.kind === 'timeout') {
      // Some designs compare the clock with a deadline when their timer fires.
      world.bendClock(node, { skewMs: LONGEST_TIMEOUT_MS });
      await world.invoke(node, 'timeout', () => this.#timers.fire(node));
    }
    if (move.kind === 'crash') {
      world.crash(node);
      this.#timers.crashed(node);
      this.#servers.change(node, Math.round(world.now), { role: 'down' });
    }
  }
}

function messagesIn(trace: readonly TraceEvent[], moves: readonly Move[]): Message[] {
  const messages = new Map<string, Message>();
  for (const event of trace) {
    const [id, part] = [event.message, readMessage(event)];
    if (id === undefined || part === undefined) continue;
    const { from, to, method, isReply, body } = part;
    const atMs = Math.round(event.atUs / 1000);
    const sent = messages.get(id);
    if (event.kind === 'send') {
      const name = method.slice(method.indexOf('.') + 1);
      messages.set(id, {
        id,
        from,
        to,
        atMs,
        endMs: atMs + LATENCY_MS,
        method: name,
        isReply,
        isLost: false,
        body,
      });
    } else if (event.kind === 'lost' && sent !== undefined) {
      // The simulator drops these as they're sent. We let them travel to the player's click, or up to the cut.
      const dropped = moves.find((move) => move.kind === 'drop' && move.message === id);
      const endMs = dropped?.atMs ?? Math.max(atMs, sent.atMs + LATENCY_MS * 0.3);
      messages.set(id, { ...sent, endMs, isLost: true });
    }
  }
  return [...messages.values()];
}
