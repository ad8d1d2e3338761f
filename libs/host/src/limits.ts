/** The limits of a real Host. See {@link DEFAULT_LIMITS} for the defaults. */
export interface HostLimits {
  /** The maximum message size in bytes. Sending or receiving a larger message is an error. */
  readonly maxFrameBytes: number;
  /** The maximum number of bytes queued for one peer. Beyond that, calls fail and replies are dropped. */
  readonly maxQueuedBytes: number;
  /** The maximum number of calls in flight to one peer. Further calls fail. */
  readonly maxCallsPerPeer: number;
  /** The maximum number of calls from one peer that are handled at once. Further calls are rejected. */
  readonly maxHandledPerPeer: number;
  /**
   * How long an unanswered call counts toward `maxHandledPerPeer`. It stops counting earlier if its connection ends.
   */
  readonly handlerCountsForMs: number;
  /** The time limit for connecting, including the handshake. */
  readonly handshakeTimeoutMs: number;
  /** Ping a peer that hasn't sent anything for this long while calls are waiting on it. */
  readonly probeAfterMs: number;
  /** Treat a peer as unreachable if it hasn't sent anything for this long while calls are waiting on it. */
  readonly cutOffAfterMs: number;
  /** The delay after a failed connection. It doubles with each further failure. */
  readonly backOffMs: number;
  /** The maximum delay between connection attempts. */
  readonly maxBackOffMs: number;
  /** The log is rewritten when its garbage exceeds both its live data and this many bytes. */
  readonly minGarbageBytes: number;
  /** Values of at least this encoded size are stored in separate files instead of memory. */
  readonly largeValueBytes: number;
}

/** The default limits of `startHost`. */
export const DEFAULT_LIMITS: HostLimits = {
  // A snapshot is one message, so a message may be as large as a write to the disk.
  maxFrameBytes: 1_024 * 1_048_576,
  maxQueuedBytes: 512 * 1_048_576,
  maxCallsPerPeer: 10_000,
  maxHandledPerPeer: 10_000,
  handlerCountsForMs: 10_000,
  handshakeTimeoutMs: 2_000,
  probeAfterMs: 1_000,
  cutOffAfterMs: 3_000,
  backOffMs: 10,
  maxBackOffMs: 500,
  minGarbageBytes: 65_536,
  largeValueBytes: 65_536,
};
