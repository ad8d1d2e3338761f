import { MessageError, msg, packText } from '@lockstep/sentences';
import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Host, KvOptions, NodeId, Raft, RaftStatus, ShardDeps, StartRaft } from '@lockstep/api';
import { closeToOthers, messageOf } from '@lockstep/files';
import { startHost, type ParentProcess, type RunningHost } from '@lockstep/host';
import { backupCommand } from './backup/command.ts';
import { readParts } from './backup/parts.ts';
import { openReceipts } from './backup/receipts.ts';
import { Recorder } from './backup/recorder.ts';
import { serveBackups } from './backup/service.ts';
import { loadDynamo, loadKv, loadLog, loadRaft, loadShardKv } from './code.ts';
import { markOutdated, readPeersAhead, startOnSoundDisk, storePeersAhead } from './disks/damaged.ts';
import { fence } from './disks/fence.ts';
import { identityOf } from './disks/identity.ts';
import { joinGroup } from './disks/join.ts';
import { disksOf, isReplacement, markReplacement, noteDisk } from './disks/lost.ts';
import type { CopyChecks } from './disks/marks.ts';
import { refuseIncompletePeers } from './disks/required-rpcs.ts';
import { Roster } from './disks/roster.ts';
import type { TakenFaults } from './faults/faulty-files.ts';
import {
  ClusterRefused,
  type ClientAddress,
  type FrontEndSettings,
  type ChildMessage,
  type Recovery,
  type ServerSettings,
  type Settings,
} from './messages.ts';
import { FrontEnd } from './redis/front-end.ts';
import { cutCommand, DYNAMO_OPTIONS, MergedData } from './redis/merged-data.ts';
import type { SessionParts } from './redis/session.ts';
import { openStore, STORE } from './open-store.ts';
import { watchPeers } from './size/grace.ts';
import { MoveGrace } from './size/move-grace.ts';
import { minLogBytes, UsageMeter } from './size/usage.ts';
import { describeCluster, serveStatus } from './status.ts';
import { announceUpgrade } from './upgrades.ts';

/** How often a process checks its status and command count for changes. */
const POLL_EVERY_MS = 50;

/** The clock drift that leases tolerate. Quartz clocks are a thousand times more accurate. */
const CLOCK_DRIFT_BOUND = 0.05;

