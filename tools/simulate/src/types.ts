import type { Host, NodeId } from '@lockstep/api';
import type { Model } from '@lockstep/linearizability';
import type { BaseCluster } from '@lockstep/simulator/cluster';
import type { DiskModel, NetworkModel } from '@lockstep/simulator/faults';
import type { Draw } from '@lockstep/simulator/suite';

/** A system and its test. List `server` and `client` first, because TypeScript infers the other types from them. */
export interface SimulationOptions<
  Server = unknown,
  Client = unknown,
  Input = unknown,
  Output = unknown,
  State = unknown,
> {
  /**
   * Starts a server, on each boot. `servers` includes this one. The script calls the result's methods, and invariants
   * read it. If it has a method `inspect()`, failures show what that returns.
   */
  readonly server: (host: Host, servers: readonly NodeId[]) => Server | Promise<Server>;
  /** Starts a client in the same way. Random faults never crash a client. */
  readonly client?: (host: Host, servers: readonly NodeId[]) => Client | Promise<Client>;
  /** The number of servers, which are named `n1`, `n2` and so on. Default: 3. */
  readonly servers?: number;
  /** The number of clients, which are named `c1`, `c2` and so on. Default: 2 if there is a `client`. */
  readonly clients?: number;
  /** Conditions that must hold after every event on a node, by name. */
  readonly invariants?: Readonly<Record<string, Condition<Server, Client>>>;
  /** The operations that the script records must be linearizable under this model. */
  readonly model?: Model<State, Input, Output>;
  /**
   * `true` adds random crashes, partitions and message loss. `'harsh'` has more kinds, and finds more bugs. The run
   * goes on until a second after the faults have healed.
   */
  readonly faults?: boolean | 'harsh' | Faults;
  /** Drives one run, once all nodes have started. If it throws, the run fails. */
  readonly script: (cluster: Cluster<Server, Client, Input, Output>) => Promise<unknown>;
  /** Problems that shouldn't fail this test, by the names that their failures give, such as `TypeError in vote`. */
  readonly intended?: readonly string[];
  /** Default: a message takes 1 to 10 ms, so messages can overtake each other. */
  readonly network?: NetworkModel;
  /** Default: a write takes 2 to 20 ms, and a crash loses most unfinished writes. */
  readonly disk?: DiskModel;
  /** A run fails if it takes more virtual time than this. Default: 120,000. */
  readonly timeLimitMs?: number;
  /** Runs the seeds from 1 to this number. `LOCKSTEP_SEEDS` overrides it. Default: 100. */
  readonly seeds?: number;
  /** Runs only this seed. Default: `LOCKSTEP_SEED`. */
  readonly seed?: number | string;
  /** With `false`, a failure shows the seed's own run instead of a smaller one. */
  readonly shrink?: boolean;
  /** The title of a failure's page, and the start of its file's name. */
  readonly name?: string;
}

/** Like {@link SimulationOptions}, for code that reads `faults` and expects no string. */
export interface Simulation<
  Server = unknown,
  Client = unknown,
  Input = unknown,
  Output = unknown,
  State = unknown,
> extends SimulationOptions<Server, Client, Input, Output, State> {
  readonly faults?: boolean | Faults;
}

/** Narrows the random faults. Each kind is on unless you turn it off. */
export interface Faults {
  /**
   * All faults heal within this time after the script starts. Default: 5,000, but harsh faults go on for up to 30,000
   * if `cluster.repeat` is still running then.
   */
  readonly forMs?: number;
  /** Servers crash, and restart with their disks. */
  readonly crashes?: boolean;
  /** The most servers that these crashes keep down at once. Default: all. */
  readonly maxDown?: number;
  /** The servers split into two sides. In some partitions, each client also reaches only one side. */
  readonly partitions?: boolean;
  /** The network loses some messages. */
  readonly loss?: boolean;
  /** Aims faults at the system's messages, and demands that it answers afterwards. The kinds below need this. */
  readonly harsh?: boolean;
  /** Messages arrive up to a few seconds late. */
  readonly delays?: boolean;
  /** Messages arrive twice. */
  readonly duplicates?: boolean;
  /** A server's writes take up to 600 ms each. */
  readonly slowDisks?: boolean;
  /** Servers and clients stop for a while, and their clocks run on. */
  readonly pauses?: boolean;
  /** Clocks jump ahead, and timers fire early. This is off by default, because it breaks leases. */
  readonly clockJumps?: boolean;
}

/** A condition on the nodes' current state. It may read their clocks, but must not change anything. */
export type Condition<Server = unknown, Client = unknown> = (nodes: RunningNodes<Server, Client>) => boolean;

