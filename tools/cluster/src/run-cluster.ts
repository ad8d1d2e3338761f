import { join } from 'node:path';
import type { NodeId } from '@lockstep/api';
import { Supervisor, type Ending, type SupervisorOptions } from '@lockstep/host';
import {
  bundleOf,
  IS_CHECKOUT,
  toNodeModule,
  type Bundle,
  type Program,
} from '@lockstep/test-harness/runner';
import { DataFolder } from './data-folder.ts';
import { Embedded } from './embedded.ts';
import type { FaultControls } from './faults/orders.ts';
import { LostDisks, type ServerStatus } from './lost-disks.ts';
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
  type News,
  type ProcessSettings,
  type Reads,
  type Settings,
  type BackupKind,
} from './messages.ts';

/** An implementation, and where it is from. */
export interface Code {
  readonly bundle: Bundle;
  /** A folder, or `reference`: the data of one is not read by another. */
  readonly source: string;
}

/** The options of `runCluster`. */
export interface RunClusterOptions extends Size {
  /** By lab: the system's code, and that of the layers below it. */
  readonly code: Readonly<Record<string, Code>>;
  /** The folder of the servers' disks. */
  readonly data: string;
  readonly listenAt: ClientAddress;
  /** When this is one of several machines that run the cluster together; `servers` is how many they are then. */
  readonly machines?: Machines;
  /** True for all of it to run in this process, for a quick look: what kills one server kills all. */
  readonly isEmbedded?: boolean;
  /** How gets are answered; through the log unless given. */
  readonly reads?: Reads;
  /** So many processes take clients, each at a port of its own; one unless given. With several, port 0 is needed. */
  readonly frontEnds?: number;
  /**
   * Is given what causes faults, before there is any process; never if the cluster is embedded. What a process has not
   * synced is lost then when it is killed, as in a power cut.
   */
  readonly takesFaults?: (controls: FaultControls) => void;
  /** Ends the cluster. What it has confirmed is there at the next start. */
  readonly signal: AbortSignal;
  readonly events?: ClusterEvents;
}

/** The events of a cluster. */
export interface ClusterEvents {
  /** A process was started, be it for the first time. */
  started?(id: NodeId, pid: number): void;
  /** Clients can connect to the port of this process. */
  listening?(port: number, id: NodeId): void;
  /**
   * Another server leads those that replicate the same, or the same in another term; `undefined` when none does.
   *
   * @param group names them: `the store`, `the controller`, `group 1`.
   * @param leader may be on another machine.
   */
  leader?(group: string, leader: Leader | undefined): void;
  /** A server is up, or believes something else about itself and its leader. */
  up?(id: NodeId): void;
  /** Commands that were answered so far, and clients that are connected. */
  answered?(commands: number, clients: number): void;
  /** A process has ended, and is started again. */
  died?(id: NodeId, ending: Ending): void;
  /** The contents of a server's disk are gone. It begins with an empty one after the next election. */
  diskLost?(id: NodeId): void;
}

/** A server that leads. */
export interface Leader {
  readonly id: NodeId;
  readonly term: number;
}

/** How a cluster has ended. */
export type ClusterOutcome =
  | { readonly end: 'stopped' }
  /** A process cannot be kept running. */
  | { readonly end: 'failed'; readonly id: NodeId; readonly ending: Ending };

/** One file for all processes of all clusters. */
export const CLUSTER_PROGRAM: Program = {
  name: 'cluster',
  source: `import './tools/cluster/src/program.ts';`,
};

/** The program above a log that is run alone. */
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
      'This edition of Lockstep can\'t run a bare log. Run a store on top of it, as in "run kv --with ' +
        'raft=work/raft".',
    );
  }
}

/**
 * Runs a cluster on processes of this machine until it is told to stop; the same folder continues with the same data.
 *
 * @throws {@link ClusterRefused} when it makes no sense, or not here.
 */
