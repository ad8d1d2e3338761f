/*
 * The violations for waits that ran out of time. Each kind of wait has its own sentence in `words.ts`, and that
 * sentence's id sets the headline. Only a wait for a log entry can be reported as "no agreement".
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence, ValuesFor } from '@lockstep/sentences';
import { textOf, type Violation } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import { explainLag, type Wait } from './lag.ts';
import type { LogStall } from './leads.ts';
import { broken, say, type Property, type RAFT } from './words.ts';

type English = (typeof RAFT)['english'];

/** The sentences about one server that had to act. */
type ServerFault = Extract<keyof English, `${'leader election' | 'agreement'}/${string}`>;

/** What a test waited for, if that was a log entry. */
export interface AwaitedEntry extends Omit<Wait, 'sinceMs'> {
  /** Completes "waiting for …". The default names the needed servers and the index. */
  readonly what?: Sentence | undefined;
}

/** Returns how long the test has waited since `sinceMs`, and the state of each server. */
export function waitedSince(
  cluster: Cluster,
  sinceMs: number,
): { waited: number; servers: readonly Sentence[] } {
  return { waited: Math.round(cluster.world.now - sinceMs), servers: cluster.reports() };
}

/** Reports that too few servers have applied an entry, and names a server that lacks it. */
export function notApplied(cluster: Cluster, entry: AwaitedEntry, sinceMs: number): Violation {
  const { needed = [], index = 0, what = say('to apply', { node: needed.join(', '), index }) } = entry;
  const { sentences, ...pointers } = explainLag(cluster.progress(needed), { ...entry, sinceMs });
  const values = { ...waitedSince(cluster, sinceMs), awaited: what, lag: sentences };
  return broken('waited for laggards', values, { kind: 'liveness', property: 'agreement', ...pointers });
}

/** Reports that a server which had fallen far behind got no snapshot. It may have caught up without one. */
export function noSnapshot(cluster: Cluster, node: NodeId, sinceMs: number): Violation {
  const progress = cluster.progress([node]);
  const index = Math.max(0, ...progress.map(({ commands }) => commands.length));
  const values = { ...waitedSince(cluster, sinceMs), node, index };
  if (cluster.appliedBy(index).includes(node)) {
    // Nothing is stuck, so the report mustn't look for a cause among the servers' waits.
    const lead: LogStall = { kind: 'stall', sinceMs: cluster.world.now, needsNoLeader: true };
    return broken('agreement/caught up without a snapshot', values, { kind: 'liveness', lead });
  }
  const { sentences, ...pointers } = explainLag(progress, { sinceMs, needed: [node], index });
  return broken('agreement/no snapshot', { ...values, lag: sentences }, { kind: 'liveness', ...pointers });
}

/** Reports what one server didn't do, or did too late, although it needed no election for that. */
export function serverFailed<Id extends ServerFault>(
  cluster: Cluster,
  id: Id,
  values: Omit<ValuesFor<English[Id]>, 'waited' | 'servers'> & { readonly node: NodeId },
  sinceMs: number,
): Violation {
  const lead: LogStall = { kind: 'stall', sinceMs, needsNoLeader: true };
  const all: Record<string, unknown> = { ...waitedSince(cluster, sinceMs), ...values };
  return broken<ServerFault>(id, all as Parameters<typeof broken<ServerFault>>[1], {
    kind: 'liveness',
    lead,
  });
}

/** Reports a leader that rejected a command. `why` says why it should have accepted it. */
export function commandRejected(cluster: Cluster, node: NodeId, why: Sentence): Violation {
  const lead: LogStall = { kind: 'stall', sinceMs: cluster.world.now };
  const values = { node, why, servers: cluster.reports() };
  return broken('leader stability/rejected', values, { kind: 'liveness', lead });
}

/** Reports a leader that didn't last from `sinceMs` until now, while the test only let time pass. */
export function leaderLost(
  cluster: Cluster,
  { node, term }: { readonly node: NodeId; readonly term: number },
  sinceMs: number,
): Violation {
  const values = { ...waitedSince(cluster, sinceMs), leader: node, term };
  return broken('leader stability/idle', values, { kind: 'liveness', lead: { kind: 'stall', sinceMs } });
}

/** Reports a wait for a leader, or a teacher's wait for a property of their own. */
export function timedOut(
  cluster: Cluster,
  property: string,
  awaited: string | Sentence,
  sinceMs: number,
): Violation {
  const values = { ...waitedSince(cluster, sinceMs), awaited: textOf(awaited) };
  const lead: LogStall = { kind: 'stall', sinceMs };
  return broken('waited', values, { kind: 'liveness', property: property as Property, lead });
}
