import type { Input } from '@lockstep/api';

/*
 * The logging channel between the two servers (paper §2.1). This is only a starting point: nothing else talks to your
 * replicas, so change it as you like. Messages must be plain data.
 */

/** A log entry: an input to the primary's machine, and when it was injected. */
export interface LogEntry {
  /** The instruction count at which the input was injected. */
  readonly count: number;
  readonly input: Input;
}

/** Part A: entries. Part B adds a heartbeat, and part C the epoch. */
export interface LogArgs {
  /** The log position of the first entry, so that the backup can detect duplicates. */
  readonly first: number;
  readonly entries: readonly LogEntry[];
}

/** The backup has all entries before position `next`. */
export interface LogReply {
  readonly next: number;
}

/** The RPCs that a backup offers to its primary. `host.peer<ChannelRpc>(backup)` returns a typed client. */
export interface ChannelRpc {
  log(args: LogArgs): Promise<LogReply>;
}
