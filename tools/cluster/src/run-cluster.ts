import { msg, unpackText } from '@lockstep/sentences';
import { join } from 'node:path';
import type { NodeId } from '@lockstep/api';
import { Supervisor, type ProcessExit, type SupervisorOptions } from '@lockstep/host';
import {
  bundleOf,
  IS_CHECKOUT,
  toNodeModule,
  type Bundle,
  type Program,
} from '@lockstep/test-harness/runner';
import { endBootstrap, mayBootstrap } from './backup/bootstrap.ts';
import { DataFolder } from './data-folder.ts';
import { LostDisks } from './disks/lost.ts';
import { PausedServers } from './disks/paused.ts';
import { isReference, labOfReference } from './disks/written-by.ts';
import { InProcessSupervisor } from './embedded.ts';
import type { FaultControls } from './faults/orders.ts';
import { runningGroups } from './groups/membership.ts';
import {
  checkMachines,
  isLoopback,
  layOut,
  nodesOf,
  topologyOf,
  type Machines,
  type Size,
  type Topology,
} from './machines.ts';
import {
  FRONT_END,
  ClusterRefused,
  type ClientAddress,
  type FrontEndSettings,
  type ChildMessage,
  type ProcessSettings,
  type Reads,
  type Recovery,
  type Settings,
  type BackupKind,
  type ReplicaGroup,
  type ShardMove,
} from './messages.ts';
import { DEFAULT_MAX_BYTES, HIGHEST_MAX_BYTES, MIB } from './size/usage.ts';

/** An implementation and its origin. */
export interface Code {
  readonly bundle: Bundle;
  /** A folder, `reference`, or `reference of` another lab. Data can only be read by code from the same source. */
  readonly source: string;
}

/** The options of `runCluster`. */
export interface RunClusterOptions extends Size {
  /** The code of the system and of the layers below it, by lab. */
  readonly code: Readonly<Record<string, Code>>;
  /** The folder of the servers' disks. */
  readonly data: string;
  readonly listenAt: ClientAddress;
  /** Set this for one node of a multi-machine cluster. `servers` is then the number of machines. */
  readonly machines?: Machines;
  /** Runs everything in this process, so servers can't fail independently. */
  readonly isEmbedded?: boolean;
  /** How servers handle reads. The default is through the log. */
  readonly reads?: Reads;
  /** The size at which a group refuses writes: 1 to 512 MiB, by default 256. It doesn't apply to `dynamo`. */
  readonly maxBytes?: number;
  /** The number of front ends, each with its own port (default: 1). Several front ends require port 0. */
  readonly frontEnds?: number;
  /**
   * Setting this callback enables fault injection. It receives the controls before any process starts. A killed
   * process then loses its unsynced writes, as in a power cut. Embedded clusters ignore this option.
   */
  readonly takesFaults?: (controls: FaultControls) => void;
  /** Stops the cluster. Acknowledged writes survive until the next start. */
  readonly signal: AbortSignal;
  readonly events?: ClusterEvents;
}

/** The events of a cluster. */
export interface ClusterEvents {
  /** A process was started or restarted. */
  started?(id: NodeId, pid: number): void;
  /** Clients can connect to the port of this process. */
  listening?(port: number, id: NodeId): void;
  /**
   * A group's leader or term has changed.
   *
   * @param group the display name: `the store`, `the controller`, `group 1`.
   * @param leader `undefined` if there is none. It may run on another machine.
   */
  leader?(group: string, leader: Leader | undefined): void;
  /** A server has started, or its status has changed. */
  up?(id: NodeId): void;
  /** The number of commands answered so far, and of connected clients. */
  answered?(commands: number, clients: number): void;
  /** A process has exited and will be restarted. */
  died?(id: NodeId, exit: ProcessExit): void;
  /** A server has lost its disk. It rejoins with an empty one after the next election. */
  diskLost?(id: NodeId): void;
  /** A server of a user's Dynamo has lost its disk, so it isn't started. */
  keptDown?(id: NodeId): void;
  /** A server's disk is damaged, lost or new. The event repeats while the server waits. */
  recovery?(id: NodeId, recovery: Recovery): void;
  /** The servers of a new group were started, or those of a removed group were stopped. */
  group?(group: ReplicaGroup, isRunning: boolean): void;
  /** A shard has started or finished moving. */
  shard?(move: ShardMove): void;
}

