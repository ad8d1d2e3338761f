import { createWriteStream } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  shardOf,
  SHARDS,
  type Host,
  type KvOptions,
  type NodeId,
  type Raft,
  type RaftStatus,
  type ShardDeps,
  type StartRaft,
} from '@lockstep/api';
import { startHost, type HostLimits, type ParentProcess, type RunningHost } from '@lockstep/host';
import { backupCommand } from './backup/command.ts';
import { readParts } from './backup/parts.ts';
import { Recorder } from './backup/recorder.ts';
import { serveBackups } from './backup/service.ts';
import { loadDynamo, loadKv, loadLog, loadRaft, loadShardKv } from './code.ts';
import type { TakenFaults } from './faults/faulty-files.ts';
import {
  ClusterRefused,
  type ClientAddress,
  type FrontEndSettings,
  type News,
  type ServerSettings,
  type Settings,
} from './messages.ts';
import { Clerks } from './redis/clerks.ts';
import { FrontEnd } from './redis/front-end.ts';
import { KvStrings } from './redis/kv-strings.ts';
import { cutCommand, MergedData } from './redis/merged-data.ts';
import type { SessionParts } from './redis/session.ts';
import { LogLists } from './redis/log-lists.ts';
import { ShardStrings } from './redis/shard-strings.ts';
import type { Store } from './redis/store.ts';
import { identityOf, introduceDisk } from './disk-identity.ts';
import { joinGroups } from './join-groups.ts';
import { describeCluster, serveStatus } from './status.ts';

/** How often a process checks its status and command count for changes. */
const LOOK_EVERY_MS = 50;

/** The timeout for a request. It allows for several elections and a server restart. */
const REQUEST_TIMEOUT_MS = 10_000;

/** Raft's log is compacted when it reaches this size. */
const MAX_LOG_BYTES = 16 * 1_048_576;

/** A snapshot of the whole store must fit into one message. */
const LIMITS: Partial<HostLimits> = { maxFrameBytes: 256 * 1_048_576, maxQueuedBytes: 512 * 1_048_576 };

/** The clock drift that leases tolerate. Quartz clocks are a thousand times more accurate. */
const CLOCK_DRIFT_BOUND = 0.05;

/** The RPC scope of the store's servers and clerks. */
const STORE = 'store';

/** The process that started this part of the cluster. */
export interface Starter extends Pick<ParentProcess<News>, 'send'> {
  /**
   * Registers a cleanup function. An embedded cluster needs it, because its process keeps running after the cluster
   * stops.
   */
  opened(close: () => unknown): void;
  /** Called when the disk fails. The node can recover by restarting. */
  readonly diskFailed: (error: Error) => void;
  /** Injects faults into this node, if enabled. */
  readonly faults?: TakenFaults;
}

/** Starts one part of a cluster: a server or the front end. */
export function startPart(settings: Settings, parent: Starter): Promise<void> {
  if (settings.role === 'front-end') return receiveClients(settings, parent);
  return settings.code['dynamo'] === undefined ? serve(settings, parent) : serveDynamo(settings, parent);
}

async function startNode(
  parent: Starter,
  { id, addresses, folder, callers = [], secret }: Settings,
): Promise<RunningHost> {
  const address = addresses[id];
  if (address === undefined) throw new RangeError(`there is no address for ${id}`);
  await mkdir(folder, { recursive: true });
  const log = createWriteStream(join(folder, 'log.jsonl'), { flags: 'a' });
  const directory = join(folder, 'disk');
  const running = await startHost({
    id,
    address,
    peers: addresses,
    callers,
    ...(secret === undefined ? {} : { secret }),
    directory,
    log,
    limits: LIMITS,
    diskFailed: parent.diskFailed,
    ...(parent.faults === undefined ? {} : { wrapFiles: parent.faults.wrapFiles }),
  });
  parent.opened(running.close);
  parent.faults?.started(running);
  return running;
}

async function serve(settings: ServerSettings, parent: Starter): Promise<void> {
  const createRaft = loadRaft(settings.code['raft'] ?? '');
  const start = loadServer(settings);
  const { host } = await startNode(parent, settings);
  const peers = settings.place.group.servers.filter((id) => id !== settings.id);
  if (settings.isSpread === true)
    await introduceDisk(host, peers, {
      isRestored: settings.restored.length > 0,
      refused: (reason) => parent.send({ kind: 'refused', reason }),
    });
  const { restored, place } = settings;
  const earlier = await readParts(restored, place.group.name);
  const recorder = new Recorder();
  serveBackups(host, recorder);
  let raft: Raft | undefined;
  const startRaft: StartRaft = async (apply, options) => {
    const startBelow: StartRaft = async (...above) => createRaft(host.scope('raft'), peers, ...above);
    raft = await recorder.start(startBelow, { apply, options }, earlier);
    return raft;
  };
  const { reads } = settings;
  await start(
    host.scope(STORE),
    peers,
    { raft: startRaft },
    {
      maxLogBytes: MAX_LOG_BYTES,
      reads,
      ...(reads === 'lease' ? { clockDriftBound: CLOCK_DRIFT_BOUND } : {}),
    },
  );
  const status = (): RaftStatus => raft?.status() ?? { term: 0, isLeader: false };
  serveStatus(host, status);
  reportChanges(parent, () => {
    const { term, isLeader, leaderHint } = status();
    const appliedTerm = recorder.position.term;
    return {
      kind: 'status',
      term,
      isLeader,
      ...(leaderHint === undefined ? {} : { leaderHint }),
      appliedTerm,
    };
  });
}

