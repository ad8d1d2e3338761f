import { packText } from '@lockstep/sentences';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Application, FileStore, MapReduce, JobProgress, PhaseProgress } from '@lockstep/api';
import { messageOf } from '@lockstep/files';
import {
  openFileStore,
  runAsChild,
  startHost,
  loadCode,
  type FileStoreOptions,
  type ParentProcess,
} from '@lockstep/host';
import { makeApplication } from './app-setup.ts';
import { guardInputs } from './changed-inputs.ts';
import {
  toJob,
  toSharedFiles,
  COORDINATOR,
  type JobSpec,
  type ChildMessage,
  type NodeSettings,
  type Settings,
} from './job-spec.ts';
import { runSequentialJob } from './sequential.ts';
import { watchedStore } from './watched-store.ts';
import { coordinator, worker } from '@lockstep/mapreduce';

/** How often the coordinator's progress is polled. */
const POLL_MS = 25;

/** The entry point of every job process. */
runAsChild<Settings, ChildMessage>(async (settings, parent) => {
  // If loading fails, the parent gets the reason and kills this process.
  const code = tryToLoad(settings.spec, parent);
  if (code === undefined) return;
  if (settings.role === 'coordinator') return coordinate(settings, code, parent);
  const app = await loadApp(settings.spec, parent);
  if (app === undefined) return;
  if (settings.role === 'sequential')
    await runSequentialJob(app, settings, (progress) => parent.send({ kind: 'progress', progress }));
  else await work(settings, code, app, parent);
});

function tryToLoad(spec: JobSpec, parent: ParentProcess<ChildMessage>): MapReduce | undefined {
  try {
    return loadImplementation(spec);
  } catch (error) {
    parent.send({ kind: 'bad-code', reason: messageOf(error) });
    return undefined;
  }
}

async function loadApp(spec: JobSpec, parent: ParentProcess<ChildMessage>): Promise<Application | undefined> {
  try {
    return makeApplication(await import(pathToFileURL(spec.app.path).href), spec);
  } catch (error) {
    parent.send({ kind: 'bad-app', reason: messageOf(error) });
    return undefined;
  }
}

async function startNode({
  id,
  addresses,
  folder,
}: NodeSettings): Promise<Awaited<ReturnType<typeof startHost>>> {
  const address = addresses[id];
  if (address === undefined) throw new RangeError(`there is no address for ${id}`);
  return startHost({ id, address, peers: addresses, directory: join(folder, 'disk') });
}

function openStore(options: FileStoreOptions, parent: ParentProcess<ChildMessage>): FileStore {
  return watchedStore(openFileStore(options), (reason) => parent.send({ kind: 'file-error', reason }));
}

function openShared(spec: JobSpec, parent: ParentProcess<ChildMessage>): FileStore {
  return guardInputs(openStore(toSharedFiles(spec), parent), spec.inputs, (reason) =>
    parent.send({ kind: 'input-changed', reason: packText(reason) }),
  );
}

async function coordinate(
  settings: NodeSettings,
  { coordinator }: MapReduce,
  parent: ParentProcess<ChildMessage>,
): Promise<void> {
  const { host } = await startNode(settings);
  const shared = openShared(settings.spec, parent);
  const made = await coordinator(host, toJob(settings.spec), { shared });
  let told: unknown;
  setInterval(() => {
    const progress = made.progress();
    if (progress === told) return;
    told = progress;
    try {
      parent.send({ kind: 'progress', progress: checkedProgress(progress) });
    } catch (error) {
      parent.send({ kind: 'bad-code', reason: messageOf(error) });
    }
  }, POLL_MS);
}

async function work(
  settings: NodeSettings,
  { worker }: MapReduce,
  app: Application,
  parent: ParentProcess<ChildMessage>,
): Promise<void> {
  const { host } = await startNode(settings);
  const local = join(settings.folder, 'local');
  await mkdir(local, { recursive: true });
  await worker(host, COORDINATOR, app, {
    shared: openShared(settings.spec, parent),
    // These files can be recomputed after a power cut.
    local: openStore({ folders: { '': local }, isDurable: false }, parent),
  });
}

/** Loads the coordinator and worker: the reference, or the code from `--impl`. */
export function loadImplementation({ code }: JobSpec): MapReduce {
  if (code === undefined) return { coordinator, worker };
  const given = loadCode(code.path);
  const made = (typeof given === 'object' && given !== null ? given : {}) as Partial<MapReduce>;
  if (typeof made.coordinator === 'function' && typeof made.worker === 'function') return made as MapReduce;
  throw new TypeError(
    'the default export of mapreduce.ts must be an object with the functions coordinator and worker',
  );
}

const STATES: readonly unknown[] = ['running', 'succeeded', 'failed'] satisfies JobProgress['state'][];
const COUNTS = ['total', 'done', 'running', 'attempts', 'backups'] satisfies (keyof PhaseProgress)[];

/**
 * Validates the fields of a progress report that we display.
 *
 * @throws a TypeError if they don't match the contract.
 */
function checkedProgress(progress: JobProgress): JobProgress {
  const { state, map, reduce, inputBytes }: Partial<JobProgress> = progress;
  const areCounts = (value: object | undefined, names: readonly string[]): boolean =>
    names.every((name) => Number.isFinite((value as Record<string, unknown> | undefined)?.[name]));
  if (
    STATES.includes(state) &&
    areCounts(map, COUNTS) &&
    areCounts(reduce, COUNTS) &&
    areCounts(inputBytes, ['total', 'done'])
  )
    return progress;
  throw new TypeError("the coordinator's progress() returned a value that doesn't match the contract");
}
