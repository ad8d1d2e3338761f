import { MAPREDUCE_CONTRACT } from '@lockstep/api';
import type { Coordinator, FileStore, MapReduce, MapReduceWorker } from '@lockstep/api';
import { refused } from '@lockstep/test-harness/services';
import { asWork, type BootContext } from '@lockstep/test-harness/suite';
import { makeApp } from './apps.ts';
import { CoordinatorDriver, WorkerDriver } from './driver.ts';
import type { Driver } from './driver.ts';
import { makeStore, watchAppended } from './file-stores.ts';
import { HeldBytes } from './held-bytes.ts';
import { instrument } from './instrument.ts';
import type { JobSpec } from './job-board.ts';
import type { MapReduceObservation } from './seen.ts';
import { say } from './words.ts';

/** The machine on which the coordinator runs. */
export const COORDINATOR = 'c';

/**
 * Waits for a job, then starts the implementation's coordinator or worker. Until then, the machine counts as booting.
 */
export async function boot(context: BootContext<MapReduceObservation>): Promise<Driver> {
  const factories = readFactories(context.exports);
  const board = context.deps.board as { read(args: undefined): Promise<JobSpec> };
  const spec = await board.read(undefined);
  return context.role === 'coordinator'
    ? startCoordinator(context, factories, spec)
    : startWorker(context, factories, spec);
}

async function startCoordinator(
  context: BootContext<MapReduceObservation>,
  factories: MapReduce,
  spec: JobSpec,
): Promise<CoordinatorDriver> {
  const shared = openStore(context, spec, 'shared');
  const made: unknown = await factories.coordinator(context.host, spec.job, Object.freeze({ shared }));
  return new CoordinatorDriver(fitting<Coordinator>(made, 'coordinator', 'progress'), context);
}

async function startWorker(
  context: BootContext<MapReduceObservation>,
  factories: MapReduce,
  spec: JobSpec,
): Promise<WorkerDriver> {
  const { host, boot: bootNumber } = context;
  const { memoryBytes, pace, recordMs = 0, keyMs = 0 } = spec;
  const speed = { pace: pace?.[host.id] ?? 1 };
  const longCalls = new Map(spec.longCalls);
  const held = new HeldBytes();
  let drawn = 0;
  const machine = { draw: () => bootNumber * 1_000_000 + ++drawn, failures: 1 };
  const app = instrument(makeApp(spec.app, machine), {
    observe: context.observe,
    peek: context.peek,
    sleep: (ms, name) => asWork(context, name, () => host.clock.sleep(ms)),
    recordMs: (line) => (longCalls.get(line) ?? recordMs) * speed.pace,
    keyMs: (key) => (longCalls.get(key) ?? keyMs) * speed.pace,
    emitted: (key, value, path) => held.emitted(key, value, path),
  });
  const stores = Object.freeze({
    shared: openStore(context, spec, 'shared'),
    local: held.watch(openStore(context, spec, 'local')),
    ...(memoryBytes === undefined ? {} : { memoryBytes }),
  });
  const made: unknown = await factories.worker(host, COORDINATOR, app, stores);
  return new WorkerDriver(fitting<MapReduceWorker>(made, 'worker', 'status'), context, speed, held);
}

function openStore(
  context: BootContext<MapReduceObservation>,
  { blockBytes }: JobSpec,
  name: 'shared' | 'local',
): FileStore {
  const store = makeStore(context.deps[name], blockBytes?.[name]);
  if (blockBytes === undefined) return store;
  return watchAppended(store, (path) =>
    context.observe({ kind: 'misused', what: say('bytes modified', { path }) }),
  );
}

/** Returns the entry file's default export. Throws a one-sentence error if it lacks a coordinator or a worker. */
export function readFactories(exports: Readonly<Record<string, unknown>>): MapReduce {
  const { default: made, contract = MAPREDUCE_CONTRACT } = exports;
  if (contract !== MAPREDUCE_CONTRACT) {
    throw refused(say('another contract', { contract: MAPREDUCE_CONTRACT }));
  }
  if (made === undefined)
    throw refused('mapreduce.ts has no default export; it must be { coordinator, worker }');
  if (typeof made !== 'object' || made === null) {
    throw refused("the default export of mapreduce.ts isn't an object; it must be { coordinator, worker }");
  }
  for (const role of ['coordinator', 'worker'] as const) {
    if (typeof (made as Partial<MapReduce>)[role] === 'function') continue;
    throw refused(say('no function', { role }));
  }
  return made as MapReduce;
}

function fitting<T extends object>(made: unknown, role: string, method: keyof T & string): T {
  if (typeof made === 'object' && made !== null && typeof (made as Partial<T>)[method] === 'function')
    return made as T;
  throw refused(say('no method', { role, method }));
}
