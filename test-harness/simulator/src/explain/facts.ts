/* The queries on a run's record that most explainers need, such as "who was the leader at that time?". */
import type { NodeId } from '@lockstep/api';
import type { FailedRun } from '../suite/explainer.ts';
import type { Lead, Violation } from '../suite/verdict.ts';
import type { Fact, ObservationFact, ReceivedFact, ReturnedFact, RunRecord, Stamp } from '../trace/record.ts';
import { findPart } from './store/data.ts';

/** The part of a run that most queries need. */
export type Facts<Seen = unknown> = Pick<RunRecord<Seen>, 'facts'>;

/** A server's term and role in a replicated log, from the time of the stamp. */
export interface Role extends Stamp {
  readonly term: number;
  readonly isLeader: boolean;
}

/** Caches a query for each record. A record can have half a million facts. */
export function perRun<T>(query: (run: Facts) => T): (run: Facts) => T {
  const results = new WeakMap<object, T>();
  return (run) => results.getOrInsertComputed(run.facts, () => query(run));
}

const factsByKind = perRun(({ facts }) => Map.groupBy(facts, ({ kind }) => kind));

/** Returns the facts of one kind, in order. */
export function factsOf<Seen, Kind extends Fact['kind']>(
  run: Facts<Seen>,
  kind: Kind,
): readonly (Fact<Seen> & { readonly kind: Kind })[] {
  const facts = factsByKind(run).get(kind) ?? [];
  return facts as (Fact<Seen> & { readonly kind: Kind })[];
}

/** Returns the lab's observations of one kind, in order. */
export function observationsOf<Seen extends { readonly kind: string }, Kind extends Seen['kind']>(
  run: Facts<Seen>,
  kind: Kind,
): ObservationFact<Seen & { readonly kind: Kind }>[] {
  const all: readonly ObservationFact<Seen>[] = factsOf(run, 'seen');
  return all.filter(
    (fact): fact is ObservationFact<Seen & { readonly kind: Kind }> => fact.seen.kind === kind,
  );
}

/** Returns the violation's lead if it's of this kind. */
export function leadOf<L extends Lead>(
  { violation }: Pick<FailedRun, 'violation'>,
  kind: L['kind'],
): L | undefined {
  return violation.lead?.kind === kind ? (violation.lead as L) : undefined;
}

/** Returns the message that reached a node at this instant. */
export function messageAt(run: Facts, node: NodeId, atMs: number): ReceivedFact | ReturnedFact | undefined {
  const isThen = (fact: Stamp): boolean => fact.atMs === atMs && fact.node === node;
  const request = factsOf(run, 'received').findLast(isThen);
  if (request !== undefined) return request;
  return factsOf(run, 'returned').findLast((reply) => reply.isInTime && isThen(reply));
}

/** Returns a node's last restart after `fromMs` and up to `toMs`. */
export function restartOf(run: Facts, node: NodeId, fromMs = 0, toMs = Infinity): Stamp | undefined {
  const boots = factsOf(run, 'boot').filter((boot) => boot.node === node);
  const restarts = boots.slice(1);
  return restarts.findLast(({ atMs }) => atMs > fromMs && atMs <= toMs);
}

/** Returns the first restart of a node after one of its facts. Later restarts find nothing left to lose. */
export function restartAfter(run: Facts, { node, event }: Stamp): Stamp | undefined {
  return factsOf(run, 'boot').find((boot) => boot.node === node && boot.event > event);
}

/** Returns a value of a violation's sentence, such as its `key` or `index`. */
export function namedIn(violation: Pick<Violation, 'phrase'> | undefined, name: string): unknown {
  return findPart(violation?.phrase?.values, (_, field) => field === name)?.value;
}

/** Returns each server's changes of term or role, from its `status` observations. A crash ends a leadership. */
export const rolesOf: (run: Facts) => ReadonlyMap<NodeId, readonly Role[]> = perRun(({ facts }) => {
  const rolesByNode = new Map<NodeId, Role[]>();
  for (const fact of facts) {
    if (fact.kind !== 'seen' && fact.kind !== 'crash') continue;
    const { node, atMs, event } = fact;
    const roles = rolesByNode.get(node) ?? [];
    const previous = roles.at(-1);
    const afterCrash = { term: previous?.term, isLeader: false };
    const { term, isLeader } = fact.kind === 'seen' ? (fact.seen as Partial<Role>) : afterCrash;
    // Other kinds of observations lack these fields.
    if (term === undefined || isLeader === undefined) continue;
    if (previous?.term === term && previous.isLeader === isLeader) continue;
    roles.push({ node, atMs, event, term, isLeader });
    rolesByNode.set(node, roles);
  }
  return rolesByNode;
});

/** Returns a server's role after its events at `atMs`. */
export function roleAt(run: Facts, node: NodeId, atMs = Infinity): Role | undefined {
  const roles = rolesOf(run).get(node) ?? [];
  return roles.findLast((role) => role.atMs <= atMs);
}

/** Returns the election of the server that leads the highest term at `atMs`. */
export function leaderAt(run: Facts, nodes: readonly NodeId[], atMs = Infinity): Role | undefined {
  const roles = nodes.flatMap((node) => roleAt(run, node, atMs) ?? []);
  const leaders = roles.filter(({ isLeader }) => isLeader);
  return leaders.sort((a, b) => b.term - a.term)[0];
}

/** Removes duplicates and sorts the nodes for a sentence, so that c2 comes before c10. */
export function listNodes(nodes: readonly NodeId[]): NodeId[] {
  const padded = (node: NodeId): string => node.replace(/\d+/g, (digits) => digits.padStart(6, '0'));
  return [...new Set(nodes)].sort((a, b) => (padded(a) < padded(b) ? -1 : 1));
}
