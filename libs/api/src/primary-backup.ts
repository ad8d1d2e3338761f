import type { Host, NodeId } from './host.ts';

/** The version of this contract. A submission may export `contract = 'primary-backup/1'`. */
export const PRIMARY_BACKUP_CONTRACT = 'primary-backup/1';

/**
 * Creates the replication layer of one server's hypervisor. This is the default export of the entry file, and is
 * called once per boot.
 *
 * Section numbers in this contract refer to Scales, Nelson and Venkitachalam, *The Design of a Practical System for
 * Fault-Tolerant Virtual Machines*, 2010.
 *
 * @param host the server's environment. Its RPCs are the logging channel between replicas (§2.1).
 * @param machine this server's virtual machine. It starts at instruction 0, in the same state on all servers.
 * @param devices the real hardware behind the virtual machine's devices.
 * @param options see {@link ReplicaOptions}.
 */
export type ReplicaFactory = (
  host: Host,
  machine: VirtualMachine,
  devices: ReplicaDevices,
  options: ReplicaOptions,
) => Replica | Promise<Replica>;

/** One server's replica. */
export interface Replica {
  /** Returns the replica's view of itself, for the timeline only. Must be cheap and have no side effects. */
  status(): ReplicaStatus;
  /** Optional. Returns details for the run's web page. No test needs it. Must be cheap and have no side effects. */
  inspect?(): ReplicaInspection | undefined;
}

/** See {@link Replica.inspect}. */
export interface ReplicaInspection {
  /** The number of log entries so far. On a backup, this counts the entries that it has received. */
  readonly logged: number;
  /** The backup has all entries up to this one. */
  readonly acknowledged: number;
}

/** See {@link Replica.status}. */
export interface ReplicaStatus {
  /**
   * - `primary`: the live server.
   * - `backup`: replays the primary's log, and goes live if the primary fails.
   * - `spare`: holds no useful state. A primary without a backup can copy its machine to a spare.
   */
  readonly role: 'primary' | 'backup' | 'spare';
  /** See {@link SharedStorage.testAndSet}. */
  readonly epoch: number;
}

/** The settings that a replica receives when it boots. */
export interface ReplicaOptions {
  /**
   * This server's role in epoch 1, which applies only to its first boot. There is exactly one `primary`, which is
   * live from the start. There is at most one `backup`, which has an identical virtual machine and follows the
   * primary.
   *
   * Every other server is a `spare`. A server that reboots also becomes a `spare`, because its new virtual machine
   * doesn't have the service's state.
   */
  readonly role: 'primary' | 'backup' | 'spare';
  /** All other servers. */
  readonly peers: readonly NodeId[];
  /** The server that is the backup in epoch 1, if there is one. */
  readonly backup: NodeId | undefined;
  /**
   * How many instructions the primary's virtual machine may be ahead of the backup's. The primary must slow down to
   * stay within this limit (§2.2, §3.2).
   */
  readonly maxLagInstructions: number;
  /**
   * The maximum number of packets that you have taken from the network card but not yet delivered to the guest.
   * Further packets wait at the switch, which drops them if there are too many. The limit keeps packets from filling
   * the hypervisor's memory while the virtual machine is stopped.
   */
  readonly maxWaitingPackets: number;
}

/**
 * A deterministic virtual machine. Two machines behave identically if they get the same inputs at the same
 * instruction counts. You can't access registers or memory, except all at once with `snapshot` and `restore`.
 *
 * All methods except `run` and `stop` throw while a `run` is in progress. They throw a `TypeError` if they are
 * misused.
 */
export interface VirtualMachine {
  /** The number of instructions executed so far. During a `run`, the actual number may be higher. */
  readonly count: number;
  /** The timer that the guest has armed, if it hasn't fired yet. */
  readonly timer: GuestTimer | undefined;
  /** The guest's disk requests that haven't completed yet, oldest first. */
  readonly pendingDisk: readonly DiskRequest[];

  /**
   * Runs the guest until it needs the hypervisor. The guest executes a fixed number of instructions per millisecond,
   * and the promise resolves once that time has passed. It never rejects. Only one `run` may be in progress at a
   * time.
   *
   * @param until the instruction count at which `run` returns a `count` exit. The machine stops after exactly that
   *   many instructions. If one of those instructions causes another exit, `run` returns that exit instead. Default:
   *   no limit.
   */
  run(until?: number): Promise<Exit>;

  /**
   * Asks the current `run` to return soon. It returns a `stopped` exit, unless another exit occurs first. Use this to
   * get control back when an input arrives. Does nothing if no `run` is in progress.
   */
  stop(): void;

  /**
   * Delivers an input to the machine at its current count. After a `clock` or `entropy` exit, you must inject the
   * matching input first. That input completes the instruction that is waiting for it. Any other input raises an
   * interrupt.
   *
   * @returns false if the packet was dropped because the network card's queue was full. This is deterministic too.
   */
  inject(input: Input): boolean;

  /**
   * Returns the machine's entire state, which is about 100 KiB. Taking a snapshot is instant, but sending it takes
   * time.
   */
  snapshot(): Uint8Array;
  /** Loads a snapshot from another machine. Never restore a live machine to a different state. */
  restore(snapshot: Uint8Array): void;
  /** Returns a hash of the entire state. You need this only for your own tests. */
  stateHash(): string;
}