/** A group's leader. */
export interface Leader {
  readonly id: NodeId;
  readonly term: number;
}

/** Why a cluster stopped. */
export type ClusterOutcome =
  | { readonly end: 'stopped' }
  /** A process keeps crashing, and the cluster can't serve without it. */
  | { readonly end: 'failed'; readonly id: NodeId; readonly ending: ProcessExit };

/** The program that every cluster process runs. */
export const CLUSTER_PROGRAM: Program = {
  name: 'cluster',
  source: `import './tools/cluster/src/program.ts';`,
};

/** The list service for a bare log. */
export const LOG_PROGRAM: Program = {
  name: 'log',
  source: `export * from './tools/cluster/src/log.ts';`,
};

async function logProgram(): Promise<string> {
  try {
    return await bundleOf(LOG_PROGRAM);
  } catch (error) {
    if (IS_CHECKOUT) throw error;
    throw new ClusterRefused(
      msg`This copy of Lockstep can't run a bare log. Run a store on top of it, as in "run kv --with
        raft=work/raft".`,
    );
  }
}

/** A process learns all addresses when it starts, so we reserve addresses for this many future groups. */
const SPARE_GROUPS = 100;

/**
 * Runs a cluster on this machine until it is stopped. Reusing the folder continues with the same data.
 *
 * @throws {@link ClusterRefused} if the options are invalid, or the folder or port can't be used.
 */
export async function runCluster(options: RunClusterOptions): Promise<ClusterOutcome> {
  const { system, servers, groups, code, listenAt, machines, maxBytes = DEFAULT_MAX_BYTES } = options;
  if (!(maxBytes >= MIB && maxBytes <= HIGHEST_MAX_BYTES))
    throw new ClusterRefused(msg`--max-size must be between 1MiB and ${HIGHEST_MAX_BYTES / MIB}MiB.`);
  if (listenAt.password === undefined && !isLoopback(listenAt.host))
    throw new ClusterRefused(
      msg`Other machines can connect to ${listenAt.host}, so clients need a password: pass --password-file.`,
    );
  if (machines !== undefined) {
    if (system === 'dynamo') throw new ClusterRefused('dynamo runs on one machine only.');
    checkMachines(machines);
  }
  const part = machines === undefined ? {} : { node: machines.node, nodes: nodesOf(machines) };
  const sources = Object.fromEntries(Object.entries(code).map(([name, { source }]) => [name, source]));
  const program = options.isEmbedded === true ? undefined : await bundleOf(CLUSTER_PROGRAM);
  const kindOf = (founded: number): BackupKind => {
    const first = topologyOf({ ...options, groups: founded }, part.nodes);
    const names = first.controller && { servers: first.groups.flatMap((group) => group.servers) };
    return { system, code: sources, ...names };
  };
  const size = { servers, ...(groups === undefined ? {} : { groups }) };
  await using folder = await DataFolder.open(
    options.data,
    { system, ...size, code: sources, ...part },
    kindOf,
  );
  const placed: Record<string, string> = {};
  for (const [name, { bundle }] of Object.entries(code))
    placed[name] = folder.placeCode(name, toNodeModule(bundle));
  if (system === 'raft') placed['log'] = await logProgram();
  const { founded, highest } = folder.membership;
  const spare = machines === undefined ? SPARE_GROUPS : 0;
  const topology = topologyOf({ ...options, groups: highest + spare }, part.nodes);
  const settings = settingsOf(options, { topology, kind: kindOf(founded), maxBytes }, folder, placed);
  return await new ClusterRun(options, topology, settings, program).run(runningGroups(folder.membership));
}