/** The process that started this part of the cluster. */
export interface Starter extends Pick<ParentProcess<ChildMessage>, 'send'> {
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

async function startNode(parent: Starter, settings: Settings): Promise<RunningHost> {
  const { id, addresses, folder, callers = [], secret } = settings;
  const address = addresses[id];
  if (address === undefined) throw new RangeError(`there is no address for ${id}`);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  // It may be a link to another volume, outside the cluster's private folder.
  closeToOthers(folder);
  // oxlint-disable-next-line house/whole-writes -- a log, which the user can follow while the server runs
  const log = createWriteStream(join(folder, 'log.jsonl'), { flags: 'a', mode: 0o600 });
  const start = async (directory: string): Promise<RunningHost> => {
    const running = await startHost({
      id,
      address,
      peers: addresses,
      callers,
      ...(secret === undefined ? {} : { secret }),
      directory,
      log,
      // Injected faults keep unsynced writes in memory, where the notes of the log's length would pile up.
      verifiesDisk: parent.faults === undefined,
      diskFailed: parent.diskFailed,
      ...(parent.faults === undefined ? {} : { wrapFiles: parent.faults.wrapFiles }),
    });
    parent.opened(running.close);
    parent.faults?.started(running);
    return running;
  };
  const report = (recovery: Recovery): void => parent.send({ kind: 'recovery', ...recovery });
  return startOnSoundDisk(settings, start, report).finally(() => parent.opened(() => log.end()));
}

/** Resolves once the server may start its log, on top of this many restored entries. */
async function enroll(
  host: Host,
  settings: ServerSettings,
  entries: number,
  parent: Starter,
): Promise<Roster> {
  const { id, folder, place, runs, servers, mayFound = false, isSpread = false } = settings;
  const directory = join(folder, 'disk');
  const roster = new Roster(host, `${runs} (${servers.length} servers, ${entries} restored entries)`);
  const newId = randomUUID();
  // On one machine, the cluster's folder shows whether this is the server's first disk.
  await roster.open(newId, isReplacement(directory) ? 'lost' : isSpread ? 'new' : 'member');
  const data = dirname(folder);
  const listed = disksOf(data, id);
  const hasHistory = roster.state === 'member' && roster.own !== newId;
  const isMovedIn = hasHistory && listed.length > 0 && !listed.includes(roster.own);
  const adopt = (): void => reportFailure(parent, () => noteDisk(data, id, roster.own));
  if (!isMovedIn) adopt();
  const copies = { ...copyChecksOf(id, directory, parent), adopt: isMovedIn ? adopt : undefined };
  const peers = place.group.servers.filter((server) => server !== id);
  // On one machine, all servers run the same Lockstep.
  if (isSpread)
    void refuseIncompletePeers(roster, {
      peers,
      pollingLog: settings.logPolls ? host.scope('raft') : undefined,
      refused: (refused) => parent.send(newsOfRefused(settings, refused)),
    });
  await joinGroup(roster, {
    peers,
    mayFound,
    report: (recovery) => parent.send({ kind: 'recovery', ...recovery }),
    // An injected lying disk must reach the code under test, and not be replaced as an old copy.
    ...(parent.faults === undefined ? { copies } : {}),
    shutOut: (by) => {
      const reason = msg`${by} knows another disk of ${id}, so one of them runs on an old folder. Move the old one away,
            so that its server can rejoin without it. This server uses ${folder}.`;
      if (isSpread) parent.send({ kind: 'refused', reason: packText(reason) });
      else parent.diskFailed(new MessageError(reason));
    },
  });
  markReplacement(directory, false);
  return roster;
}

function reportFailure(parent: Starter, write: () => void): void {
  try {
    write();
  } catch (error) {
    parent.diskFailed(new Error(messageOf(error)));
  }
}

function copyChecksOf(id: NodeId, directory: string, parent: Starter): CopyChecks {
  return {
    behind: readPeersAhead(directory),
    storeBehind: (peers) => reportFailure(parent, () => storePeersAhead(directory, peers)),
    outdated: (witness) => {
      const reason = `${directory} is an old copy: ${witness} has seen later writes of ${id}`;
      try {
        markOutdated(directory, reason);
      } finally {
        parent.diskFailed(new Error(reason));
      }
    },
  };
}

/** The node stops only if the refused peers leave it no majority. Otherwise one of them could stop the cluster. */
function newsOfRefused({ id, place }: ServerSettings, servers: readonly NodeId[]): ChildMessage {
  if (2 * servers.length < place.group.servers.length) return { kind: 'recovery', step: 'upgrade', servers };
  const reason =
    `${id} can't join ${servers.join(', ')}, whose Lockstep is older than 1.9.0. Stop all nodes, upgrade them, ` +
    'and start them again. To keep serving, first upgrade one node after another to 1.9.0.';
  return { kind: 'refused', reason };
}

async function serve(settings: ServerSettings, parent: Starter): Promise<void> {
  const createRaft = loadRaft(settings.code['raft'] ?? '');
  const start = loadServer(settings);
  if (settings.hasLostDisk === true) markReplacement(join(settings.folder, 'disk'), true);
  const { host } = await startNode(parent, settings);
  const peers = settings.place.group.servers.filter((id) => id !== settings.id);
  const { restored, place } = settings;
  const earlier = await readParts(restored, place.group.name).catch((error: Error) => {
    // A refusal would also stop the running servers, which may hold the last good copy.
    throw new Error(
      `${error.message} Put back a copy of that file, or take a backup now and restore it into a new folder.`,
    );
  });
  const roster = await enroll(host, settings, earlier.length, parent);
  const meter = new UsageMeter(settings.maxBytes);
  const recorder = new Recorder(meter);
  serveBackups(host, recorder, await openReceipts(host, peers, (peer) => roster.checkedBy.has(peer)));
  announceUpgrade(host);
  let raft: Raft | undefined;
  let hasStarted = false;
  const status = (): RaftStatus => raft?.status() ?? { term: 0, isLeader: false };
  const move = new MoveGrace(host.clock);
  const graceMs = watchPeers(host, peers, () => ({ ...status(), usage: meter.usage }), move);
  const timers = { graceMs: () => (roster.wantsElection ? 0 : graceMs()) };
  // A real network may lose only some links. A badly connected server must not keep deposing the leader.
  const preVote = settings.isOurLog ? { preVote: true } : {};
  const startRaft: StartRaft = async (apply, options) => {
    const startBelow: StartRaft = async (deliver, given) =>
      createRaft(fence(host.scope('raft'), roster), peers, deliver, { ...given, ...timers, ...preVote });
    raft = await recorder.start(startBelow, { apply, options }, earlier);
    roster.log = () => ({
      term: status().term,
      isLeader: status().isLeader,
      appliedTerm: recorder.position.term,
    });
    return raft;
  };
  const { reads } = settings;
  await start(
    move.extend(host.scope(STORE)),
    peers,
    { raft: startRaft },
    {
      // A service may copy this value while it starts, and must then get the lowest one.
      get maxLogBytes() {
        return hasStarted ? meter.maxLogBytes : minLogBytes(settings.maxBytes);
      },
      reads,
      ...(reads === 'lease' ? { clockDriftBound: CLOCK_DRIFT_BOUND } : {}),
    },
  );
  hasStarted = true;
  serveStatus(host, () => (roster.isPaused ? undefined : status()), meter, move.announce);
  reportChanges(parent, () => {
    const { term, isLeader, leaderHint } = status();
    return { kind: 'status', term, isLeader, ...(leaderHint === undefined ? {} : { leaderHint }) };
  });
}

/** Starts a Dynamo server. There is no leader, so each server accepts clients itself. */
async function serveDynamo(settings: ServerSettings, parent: Starter): Promise<void> {
  const createDynamo = loadDynamo(settings.code['dynamo'] ?? '');
  const running = await startNode(parent, settings);
  const { host } = running;
  const peers = settings.servers.filter((id) => id !== settings.id);
  const store = new MergedData(await createDynamo(host.scope(STORE), peers, DYNAMO_OPTIONS), host, peers);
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

async function receiveClients(settings: FrontEndSettings, parent: Starter): Promise<void> {
  const running = await startNode(parent, settings);
  const { host } = running;
  const { store, settle, measure, changes, command } = await openStore(running, settings, parent.send);
  const { listenAt, servers, kind, isSpread, maxBytes, origin } = settings;
  const cluster = changes ?? settings;
  const backup = backupCommand(
    {
      host,
      cluster,
      settle,
      origin,
      ...(isSpread === true ? { history: () => identityOf(host, servers) } : {}),
    },
    kind,
  );
  const lockstep: SessionParts['lockstep'] = async (args) => command?.(args) ?? backup(args);
  await open(parent, listenAt, { store, lockstep }, async (door, sections) => {
    // Many clients send a plain INFO when they connect, so that one must be cheap.
    if (sections.some((name) => name.toLowerCase() === 'memory')) await measure().catch(() => undefined);
    const ids = cluster.groups.flatMap((group) => group.servers);
    return describeCluster(host, ids, door, maxBytes);
  });
}

/** Starts accepting clients, and reports their number to the parent. */
async function open(
  parent: Starter,
  listenAt: ClientAddress,
  parts: Pick<SessionParts, 'store' | 'lockstep'>,
  describe: (
    door: { readonly port: number; readonly clients: number },
    sections: readonly string[],
  ) => Promise<string>,
): Promise<void> {
  const frontEnd: FrontEnd = new FrontEnd({
    ...parts,
    ...(listenAt.password === undefined ? {} : { password: listenAt.password }),
    info: (sections) => describe({ port, clients: frontEnd.clients }, sections),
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
      msg`Port ${port} on ${host} can't be used: ${why}. Choose another one with --port.`,
    );
  }
}

/** Polls `read`, and sends the parent the first result and every change. */
function reportChanges(parent: Starter, read: () => ChildMessage): void {
  let lastSent = '';
  const sendIfChanged = (): void => {
    const message = read();
    const text = JSON.stringify(message);
    if (text === lastSent) return;
    lastSent = text;
    parent.send(message);
  };
  sendIfChanged();
  const timer = setInterval(sendIfChanged, POLL_EVERY_MS);
  parent.opened(() => clearInterval(timer));
}
