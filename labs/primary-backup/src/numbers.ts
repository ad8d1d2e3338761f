/** The scope of the replicas' messages and counters on every server. */
export const REPLICA_SCOPE = 'replica';

/** How many instructions a virtual machine executes per millisecond of its server's time. */
export const INSTRUCTIONS_PER_MS = 20_000;

/** The machine can only be stopped at multiples of this many instructions (0.1 ms). */
export const SLICE = 2_000;

/** A machine's state is hashed at multiples of this many instructions. */
export const CHECKPOINT = 50_000;

/** See `ReplicaOptions.maxLagInstructions`: 100 ms of work. */
export const MAX_LAG_INSTRUCTIONS = 2_000_000;

/** The true time at the start of every run, in microseconds since 1970. */
export const START_US = 1_300_000_000_000_000;

/** The service must resume within this many ms of losing a server, if everything else works. */
export const FAILOVER_MS = 2_000;

/** See `ReplicaOptions.maxWaitingPackets`. */
export const MAX_WAITING_PACKETS = 64;

/** A primary without a backup must have a new one within this many ms of a spare becoming available. */
export const REDUNDANT_MS = 3_000;

/** How long a test cuts servers off from each other or from their devices, in ms. It's long enough to notice. */
export const BROKEN_MS = FAILOVER_MS + 300;

/**
 * A new primary may resend packets that its predecessor sent less than this many ms before it went live. The limit
 * covers a whole outage without messages from the old primary, plus the time to go live.
 */
export const IN_DOUBT_MS = 5_000;

/** A takeover that is delayed for longer than this is reported to the judges. `IN_DOUBT_MS` covers shorter delays. */
export const HELD_UP_MS = IN_DOUBT_MS - FAILOVER_MS;

/** Once all faults have ended, a packet from the guest must go out within this many ms. */
export const SETTLED_MS = 1_500;

/** Once a device is reachable again, a server may take this many ms longer than a failover to notice. */
export const BACK_OFF_MS = 3_000;

/** How much longer the service may stall under a heavy load after it has lost messages, in ms. */
export const LOSS_MS = 5_000;

/** How much longer a copy may take on a slow channel, in ms. */
export const SLOW_COPY_MS = 2_000;

/** Each server beyond the first two adds this many ms to the time for finding a spare. */
export const PER_SERVER_MS = 1_000;
