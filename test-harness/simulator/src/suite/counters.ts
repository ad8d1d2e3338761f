/** Totals since the start of the run, for one node, one scope of a node, or all nodes. */
export interface Counters {
  /** RPCs sent, whether or not they arrived. As in the course, replies aren't counted. */
  readonly calls: number;
  /** Messages sent: requests and replies. */
  readonly messages: number;
  /** Bytes sent in requests and replies, in the canonical encoding. */
  readonly bytes: number;
  /** Events executed. */
  readonly events: number;
  /** Timers started. */
  readonly timers: number;
  /** Batches submitted to the disk. */
  readonly diskWrites: number;
  /** Bytes submitted to the disk. */
  readonly diskBytes: number;
}
