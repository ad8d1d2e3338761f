/* How long the scripts wait for things that aren't deadlines. The deadlines are in limits.ts. */

/** Long enough for an entry to reach a follower's disk on a reliable network. */
export const REPLICATED_MS = 150;
/** A follower receives a message from its leader within this time. */
export const HEARD_MS = 150;
/** Long enough for an entry to reach the other disks, and shorter than any election timeout. */
export const STORED_MS = 30;
/** Long enough for any implementation to have written a command to its own disk. */
export const WRITTEN_MS = 200;
/** A follower that is disconnected for this long doesn't start an election. */
export const AWAY_MS = 40;
/** A write that takes this long finishes after the other servers have replied, and before any timeout. */
export const SLOW_WRITE_MS = 20;
