import type { NodeId } from '@lockstep/api';
import type { CallHistory } from './call-history.ts';
import type { DiskHistory } from './disk-history.ts';
import type { PendingTimer } from './timers.ts';

/** A command or a snapshot that a server's log delivered to its service. */
export interface AppliedEntry {
  readonly node: NodeId;
  readonly atMs: number;
  readonly index: number;
  /** The beginning of the command, as text. The service may change the original. */
  readonly command: string;
}

/** The term and role that a server reported, and when. */
export interface Role {
  readonly node: NodeId;
  readonly atMs: number;
  readonly term: number;
  readonly isLeader: boolean;
}

/** What the harness has seen of a run. */
export interface Records {
  readonly calls: CallHistory;
  readonly disks: DiskHistory;
  readonly timers: readonly PendingTimer[];
  readonly roles: readonly Role[];
  readonly applied: readonly AppliedEntry[];
  readonly boots: readonly { readonly node: NodeId; readonly atMs: number }[];
  readonly crashes: readonly { readonly node: NodeId; readonly atMs: number }[];
}