export async function runCluster(options: RunClusterOptions): Promise<ClusterOutcome> {
  const { system, servers, groups, code, listenAt, machines } = options;
  if (listenAt.password === undefined && !isLoopback(listenAt.host))
    throw new ClusterRefused(
      `Other machines can connect to ${listenAt.host}, so clients need a password: pass --password-file.`,
    );
  if (machines !== undefined) {
    if (system === 'dynamo') throw new ClusterRefused('dynamo runs on one machine only.');
    checkMachines(machines);
  }
  const part = machines === undefined ? {} : { node: machines.node, nodes: nodesOf(machines) };
  const topology = topologyOf(options, part.nodes);
  const sources = Object.fromEntries(Object.entries(code).map(([name, { source }]) => [name, source]));
  const program = options.isEmbedded === true ? undefined : await bundleOf(CLUSTER_PROGRAM);
  const names = topology.controller && { servers: topology.groups.flatMap((group) => group.servers) };
  const kind: BackupKind = { system, code: sources, ...names };
  const size = { servers, ...(groups === undefined ? {} : { groups }) };
  const folder = await DataFolder.open(options.data, { system, ...size, code: sources, ...part }, kind);
  try {
    const placed: Record<string, string> = {};
    for (const [name, { bundle }] of Object.entries(code))
      placed[name] = await folder.placeCode(name, toNodeModule(bundle));
    if (system === 'raft') placed['log'] = await logProgram();
    return await new ClusterRun(options, topology, program).run(
      settingsOf(options, { topology, kind }, folder, placed),
    );
  } finally {
    await folder.close();
  }
}

function settingsOf(
  { system, listenAt, machines, reads = 'log', frontEnds = 1, takesFaults }: RunClusterOptions,
  { topology, kind }: { readonly topology: Topology; readonly kind: BackupKind },
  folder: DataFolder,
  code: Readonly<Record<string, string>>,
): Settings[] {
  const { groups, controller } = topology;
  const servers = groups.flatMap((group) => group.servers);
  const layout = machines && layOut(machines, topology, (id) => folder.makeAddress(id));
  const isOpen = system === 'dynamo';
  const doors = layout === undefined ? frontEndIds(isOpen ? 0 : frontEnds) : [layout.frontEnd];
  const addresses = layout?.addresses ?? folder.makeAddresses([...servers, ...doors]);
  // A node that still has the data of before a restore must not take part: it would bring that back.
  const begun = machines === undefined ? undefined : folder.begunWith;
  const secret = begun === undefined ? machines?.secret : `${machines?.secret ?? ''} ${begun}`;
  const common = (id: NodeId): ProcessSettings => ({
    id,
    addresses,
    servers,
    folder: join(folder.path, id),
    code,
    ...(layout === undefined ? {} : { callers: layout.callers }),
    ...(secret === undefined ? {} : { secret }),
    ...(machines === undefined ? {} : { isSpread: true }),
    ...(takesFaults === undefined ? {} : { takesFaults: true }),
  });
  const { restored } = folder;
  const controllers = controller?.servers;
  const isFirstNode = machines === undefined || nodesOf(machines)[0] === machines.node;
  const sharding = (door: number): Pick<FrontEndSettings, 'sharding'> =>
    controllers === undefined
      ? {}
      : {
          sharding: {
            controllers,
            groups: groups.filter((group) => group !== controller),
            isFounder: isFirstNode && door === 0,
          },
        };
  const all: Settings[] = [
    ...groups.flatMap((group) => {
      const place = { group, ...(controllers === undefined ? {} : { controllers }) };
      const rest = { place, reads, restored };
      return group.servers.map((id, n): Settings => {
        const port = listenAt.port === 0 ? 0 : listenAt.port + n;
        const door = isOpen ? { listenAt: { ...listenAt, port } } : {};
        return { role: 'server', ...common(id), ...rest, ...door };
      });
    }),
    ...doors.map((id, n): Settings => ({
      role: 'front-end',
      ...common(id),
      ...sharding(n),
      groups,
      kind,
      listenAt,
    })),
  ];
  return layout === undefined ? all : all.filter(({ id }) => layout.isHere(id));
}

function frontEndIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, n) => (n === 0 ? FRONT_END : `${FRONT_END}-${n + 1}`));
}

/** So many starts of a process in a row may come to nothing. */
const FUTILE_STARTS = 3;

/** Long enough to see how the others get on without the process that has ended. */
const RESTART_AFTER_MS = 1_000;

/** One run of a cluster, from the first process to the last one's end. */
class ClusterRun {
  readonly #options: RunClusterOptions;
  readonly #processes: Pick<Supervisor<Settings, News>, 'start' | 'signal' | 'end'>;
  /** By process: starts since it last had something to tell. */
  readonly #futile = new Map<NodeId, number>();
  /** The last status of each server that is up. */
  readonly #statuses = new Map<NodeId, ServerStatus>();
  /** The last count of each process that takes clients. */
  readonly #answered = new Map<NodeId, Extract<News, { readonly kind: 'answered' }>>();
  readonly #lostDisks: LostDisks;
  readonly #topology: Topology;
  readonly #leaders = new Map<string, Leader>();
  #settle: (outcome: ClusterOutcome) => void = () => undefined;
  #fail: (error: Error) => void = () => undefined;

