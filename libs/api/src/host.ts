import type { CancelSignal } from './cancel-signal.ts';

/** The name of a machine, such as `n1`. Ids are short, unique within a run, and never reused for another machine. */
export type NodeId = string;

/**
 * A node's only access to the outside world. A class that takes a `Host` runs unchanged in the simulator and as a
 * real process with TCP and a disk.
 *
 * A `Host` belongs to one boot of one node. After the node crashes, calls on its `Host` do nothing, and pending
 * promises never settle.
 */
export interface Host {
  /** This node's own id. */
  readonly id: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: Disk;
  readonly log: Logger;

  /**
   * Lets other nodes call the methods of `service` in this scope, including inherited methods. Each method receives
   * the caller's argument and a {@link CallContext}, and returns a value or a promise. Calling `serve` again replaces
   * the previous service. Until the first call, callers get `RpcError("unavailable")`.
   */
  serve(service: object): void;

  /**
   * Returns a typed client for the same scope on another node. Each method of `S` becomes a remote call. Clients are
   * cheap to create and safe to keep. A node may call itself, and the call goes through the network like any other.
   *
   * @example
   * const reply = await host.peer<RaftRpc>('n2').requestVote({ term, candidateId }, { timeoutMs: 50 });
   */
  peer<S extends object>(id: NodeId): Client<S>;

  /**
   * Returns a `Host` for another layer on the same node. Each scope has its own services, disk names, log and
   * counters. `host.scope('a').scope('b')` is the scope `a/b`. Names may contain letters, digits, `-` and `_`.
   */
  scope(name: string): Host;
}

/** A node's local clock. It may be skewed, and may drift relative to other nodes' clocks. */
export interface Clock {
  /** Returns fractional milliseconds since an arbitrary origin. Never decreases while the node is up. */
  now(): number;
  /** Resolves after `ms` milliseconds on this clock. Never rejects. */
  sleep(ms: number): Promise<void>;
  /**
   * Calls `run` once, after `ms` milliseconds on this clock. Timers that are due at the same time fire in the order
   * they were created.
   */
  after(ms: number, run: () => void): Timer;
}

/** A timer created by {@link Clock.after}. */
export interface Timer {
  /** Stops the timer. Does nothing if the timer has already fired. */
  cancel(): void;
}

/**
 * Random numbers for this boot of this node. In a simulation, they come from the seed and are independent of the
 * network's random numbers.
 */
export interface Random {
  /** Returns a number in [0, 1). */
  uniform(): number;
  /** Returns an integer from `lo` to `hi`, inclusive. The bounds must be less than 2^32 apart. */
  integer(lo: number, hi: number): number;
}

/**
 * A map from names to plain values (see {@link Value}), stored on disk. Each scope on each node has a separate map.
 *
 * Writes are asynchronous, and are durable only once their promise resolves. In a crash, each pending batch is either
 * written completely or not at all. So a batch may be on disk even if its promise never resolved, or if it rejected.
 */
export interface Disk {
  /**
   * Writes all entries of `batch` atomically. A value of `undefined` deletes the name. The batch is durable once the
   * promise resolves. While the node is running, batches take effect in call order. If several are pending during a
   * crash, a later batch may survive while an earlier one is lost.
   *
   * @throws {@link NotPlainData} synchronously if a value isn't plain data. Nothing is written.
   * @throws {@link DiskError} as a rejection if the disk fails. The batch may or may not have been written.
   */
  write(batch: Readonly<Record<string, unknown>>): Promise<void>;
  /**
   * Returns the value of `name`, or `undefined`. Sees this node's writes immediately, even before they are durable.
   */
  read<T = unknown>(name: string): Promise<T | undefined>;
  /** Returns all entries whose names start with `prefix` (default: all entries), sorted by UTF-16 code units. */
  entries<T = unknown>(prefix?: string): Promise<[name: string, value: T][]>;
  /** The size of this scope's names and values in the canonical encoding, including pending writes. */
  readonly usedBytes: number;
}

/**
 * Writes structured messages to the run's timeline, with the node and time. They never reach the grader's console.
 */
export interface Logger {
  debug(message: string, data?: unknown): void;
  info(message: string, data?: unknown): void;
  warn(message: string, data?: unknown): void;
}

/** Information about a call, passed to its handler along with the argument. */
export interface CallContext {
  /** The caller's id. The network fills it in, so it can't be forged. */
  readonly from: NodeId;
}

/** Options for a single call. */
export interface CallOptions {
  /** How long to wait for a reply, in milliseconds on this node's clock. Default: {@link DEFAULT_CALL_TIMEOUT_MS}. */
  readonly timeoutMs?: number;
  /** Cancels the call with `RpcError("cancelled")`. The request may already have run, or may still run later. */
  readonly signal?: CancelSignal;
}

/** How long a call waits for its reply by default: one second. */
export const DEFAULT_CALL_TIMEOUT_MS = 1000;

/**
 * The methods of a remote service. Every call eventually returns a reply or rejects with an `RpcError`. Arguments and
 * results must be plain data (see {@link Value}), and are copied.
 */
export type Client<S extends object> = {
  readonly [M in keyof S as S[M] extends (...args: never[]) => unknown ? M : never]: S[M] extends (
    ...args: infer P
  ) => infer R
    ? (args: P[0], options?: CallOptions) => Promise<Awaited<R>>
    : never;
};