/** The objects that `server` and `client` returned. A node is missing while it's down or starting. */
export interface RunningNodes<Server = unknown, Client = unknown> {
  readonly servers: readonly Server[];
  readonly clients: readonly Client[];
  readonly server: (id: NodeId) => Server | undefined;
  readonly client: (id: NodeId) => Client | undefined;
}

/**
 * A node's methods, for the script. A call runs on the node without crossing the network, and copies its arguments
 * and its result. It rejects with `Interrupted` if the node is down or crashes first.
 */
export type Remote<Node> = Node extends object
  ? { readonly [Name in MethodNames<Node>]: RemoteMethod<Node[Name]> }
  : unknown;

type MethodNames<Node> = {
  [Name in keyof Node]-?: [RemoteMethod<Node[Name]>] extends [never] ? never : Name;
}[keyof Node];
type RemoteMethod<Member> = Member extends (...args: infer Args) => infer Result
  ? (...args: Args) => Promise<Awaited<Result>>
  : never;

/** The options of {@link Cluster.quiet}. */
export interface Quiet<Server = unknown, Client = unknown> {
  /** What the system must achieve by itself, by name. The period ends when all conditions hold at once. */
  readonly until: Readonly<Record<string, Condition<Server, Client>>>;
  /** Nodes that stay down, or are cut off until `heal()` or the next quiet period. The conditions don't get them. */
  readonly without?: readonly NodeId[];
  /** The run fails if the period takes longer. Default: 20,000. */
  readonly withinMs?: number;
}

type TimeCalls = 'sleep' | 'sleepUntil' | 'repeat';
type FaultCalls = 'partition' | 'cutLink' | 'mendLink' | 'heal' | 'slowDisk';
type MessageCalls = 'next' | 'drop' | 'hold' | 'crashSender';

/** The script's control over one run. Time passes only while the script awaits. Later versions may add members. */
export interface Cluster<Server = unknown, Client = unknown, Input = unknown, Output = unknown> extends Pick<
  BaseCluster<unknown>,
  TimeCalls | FaultCalls | MessageCalls
> {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** Virtual time in ms. */
  readonly now: number;
  /** Random choices that come from the seed. */
  readonly draw: Omit<Draw, 'aimed'>;
  /** Returns a value that is unique in this run. */
  token(): string;
  /** Returns a server's methods. They keep working after a restart. */
  server(id: NodeId): Remote<Server>;
  /** Returns a client's methods. */
  client(id: NodeId): Remote<Client>;
  /**
   * Runs an operation, and records it for the `model`. If it throws, it may still take effect at any later time, and
   * the error is rethrown. Under a built-in model, a result that is missing or has the wrong type fails the run.
   */
  record<Result extends Output | void>(input: Input, operation: () => Promise<Result>): Promise<Result>;
  /** Adds an invariant for the rest of this run. It can remember earlier states in the script's variables. */
  invariant(name: string, holds: Condition<Server, Client>): void;
  /** Waits until no node is starting and the condition holds. The run fails after `withinMs`, by default 10,000. */
  until(
    name: string,
    holds: Condition<Server, Client>,
    options?: { readonly withinMs?: number },
  ): Promise<void>;
  /** Waits until the random faults are over, and their victims have started again. */
  healed(): Promise<void>;
  /**
   * Checks that the system recovers without a request. It waits for the random faults, ends the script's own faults,
   * restarts the servers, and waits for the conditions. The script must not call a node or cause a fault meanwhile.
   */
  quiet(options: Quiet<Server, Client>): Promise<void>;
  isUp(id: NodeId): boolean;
  /** Crashes nodes. They lose their memory and keep their disks. */
  crash(...ids: readonly NodeId[]): void;
  /** Restarts the nodes that are down. */
  restart(...ids: readonly NodeId[]): void;
  /** Stops a node's code, but not its clock. When it resumes, it handles everything that has arrived. */
  pause(id: NodeId): void;
  resume(id: NodeId): void;
  /** Shifts a node's clock by `skewMs`, and sets its rate from now on. A rate of 1 is accurate. */
  bendClock(id: NodeId, bend: { readonly skewMs?: number; readonly rate?: number }): void;
}

/** What a passing test covered, in all of its seeds together. */
export interface Summary {
  readonly seeds: number;
  readonly events: number;
  /** The recorded operations that returned. */
  readonly operations: number;
  /** With random faults: how many of them returned before the faults had healed. */
  readonly operationsDuringFaults?: number;
}
