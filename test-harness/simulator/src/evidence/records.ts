import type { NodeId } from '@lockstep/api';
import type { AppliedEntry } from './applied-entries.ts';
import type { CallHistory } from './call-history.ts';
import type { DiskHistory } from './disk-history.ts';
import type { Role } from './leadership.ts';
import type { PendingTimer } from './timers.ts';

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

/** Removes duplicates and sorts the nodes for a sentence, so that c2 comes before c10. */
export function listNodes(nodes: readonly NodeId[]): NodeId[] {
  const padded = (node: NodeId): string => node.replace(/\d+/g, (digits) => digits.padStart(6, '0'));
  return [...new Set(nodes)].sort((a, b) => (padded(a) < padded(b) ? -1 : 1));
}
