/* Presents a user's system to the simulator as a lab with one test. */
import { slowDisk, uniformDelay } from '@lockstep/simulator/faults';
import { runSimulation } from '@lockstep/simulator/node';
import {
  defineTest,
  OWN_PART,
  type Lab,
  type RunOptions,
  type RunResult,
  type Test,
} from '@lockstep/simulator/suite';
import { Boot, brief } from './boot.ts';
import { SimulatedCluster } from './cluster.ts';
import { guarded } from './guard.ts';
import { findBadPrefix, type BadPrefix } from './history.ts';
import { drawFaults, injectFaults, type FaultPlan } from './random-faults.ts';
import type { Simulation } from './types.ts';

/** In this part, the simulator reports a script's mistakes, such as a missing `await`. */
const TEST = `simulation/${OWN_PART}/script`;
const LAB = { id: 'simulation', title: '', entry: '', contract: '', reference: '', layers: [] };

/** How long the invariants watch the recovery from the last random fault. */
const RECOVERY_MS = 1_000;

const NOT_THE_USERS = /[( ]node:|node_modules|[\\/](simulator|tools[\\/]simulate)[\\/]src[\\/]/;

/** Selects a run, and what to keep of it. */
export type RunChoice = Pick<
  RunOptions,
  'seed' | 'plan' | 'overrides' | 'maxEvents' | 'record' | 'recordChoices'
>;

/** A finished run. */
export interface Run extends RunResult {
  /** The number of recorded operations that returned. */
  readonly operations: number;
  /** Lines about the nodes' last states, and the calls that hadn't returned. */
  readonly lastStates: readonly string[];
  /** The first exception of the script or a node that nothing caught. */
  readonly thrown: unknown;
}

/** Executes one run. If its history isn't linearizable, the run ends at the first impossible result. */
export async function run(simulation: Simulation, choice: RunChoice, badPrefix?: BadPrefix): Promise<Run> {
  let cluster: SimulatedCluster | undefined;
  let forbiddenCall: Error | undefined;
  let thrown: unknown;
  const { server, client = server, model } = simulation;
  const clients = named('c', simulation.clients ?? (simulation.client === undefined ? 0 : 2));
  const lab: Lab<Boot, SimulatedCluster> = {
    ...LAB,
    parts: [{ id: OWN_PART, title: '', tests: [testOf(simulation, clients)] }],
    extraNodes: () => clients.map((id) => ({ id, role: 'client' })),
    async boot(context) {
      const start = context.role === 'server' ? server : client;
      return new Boot(await start(context.host, context.servers), context);
    },
    sample(boot) {
      if (forbiddenCall !== undefined) throw forbiddenCall;
      boot.showState();
      cluster?.checkInvariants();
    },
    judges: () => [],
    script: (world) => (cluster = new SimulatedCluster(world, simulation, badPrefix)),
  };
  const result = await runSimulation({
    ...choice,
    lab: lab as Lab,
    test: TEST,
    inspect: choice.record === true,
    implementation: { name: '', instantiate: () => ({}), describeStack: usersFrames },
    testFrames(error) {
      thrown ??= error;
      // Only a report needs the lines, and source maps are slow.
      return { stack: choice.record ? usersFrames(error) : '', isThrower: false };
    },
    guard: (slice) => guarded(slice, (error) => (forbiddenCall ??= error)),
  });
  if (forbiddenCall !== undefined) throw forbiddenCall;
  const history = cluster?.history ?? [];
  const found = model && badPrefix === undefined ? findBadPrefix(model, history) : undefined;
  if (found !== undefined) {
    const shorter = await run(simulation, choice, found);
    if (shorter.verdict.status === 'fail') return shorter;
    // The operation returned after the script had ended.
    return { ...shorter, verdict: { ...found.violation, status: 'fail', atMs: shorter.simulatedMs } };
  }
  const operations = history.filter(({ kind }) => kind === 'return').length;
  // An unhandled rejection is noticed seconds later, when the states have changed.
  const hasStates = choice.record && result.verdict.status === 'fail' && result.verdict.kind !== 'crash';
  return { ...result, operations, thrown, lastStates: cluster && hasStates ? statesOf(cluster) : [] };
}

function testOf(simulation: Simulation, clients: readonly string[]): Test<SimulatedCluster> {
  const {
    servers = 3,
    network = uniformDelay(1, 10),
    disk = slowDisk(),
    faults = false,
    timeLimitMs,
  } = simulation;
  return defineTest<SimulatedCluster, FaultPlan | undefined>({
    id: TEST,
    title: '',
    about: '',
    points: 0,
    servers,
    network: () => network,
    disk: () => disk,
    // A real Host's clock starts with its process, so code must not rely on a common time.
    resetsClocks: true,
    ...(timeLimitMs !== undefined && { timeLimitMs }),
    plan: (draw) =>
      faults === false
        ? undefined
        : drawFaults(draw, faults === true ? {} : faults, named('n', servers), clients),
    async run(cluster, plan) {
      await cluster.started();
      cluster.faults = plan && injectFaults(plan, cluster, cluster.world.network, network);
      const recovered = cluster.faults?.then(() => cluster.sleep(RECOVERY_MS));
      const fromMs = cluster.now;
      await simulation.script(cluster);
      await recovered;
      if (cluster.now === fromMs && cluster.callee === undefined)
        throw new Error('The script neither called a node nor let time pass. Is an `await` missing?');
    },
  });
}

function named(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
}

function statesOf({ world, pending, bends }: SimulatedCluster): string[] {
  return world.nodes.flatMap((id) => {
    const state = world.isUp(id) ? world.driver(id)?.state() : 'down';
    const clock = bends.has(id) ? `its clock is bent by ${brief(bends.get(id))}` : undefined;
    const calls = [...pending]
      .filter((call) => call.id === id)
      .map(({ label }) => `${label} hasn't returned`);
    return [state, clock, ...new Set(calls)].filter(Boolean).map((text) => `${id}: ${text}`);
  });
}

function usersFrames(error: unknown): string {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  return lines
    .filter((line) => /^\s+at .*:\d+/.test(line) && !NOT_THE_USERS.test(line))
    .map((line) => line.trim())
    .join('\n');
}