function settingsOf(
  { system, listenAt, machines, reads = 'log', frontEnds = 1, takesFaults }: RunClusterOptions,
  { topology, kind, maxBytes }: { readonly topology: Topology } & Pick<FrontEndSettings, 'kind' | 'maxBytes'>,
  folder: DataFolder,
  code: Readonly<Record<string, string>>,
): Settings[] {
  const { groups, controller } = topology;
  const servers = groups.flatMap((group) => group.servers);
  const layout = machines && layOut(machines, topology, (id) => folder.makeAddress(id));
  const isOpen = system === 'dynamo';
  const doors = layout === undefined ? frontEndIds(isOpen ? 0 : frontEnds) : [layout.frontEnd];
  const addresses = layout?.addresses ?? folder.makeAddresses([...servers, ...doors]);
  // Mix the backup's id into the secret. This keeps out any node that still has data from before the restore.
  const begun = machines === undefined ? undefined : folder.restored.id;
  const secret = begun === undefined ? machines?.secret : `${machines?.secret ?? ''} ${begun}`;
  const common = (id: NodeId): ProcessSettings => ({
    id,
    addresses,
    servers,
    folder: join(folder.path, id),
    code,
    maxBytes,
    ...(layout === undefined ? {} : { callers: layout.callers }),
    ...(secret === undefined ? {} : { secret }),
    ...(machines === undefined ? {} : { isSpread: true }),
    ...(takesFaults === undefined ? {} : { takesFaults: true }),
  });
  const { restored, membership, path: data } = folder;
  const controllers = controller?.servers;
  const isFirstNode = machines === undefined || nodesOf(machines)[0] === machines.node;
  const sharding = (door: number): Pick<FrontEndSettings, 'sharding'> =>
    controllers === undefined
      ? {}
      : { sharding: { controllers, membership, data, isFounder: isFirstNode && door === 0 } };
  const log = kind.code['raft'] ?? '';
  const isOurLog = isReference(log);
  // A folder of code may have another path on each machine.
  const runs = `${system} with raft from ${isOurLog ? log : 'your own code'}`;
  const logPolls = isOurLog && labOfReference(log) !== 'zab';
  const all: Settings[] = [
    ...groups.flatMap((group) => {
      const place = { group, ...(controllers === undefined ? {} : { controllers }) };
      const rest = { place, reads, restored: restored.groups.includes(group.name) ? restored.files : [] };
      return group.servers.map((id, n): Settings => {
        const port = listenAt.port === 0 ? 0 : listenAt.port + n;
        const door = isOpen ? { listenAt: { ...listenAt, port } } : {};
        return { role: 'server', ...common(id), runs, isOurLog, logPolls, ...rest, ...door };
      });
    }),
    ...doors.map((id, n): Settings => ({
      role: 'front-end',
      ...common(id),
      ...sharding(n),
      groups,
      kind,
      origin: restored.last,
      listenAt,
    })),
  ];
  return layout === undefined ? all : all.filter(({ id }) => layout.isHere(id));
}

function frontEndIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, n) => (n === 0 ? FRONT_END : `${FRONT_END}-${n + 1}`));
}

/** After this many failed starts in a row, a process is retried only at this interval. */
const MAX_FAILED_STARTS = 3;
const RETRY_EVERY_MS = 10_000;

/** The delay before a restart. It's long enough for the user to watch the cluster work without the process. */
const RESTART_AFTER_MS = 1_000;

/** One run of a cluster, until its last process has exited. */
class ClusterRun {
  readonly #options: RunClusterOptions;
  readonly #processes: Supervisor<Settings, ChildMessage> | InProcessSupervisor;
  /** The settings of every process, including those of past and future groups. */
  readonly #settings: readonly Settings[];
  /** The groups that run now. */
  #groups: readonly ReplicaGroup[] = [];
  /** How often each process has exited since its last message. */
  readonly #failedStarts = new Map<NodeId, number>();
  /** The last status of each server that is up. */
  readonly #statuses = new Map<NodeId, Extract<ChildMessage, { readonly kind: 'status' }>>();
  /** The latest counts from each process that accepts clients. */
  readonly #answered = new Map<NodeId, Extract<ChildMessage, { readonly kind: 'answered' }>>();
  readonly #paused = new PausedServers();
  readonly #lostDisks: LostDisks;
  readonly #topology: Topology;
  readonly #leaders = new Map<string, Leader>();
  readonly #outcome = Promise.withResolvers<ClusterOutcome>();

