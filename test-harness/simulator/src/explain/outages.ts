import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import { formatMs } from '../text/index.ts';
import { groupBy } from '../trace/group-by.ts';
import { factsOf, listNodes, perRun, type Facts } from './facts.ts';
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
    const begun = { kind, node, fromMs: atMs, toMs: Infinity } as const;
    const now = peers.map(
      (peer): Outage => before.find((one) => one.kind === kind && one.peer === peer) ?? { ...begun, peer },
    );
    for (const outage of before) if (!now.includes(outage)) outage.toMs = atMs;
    all.push(...now.filter((outage) => !before.includes(outage)));
    open.set(key, now);
  }
  return all;
});

/** Returns the members of a group that can exchange messages with a majority of it at the end. */
export function withMajority(run: Facts, group: readonly NodeId[]): NodeId[] {
  const open = outagesOf(run).filter(({ toMs }) => toMs === Infinity);
  const isLinked = (pair: readonly NodeId[]): boolean =>
    !open.some(({ node, peer = node }) => pair.includes(node) && pair.includes(peer));
  return group.filter((node) => 2 * group.filter((peer) => isLinked([node, peer])).length > group.length);
}

/** After a timeout, says which nodes are down, paused or cut off, and for how long. */
export function stateOfTheWorld(run: FailedRun<unknown>): Finding[] {
  if (run.violation.kind !== 'liveness') return [];
  const nodes = listNodes(factsOf(run, 'boot').map(({ node }) => node));
  // A fault that has only just begun can't have held anything up.
  const open = outagesOf(run).filter(({ fromMs, toMs }) => toMs === Infinity && run.endMs - fromMs >= 1);
  const stopped = open.filter(({ kind }) => kind !== 'cut');
  const running = nodes.filter((node) => !stopped.some((outage) => outage.node === node));
  const parts = [
    ...groupBy(stopped, ({ kind, fromMs }) => `${kind} ${fromMs}`).map((same) =>
      say(same[0].kind === 'down' ? 'down' : 'paused', valuesOf(same, run.endMs)),
    ),
    ...describeCuts(open, running, run.endMs).slice(0, MAX_CUTS),
  ];
  return parts.length === 0 ? [] : [{ evidence: [say('at the end', { parts })] }];
}

/** Nodes that can't send to the same peers are one side of a partition. The smaller side stands for both. */
function describeCuts(open: readonly Outage[], running: readonly NodeId[], endMs: number): Sentence[] {
  const cuts = open.filter(({ node, peer = '' }) => running.includes(node) && running.includes(peer));
  const peersOf = (own: readonly Outage[]): NodeId[] => listNodes(own.map(({ peer = '' }) => peer));
  const senders = groupBy(cuts, ({ node }) => node).sort((a, b) => b.length - a.length);
  const told = new Set<string>();
  return groupBy(senders, (own) => peersOf(own).join()).flatMap((side) => {
    const links = side.flat().filter(({ node, peer }) => !told.has(`${peer} ${node}`));
    if (links.length === 0) return [];
    for (const { node, peer } of links) told.add(`${node} ${peer}`);
    const isMutual = links.every((link) =>
      cuts.some(({ node, peer }) => node === link.peer && peer === link.node),
    );
    const id = side[0].length === Math.max(2, running.length - 1) ? 'isolated' : 'partitioned';
    return say(isMutual ? id : 'one way', { ...valuesOf(links, endMs), peers: peersOf(links) });
  });
}

function valuesOf(outages: readonly Outage[], endMs: number): { nodes: NodeId[]; time: string } {
  const sinceMs = Math.max(...outages.map(({ fromMs }) => fromMs));
  return { nodes: listNodes(outages.map(({ node }) => node)), time: formatMs(endMs - sinceMs) };
}