/** The reason that {@link VirtualMachine.run} returned, and the instruction count at that point. */
export type Exit = { readonly count: number } & (
  | { readonly kind: 'count' }
  | { readonly kind: 'stopped' }
  /** The guest is reading the wall clock, and is blocked until you inject `clock`. */
  | { readonly kind: 'clock' }
  /** The guest is reading a random word, and is blocked until you inject `entropy`. */
  | { readonly kind: 'entropy' }
  /** The guest has sent a packet. */
  | { readonly kind: 'output'; readonly output: Output }
  /** The guest wants to read or write sectors. Inject `disk` when the request completes, at any later count. */
  | { readonly kind: 'disk'; readonly request: DiskRequest }
  /** The guest has armed or disarmed {@link VirtualMachine.timer}. Inject `timer` when the timer is due. */
  | { readonly kind: 'timer' }
  /** The guest is waiting for an interrupt, and does nothing until you inject one. */
  | { readonly kind: 'idle' }
  /** The guest has halted permanently. */
  | { readonly kind: 'halt' }
);

/** A packet that the guest has sent. */
export interface Output {
  /** Packets are numbered from 1 in the order they are sent. A replay produces the same numbers. */
  readonly number: number;
  readonly packet: Uint8Array;
}

/** The guest's request to read or write sectors. */
export interface DiskRequest {
  /** Requests are numbered from 1 in the order they are made. A replay produces the same numbers. */
  readonly id: number;
  readonly operation: 'read' | 'write';
  /** The first sector. */
  readonly sector: number;
  /** The number of sectors. */
  readonly sectors: number;
  /** The data to write, at 512 bytes per sector. Undefined for reads. */
  readonly data: Uint8Array | undefined;
}

/** A timer that the guest has armed. */
export interface GuestTimer {
  /** The time from arming the timer to its interrupt, in microseconds. */
  readonly delayUs: number;
  /** The instruction count at which it was armed. */
  readonly armedAt: number;
}

/** A nondeterministic input to a virtual machine. There are no other sources of nondeterminism. */
export type Input =
  /** Microseconds since 1970, from {@link ReplicaDevices.clock}. */
  | { readonly kind: 'clock'; readonly microseconds: number }
  /** A word from {@link ReplicaDevices.entropy}. */
  | { readonly kind: 'entropy'; readonly word: number }
  | { readonly kind: 'packet'; readonly packet: Uint8Array }
  /** The armed timer is due. */
  | { readonly kind: 'timer' }
  | DiskCompletion;

/** The result of a disk request. */
export interface DiskCompletion {
  readonly kind: 'disk';
  /** The request's id. */
  readonly id: number;
  /** False if the disk failed. */
  readonly ok: boolean;
  /** The data returned by a successful read. */
  readonly data?: Uint8Array;
}

/** The hardware of one server. */
export interface ReplicaDevices {
  readonly network: NetworkCard;
  readonly storage: SharedStorage;
  /**
   * Returns the server's wall clock, in microseconds since 1970. Each server's clock may be off by up to {@link
   * CLOCK_SKEW_MS}, but the guest must never see time go backward.
   */
  clock(): number;
  /** Returns 32 random bits. Each server gets different bits. */
  entropy(): number;
}

/** How far a server's wall clock may be from the true time, in ms. */
export const CLOCK_SKEW_MS = 1_000;

/**
 * The server's connection to the clients' network. One switch connects all servers to the clients. It routes the
 * service's packets to the server that announced the address most recently. At first, packets go to the primary of
 * epoch 1.
 */
export interface NetworkCard {
  /** Waits for the next packet for this server, possibly forever. Only one call may be pending at a time. */
  receive(): Promise<Uint8Array>;
  /**
   * Sends one of the guest's packets to the clients' network, and resolves once it has left. A server's packets leave
   * in call order. Rejects with `RpcError("unavailable")` if the switch is unreachable. In that case the packet may
   * or may not have been sent.
   */
  send(output: Output): Promise<void>;
  /**
   * Moves the service's address to this server, which must have won `epoch` (§2.3). Does nothing if a newer epoch has
   * been announced. Rejects with `RpcError("unavailable")` if the switch is unreachable.
   */
  announce(epoch: number): Promise<void>;
}

/**
 * Storage that all servers share. It holds the virtual disk (§4.1), and provides the atomic test-and-set that decides
 * which server goes live (§2.3). If the storage is unreachable, calls reject with `RpcError("unavailable")`, and may
 * or may not have taken effect.
 */
export interface SharedStorage {
  /**
   * Atomically claims an epoch, unless it has already been claimed. Exactly one boot of one server wins each epoch,
   * and epoch 1 belongs to the first primary. Repeating the call returns the same result. Epochs must be claimed in
   * order: if the previous epoch is unclaimed, the result is `won: false`.
   *
   * Once an epoch is won, the storage serves only the winner. By then, every earlier request from another server has
   * either completed or been dropped.
   */
  testAndSet(epoch: number): Promise<TestAndSetAnswer>;
  /**
   * Executes one of the guest's requests and resolves with its result. Resolves with `fenced` if another server has
   * won a newer epoch. A fenced request never takes effect.
   */
  execute(request: DiskRequest): Promise<DiskCompletion | 'fenced'>;
}

/** The result of {@link SharedStorage.testAndSet}. */
export interface TestAndSetAnswer {
  readonly won: boolean;
  /** The newest epoch that has been claimed. */
  readonly epoch: number;
  /** The server that won that epoch. */
  readonly holder: NodeId;
}
