import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import { formatMs } from '../text/index.ts';
import { groupBy } from '../trace/group-by.ts';
import { factsOf, groupsOf, listNodes, perRun, type Facts } from './facts.ts';
import { say } from './words.ts';

/** A period in which a node was down or paused, or couldn't send to `peer`. */
export interface Outage {
  readonly kind: 'down' | 'paused' | 'cut';
  readonly node: NodeId;
  readonly peer: NodeId | undefined;
  readonly fromMs: number;
  /** Infinity if it lasted to the end. */
  toMs: number;
}

/** How many sentences may describe broken links. */
const MAX_CUTS = 4;

/** Returns the outages of a run, in the order in which they began. */
export const outagesOf: (run: Facts) => readonly Outage[] = perRun(({ facts }) => {
  const all: Outage[] = [];
  const open = new Map<string, Outage[]>();
  for (const fact of facts) {
    const { node, atMs } = fact;
    const kind = fact.kind === 'cut' ? 'cut' : fact.kind === 'crash' ? 'down' : 'paused';
    if (!['cut', 'crash', 'pause', 'boot', 'resume'].includes(fact.kind)) continue;
    const key = `${node} ${kind === 'cut'}`;
    const before = open.get(key) ?? [];
    // Pausing or resuming a node that is down has no effect.
    if (before[0]?.kind === 'down' && fact.kind !== 'boot') continue;
    const isBack = fact.kind === 'boot' || fact.kind === 'resume';
    const peers =
      fact.kind === 'cut' ? fact.unreachable.filter((peer) => peer !== node) : isBack ? [] : [undefined];
    const now = peers.map(
      (peer): Outage =>
        before.find((one) => one.kind === kind && one.peer === peer) ?? {
          kind,
          node,
          peer,
          fromMs: atMs,
          toMs: Infinity,
        },
    );
    for (const outage of before) if (!now.includes(outage)) outage.toMs = atMs;
    all.push(...now.filter((outage) => !before.includes(outage)));
    open.set(key, now);
  }
  return all;
});

/**
 * Returns the time since which these nodes have all been running, with working links between them. It's Infinity if
 * that isn't so at the end.
 */
function connectedSince(run: Facts, nodes: readonly NodeId[]): number {
  return outagesOf(run)
    .filter(({ node, peer = node }) => nodes.includes(node) && nodes.includes(peer))
    .reduce((since, { toMs }) => Math.max(since, toMs), 0);
}

/** Returns the members of a group that can exchange messages with a majority of it at the end. */
export function withMajority(run: Facts, group: readonly NodeId[]): NodeId[] {
  return group.filter(
    (node) => 2 * group.filter((peer) => connectedSince(run, [node, peer]) < Infinity).length > group.length,
  );
}

/** After a timeout, says which nodes and groups are down, paused or cut off, and for how long. */
export function stateOfTheWorld(run: FailedRun<unknown>): Finding[] {
  if (run.violation.kind !== 'liveness') return [];
  const nodes = listNodes(factsOf(run, 'boot').map(({ node }) => node));
  const open = outagesOf(run).filter(({ toMs }) => toMs === Infinity);
  if (open.length === 0) return [];
  const stopped = open.filter(({ kind }) => kind !== 'cut');
  const running = nodes.filter((node) => !stopped.some((outage) => outage.node === node));
  const groups = groupsOf(run, run.replicationScopes ?? []);
  const parts = [
    ...groupBy(stopped, ({ kind, fromMs }) => `${kind} ${fromMs}`).map((same) =>
      say(same[0].kind === 'down' ? 'down' : 'paused', valuesOf(same, run.endMs)),
    ),
    ...describeCuts(open, running, run.endMs),
  ];
  const lost = groups.filter((group) => groups.length > 1 && withMajority(run, group).length === 0);
  const faults = parts.length > 0 && say('at the end', { parts });
  return [{ evidence: [faults, ...lost.map((group) => say('no majority', { group }))] }];
}

function describeCuts(open: readonly Outage[], running: readonly NodeId[], endMs: number): Sentence[] {
  const cuts = open.filter(({ node, peer = '' }) => running.includes(node) && running.includes(peer));
  const linksOf = (one: NodeId): Outage[] => cuts.filter(({ node, peer }) => node === one || peer === one);
  const alone = running.filter(
    (node) => running.length > 2 && linksOf(node).length === 2 * (running.length - 1),
  );
  const isolations = alone.flatMap((node) =>
    linksOf(node)
      .slice(-1)
      .map((last) => ({ ...last, node })),
  );
  const rest = cuts.filter(({ node, peer = '' }) => !alone.includes(node) && !alone.includes(peer));
  const isMutual = ({ node, peer }: Outage): boolean =>
    rest.some((one) => one.node === peer && one.peer === node);
  const peersOf = (own: readonly Outage[]): NodeId[] => listNodes(own.map(({ peer = '' }) => peer));
  const senders = groupBy(rest, (cut) => `${cut.node} ${isMutual(cut)}`);
  const parts = groupBy(isolations, ({ fromMs }) => fromMs).map((same) =>
    say('isolated', valuesOf(same, endMs)),
  );
  const told = new Set<string>();
  for (const side of groupBy(senders, (own) => `${peersOf(own).join()} ${isMutual(own[0])}`)) {
    const links = side.flat();
    if (links.every(({ node, peer }) => told.has(`${peer} ${node}`))) continue;
    for (const { node, peer } of links) told.add(`${node} ${peer}`);
    parts.push(
      say(isMutual(side[0][0]) ? 'partitioned' : 'one way', {
        ...valuesOf(links, endMs),
        peers: peersOf(links),
      }),
    );
  }
  return parts.length > MAX_CUTS ? [...parts.slice(0, MAX_CUTS), say('more cuts', {})] : parts;
}

function valuesOf(outages: readonly Outage[], endMs: number): { nodes: NodeId[]; time: string } {
  const sinceMs = Math.max(...outages.map(({ fromMs }) => fromMs));
  return { nodes: listNodes(outages.map(({ node }) => node)), time: formatMs(endMs - sinceMs) };
}