  /** @param program the program for the processes. Without it, everything runs in this process. */
  constructor(
    options: RunClusterOptions,
    topology: Topology,
    settings: readonly Settings[],
    program: string | undefined,
  ) {
    this.#settings = settings;
    this.#options = options;
    this.#topology = topology;
    const { events } = options;
    const processOptions: Omit<SupervisorOptions<ChildMessage>, 'program'> = {
      restartAfterMs: RESTART_AFTER_MS,
      received: (id, message) => this.#note(id, message),
      started: (id, pid) => events?.started?.(id, pid),
      ended: (id, exit) => this.#noteEnd(id, exit),
    };
    const whole = options.machines === undefined ? topology.groups : [];
    this.#lostDisks = new LostDisks(options.data, whole, options.system === 'dynamo');
    if (program === undefined) {
      this.#processes = new InProcessSupervisor(processOptions, this.#outcome.reject);
      return;
    }
    const processes = new Supervisor<Settings, ChildMessage>({ program, ...processOptions });
    options.takesFaults?.({
      signal: (id, signal) => processes.signal(id, signal),
      order: (id, order) => processes.send(id, order),
    });
    this.#processes = processes;
  }

  async run(groups: readonly number[]): Promise<ClusterOutcome> {
    this.#groups = this.#select(groups);
    const { signal } = this.#options;
    const stop = (): void => this.#outcome.resolve({ end: 'stopped' });
    signal.addEventListener('abort', stop);
    try {
      if (signal.aborted) stop();
      else for (const each of this.#settings) this.#start(each);
      return await this.#outcome.promise;
    } finally {
      signal.removeEventListener('abort', stop);
      await this.#processes.end();
    }
  }

  #select(numbers: readonly number[]): ReplicaGroup[] {
    return this.#topology.groups.filter(({ number }) => number === undefined || numbers.includes(number));
  }