  /** @param program what its processes run; without one they are all parts of this process. */
  constructor(options: RunClusterOptions, topology: Topology, program: string | undefined) {
    this.#options = options;
    this.#topology = topology;
    const { events } = options;
    const processOptions: Omit<SupervisorOptions<News>, 'program'> = {
      restartAfterMs: RESTART_AFTER_MS,
      received: (id, news) => this.#note(id, news),
      started: (id, pid) => events?.started?.(id, pid),
      ended: (id, ending) => this.#noteEnd(id, ending),
    };
    this.#lostDisks = new LostDisks({
      data: options.data,
      groups: topology.groups,
      isSpread: options.machines !== undefined,
      statusOf: (id) => this.#statuses.get(id),
      start: (settings) => this.#start(settings),
      kill: (id) => this.#processes.signal(id, 'SIGKILL'),
      lost: (id) => events?.diskLost?.(id),
    });
    if (program === undefined) {
      this.#processes = new Embedded(processOptions, (error) => this.#fail(error));
      return;
    }
    const processes = new Supervisor<Settings, News>({ program, ...processOptions });
    options.takesFaults?.({
      signal: (id, signal) => processes.signal(id, signal),
      order: (id, order) => processes.send(id, order),
    });
    this.#processes = processes;
  }

  async run(settings: readonly Settings[]): Promise<ClusterOutcome> {
    const { signal } = this.#options;
    const ended = new Promise<ClusterOutcome>((settle, fail) => {
      this.#settle = settle;
      this.#fail = fail;
    });
    const stop = (): void => this.#settle({ end: 'stopped' });
    signal.addEventListener('abort', stop);
    try {
      if (signal.aborted) stop();
      else for (const each of settings) this.#start(each);
      return await ended;
    } finally {
      signal.removeEventListener('abort', stop);
      await this.#processes.end();
    }
  }

  /** Starts a process, unless its disk is lost: then it is started later. */
  #start(settings: Settings): void {
    this.#processes.start(settings.id, () =>
      this.#failing(() => this.#lostDisks.holdsBack(settings)) === false ? settings : undefined,
    );
  }

  #noteEnd(id: NodeId, ending: Ending): boolean {
    const futile = (this.#futile.get(id) ?? 0) + 1;
    this.#futile.set(id, futile);
    if (futile >= FUTILE_STARTS) {
      this.#settle({ end: 'failed', id, ending });
      return false;
    }
    this.#statuses.delete(id);
    this.#options.events?.died?.(id, ending);
    this.#lookForLeaders();
    return true;
  }

  /** Ends the cluster when something can't be done; the others must not notice. */
  #failing<T>(action: () => T): T | undefined {
    try {
      return action();
    } catch (error) {
      this.#fail(error as Error);
      return undefined;
    }
  }

  #note(id: NodeId, news: News): void {
    const { events } = this.#options;
    this.#futile.delete(id);
    switch (news.kind) {
      case 'status':
        this.#statuses.set(id, news);
        events?.up?.(id);
        this.#failing(() => this.#lostDisks.heardOf(id));
        return this.#lookForLeaders();
      case 'listening':
        return events?.listening?.(news.port, id);
      case 'answered':
        this.#answered.set(id, news);
        return events?.answered?.(this.#sumOf('commands'), this.#sumOf('clients'));
      case 'refused':
        return this.#fail(new ClusterRefused(news.reason));
    }
  }

  #sumOf(what: 'commands' | 'clients'): number {
    return [...this.#answered.values()].reduce((sum, answered) => sum + answered[what], 0);
  }

  #lookForLeaders(): void {
    for (const { name, servers } of this.#topology.groups) {
      const before = this.#leaders.get(name);
      const found = this.#leaderOf(servers);
      if (found?.id === before?.id && found?.term === before?.term) continue;
      if (found === undefined) this.#leaders.delete(name);
      else this.#leaders.set(name, found);
      this.#options.events?.leader?.(name, found);
    }
  }

  /** The one of the latest term: an earlier leader may not have heard of its successor yet. */
  #leaderOf(servers: readonly NodeId[]): Leader | undefined {
    const isSpread = this.#options.machines !== undefined;
    let found: Leader | undefined;
    for (const id of servers) {
      const { term = 0, isLeader = false, leaderHint } = this.#statuses.get(id) ?? {};
      // Of servers on other machines, those here know by hearsay.
      const leader = isLeader ? id : isSpread ? leaderHint : undefined;
      if (leader !== undefined && term > (found?.term ?? -1)) found = { id: leader, term };
    }
    return found;
  }
}