/** Starts a Dynamo server. There is no leader, so each server accepts clients itself. */
async function serveDynamo(settings: ServerSettings, parent: Starter): Promise<void> {
  const createDynamo = loadDynamo(settings.code['dynamo'] ?? '');
  const running = await startNode(parent, settings);
  const { host } = running;
  const peers = settings.servers.filter((id) => id !== settings.id);
  const store = new MergedData(await createDynamo(host.scope(STORE), peers, {}));
  const { listenAt = { host: '127.0.0.1', port: 0 } } = settings;
  await open(parent, listenAt, { store, lockstep: cutCommand(running, peers) }, (door) =>
    describeCluster(host, [], door),
  );
}

type StartServer = (
  host: Host,
  peers: readonly NodeId[],
  deps: ShardDeps,
  options: KvOptions & { readonly maxLogBytes: number },
) => unknown;

/** Returns the factory for this server's role. */
function loadServer({ code, place }: ServerSettings): StartServer {
  const { group, controllers } = place;
  if (controllers === undefined)
    return code['kv'] === undefined ? loadLog(code['log'] ?? '').createLogServer : loadKv(code['kv']).server;
  const { controller, server } = loadShardKv(code['shardkv'] ?? '');
  const { number } = group;
  if (number === undefined) return controller;
  return (host, peers, deps, options) => server(host, { group: number, peers, controllers }, deps, options);
}

interface OpenStore {
  /** The store as its clients see it. */
  readonly store: Store;
  /** Resolves once every group has applied all writes that were acknowledged before the call. */
  readonly settle: () => Promise<unknown>;
}

async function openStore(
  running: RunningHost,
  { code, sharding, servers }: FrontEndSettings,
): Promise<OpenStore> {
  const clerksOf = <Clerk>(open: (host: Host) => Clerk): Clerks<Clerk> =>
    new Clerks(() => {
      const { host, end } = running.openPart();
      return { clerk: open(host.scope(STORE)), end };
    }, REQUEST_TIMEOUT_MS);
  if (sharding === undefined) {
    if (code['kv'] === undefined) {
      const { LogClerk } = loadLog(code['log'] ?? '');
      const log = clerksOf((host) => new LogClerk(host, servers));
      const settle = (): Promise<unknown> => log.ask((clerk) => clerk.read({ key: '', first: 1, last: 0 }));
      return { store: new LogLists(log), settle };
    }
    const { clerk: openClerk } = loadKv(code['kv']);
    const clerks = clerksOf((host) => openClerk(host, servers));
    return { store: new KvStrings(clerks), settle: () => clerks.ask((clerk) => clerk.get('')) };
  }
  const host = running.host.scope(STORE);
  const { administrator, clerk: openClerk } = loadShardKv(code['shardkv'] ?? '');
  const controller = administrator(host, sharding.controllers);
  await joinGroups(host, controller, sharding);
  const clerks = clerksOf((own) => openClerk(own, sharding.controllers));
  const settle = (): Promise<unknown> =>
    Promise.all([
      controller.query(),
      ...ONE_KEY_PER_SHARD.map((key) => clerks.ask((clerk) => clerk.get(key))),
    ]);
  return { store: new ShardStrings(clerks), settle };
}

/** One key from each shard. */
const ONE_KEY_PER_SHARD = Array.from({ length: SHARDS }, (_, shard) => {
  for (let n = 0; ; n++) if (shardOf(String(n)) === shard) return String(n);
});

async function receiveClients(settings: FrontEndSettings, parent: Starter): Promise<void> {
  const running = await startNode(parent, settings);
  const { host } = running;
  const { store, settle } = await openStore(running, settings);
  const { listenAt, servers, groups, kind, isSpread } = settings;
  const lockstep = backupCommand(
    { host, groups, settle, ...(isSpread === true ? { history: () => identityOf(host, servers) } : {}) },
    kind,
  );
  await open(parent, listenAt, { store, lockstep }, (door) => describeCluster(host, servers, door));
}

/** Starts accepting clients, and reports their number to the parent. */
async function open(
  parent: Starter,
  listenAt: ClientAddress,
  parts: Pick<SessionParts, 'store' | 'lockstep'>,
  describe: (door: { readonly port: number; readonly clients: number }) => Promise<string>,
): Promise<void> {
  const frontEnd: FrontEnd = new FrontEnd({
    ...parts,
    ...(listenAt.password === undefined ? {} : { password: listenAt.password }),
    info: () => describe({ port, clients: frontEnd.clients }),
  });
  const port = await listen(frontEnd, listenAt);
  parent.opened(() => frontEnd.close());
  parent.send({ kind: 'listening', port });
  reportChanges(parent, () => ({ kind: 'answered', commands: frontEnd.answered, clients: frontEnd.clients }));
}

async function listen(frontEnd: FrontEnd, { host, port }: ClientAddress): Promise<number> {
  try {
    return await frontEnd.listen(host, port);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'another process is listening on it, perhaps Redis' : message;
    throw new ClusterRefused(
      `Port ${port} on ${host} can't be used: ${why}. Choose another one with --port.`,
    );
  }
}

/** Polls `look`, and sends the parent the first result and every change. */
function reportChanges(parent: Starter, look: () => News): void {
  let told = '';
  const sendIfChanged = (): void => {
    const news = look();
    const text = JSON.stringify(news);
    if (text === told) return;
    told = text;
    parent.send(news);
  };
  sendIfChanged();
  const timer = setInterval(sendIfChanged, LOOK_EVERY_MS);
  parent.opened(() => clearInterval(timer));
}