  #shouldRun(id: NodeId): boolean {
    const has = ({ servers }: ReplicaGroup): boolean => servers.includes(id);
    return this.#groups.some(has) || !this.#topology.groups.some(has);
  }

  /** Starts and stops servers, so that exactly these groups run. */
  #runGroups(numbers: readonly number[]): void {
    const before = this.#groups;
    this.#groups = this.#select(numbers);
    for (const group of this.#topology.groups) {
      const isRunning = this.#groups.includes(group);
      if (isRunning === before.includes(group)) continue;
      for (const settings of this.#settings.filter(({ id }) => group.servers.includes(id))) {
        if (isRunning) this.#start(settings);
        else if (this.#processes instanceof InProcessSupervisor) void this.#processes.stop(settings.id);
        else this.#processes.signal(settings.id, 'SIGKILL');
      }
      this.#options.events?.group?.(group, isRunning);
    }
  }

  /** Starts a process if it should run. */
  #start(settings: Settings): void {
    const { system, code, data, events } = this.#options;
    const prepare = (): Settings | undefined => {
      if (settings.role !== 'server') return settings;
      const { id, place } = settings;
      if (system !== 'dynamo')
        return {
          ...settings,
          hasLostDisk: this.#lostDisks.mustReplace(id, place.group),
          mayFound: mayBootstrap(data),
        };
      if (code[system]?.source === 'reference' || !this.#lostDisks.mustStayDown(id, place.group))
        return settings;
      this.#failedStarts.set(id, MAX_FAILED_STARTS);
      return void events?.keptDown?.(id);
    };
    this.#processes.start(settings.id, () =>
      this.#shouldRun(settings.id) ? this.#failing(prepare) : undefined,
    );
  }

  #noteEnd(id: NodeId, ending: ProcessExit): boolean {
    if (!this.#shouldRun(id)) return false;
    this.#failedStarts.set(id, (this.#failedStarts.get(id) ?? 0) + 1);
    this.#paused.note(id);
    this.#refuseIfDeadlocked();
    const settings = this.#settings.find((each) => each.id === id);
    if (settings === undefined || (this.#keepsCrashing(id) && !this.#canSpare(settings))) {
      this.#outcome.resolve({ end: 'failed', id, ending });
      return false;
    }
    this.#statuses.delete(id);
    this.#options.events?.died?.(id, ending);
    this.#pollLeaders();
    if (!this.#keepsCrashing(id)) return true;
    setTimeout(() => this.#start(settings), RETRY_EVERY_MS).unref();
    return false;
  }

  #keepsCrashing(id: NodeId): boolean {
    return (this.#failedStarts.get(id) ?? 0) >= MAX_FAILED_STARTS;
  }

  /** True if the cluster should go on without a process that keeps crashing. */
  #canSpare(settings: Settings): boolean {
    const { takesFaults, machines, system } = this.#options;
    // Under injected faults, a server that can't recover is a finding.
    if (settings.role !== 'server' || takesFaults !== undefined) return false;
    const isAnyLeft = this.#settings.some(({ role, id }) => role === 'server' && !this.#keepsCrashing(id));
    if (system === 'dynamo') return isAnyLeft;
    // We can't see the other machines. If the server has never started here, its code is the likely cause.
    if (machines !== undefined) return isAnyLeft && this.#lostDisks.hasStarted(settings.id);
    return this.#hasMajority(settings.place.group.servers);
  }

  #hasMajority(servers: readonly NodeId[], stuck: readonly NodeId[] = []): boolean {
    const isOut = (id: NodeId): boolean => this.#keepsCrashing(id) || this.#lostDisks.isLost(id);
    return 2 * servers.filter((id) => !isOut(id) && !stuck.includes(id)).length > servers.length;
  }

  /** Stops the cluster if disputes that no server can settle leave a group without a majority. */
  #refuseIfDeadlocked(): void {
    for (const { servers } of this.#groups) {
      const stuck = this.#paused.stuckAmong(servers, (peer) => this.#keepsCrashing(peer));
      const [reason] = stuck.values();
      if (reason !== undefined && !this.#hasMajority(servers, [...stuck.keys()]))
        this.#outcome.reject(new ClusterRefused(reason));
    }
  }

  /** Runs `action`, and stops the cluster with the error if it throws. */
  #failing<T>(action: () => T): T | undefined {
    try {
      return action();
    } catch (error) {
      this.#outcome.reject(error);
      return undefined;
    }
  }

  #note(id: NodeId, sent: ChildMessage): void {
    const { events } = this.#options;
    // A server that reports one of these steps hasn't started yet.
    if (sent.kind !== 'recovery' || !['damaged', 'paused'].includes(sent.step)) this.#failedStarts.delete(id);
    switch (sent.kind) {
      case 'recovery':
        if (sent.step === 'lost') events?.diskLost?.(id);
        this.#paused.note(id, sent);
        events?.recovery?.(id, sent);
        return this.#refuseIfDeadlocked();
      case 'status':
        this.#statuses.set(id, sent);
        events?.up?.(id);
        this.#failing(() => this.#noteStarted(id));
        return this.#pollLeaders();
      case 'listening':
        if (this.#options.system === 'dynamo') this.#failing(() => this.#lostDisks.noteStarted(id));
        return events?.listening?.(sent.port, id);
      case 'answered':
        this.#answered.set(id, sent);
        return events?.answered?.(this.#sumOf('commands'), this.#sumOf('clients'));
      case 'groups':
        return this.#runGroups(sent.numbers);
      case 'shard':
        return events?.shard?.(sent);
      case 'refused':
        return this.#outcome.reject(new ClusterRefused(unpackText(sent.reason)));
    }
  }

  #noteStarted(id: NodeId): void {
    this.#lostDisks.noteStarted(id);
    const servers = this.#settings.filter((each) => each.role === 'server' && this.#shouldRun(each.id));
    if (servers.every((server) => this.#lostDisks.hasStarted(server.id))) endBootstrap(this.#options.data);
  }

  #sumOf(what: 'commands' | 'clients'): number {
    return this.#answered.values().reduce((sum, answered) => sum + answered[what], 0);
  }

  #pollLeaders(): void {
    for (const { name, servers } of this.#groups) {
      const before = this.#leaders.get(name);
      const found = this.#leaderOf(servers);
      if (found?.id === before?.id && found?.term === before?.term) continue;
      if (found === undefined) this.#leaders.delete(name);
      else this.#leaders.set(name, found);
      this.#options.events?.leader?.(name, found);
    }
  }

  /** Picks the leader with the highest term, since an old leader may not have stepped down yet. */
  #leaderOf(servers: readonly NodeId[]): Leader | undefined {
    const isSpread = this.#options.machines !== undefined;
    let found: Leader | undefined;
    for (const id of servers) {
      const { term = 0, isLeader = false, leaderHint } = this.#statuses.get(id) ?? {};
      // If the leader may be on another machine, rely on what the local servers know about it.
      const leader = isLeader ? id : isSpread ? leaderHint : undefined;
      if (leader !== undefined && term > (found?.term ?? -1)) found = { id: leader, term };
    }
    return found;
  }
}
