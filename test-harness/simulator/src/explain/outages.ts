/* Works out when nodes were down, paused or cut off. A stall may be the test's doing: `n1, n2 down for 3 s`. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import { formatMs } from '../text/index.ts';
import { nonEmptyGroups } from '../trace/groups.ts';
import type { LifecycleFact, Cut } from '../trace/record.ts';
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
  const outages: Outage[] = [];
  // A node's links and its process fail independently: a restart heals no link.
  const openCuts = new Map<NodeId, Outage[]>();
  const openStops = new Map<NodeId, Outage[]>();
  for (const fact of facts) {
    if (!isFaultOrRecovery(fact)) continue;
    const open = fact.kind === 'cut' ? openCuts : openStops;
    const before = open.get(fact.node) ?? [];
    // Pausing or resuming a node that is down has no effect.
    if (before[0]?.kind === 'down' && fact.kind !== 'boot') continue;

    // An outage that goes on keeps its start.
    const after = outagesAfter(fact).map(
      (outage) => before.find((old) => isSameFault(old, outage)) ?? outage,
    );
    for (const outage of before) if (!after.includes(outage)) outage.toMs = fact.atMs;
    for (const outage of after) if (!before.includes(outage)) outages.push(outage);
    open.set(fact.node, after);
  }
  return outages;
});

function isFaultOrRecovery(fact: Facts['facts'][number]): fact is LifecycleFact | Cut {
  return ['cut', 'crash', 'pause', 'boot', 'resume'].includes(fact.kind);
}

/** Returns the outages of a node's links, or of its process, that hold after a fact. */
function outagesAfter(fact: LifecycleFact | Cut): Outage[] {
  const { node, atMs } = fact;
  const fromNowOn = { node, fromMs: atMs, toMs: Infinity };
  if (fact.kind === 'cut') {
    const peers = fact.unreachable.filter((peer) => peer !== node);
    return peers.map((peer) => ({ kind: 'cut', ...fromNowOn, peer }));
  }
  if (fact.kind === 'crash') return [{ kind: 'down', ...fromNowOn, peer: undefined }];
  if (fact.kind === 'pause') return [{ kind: 'paused', ...fromNowOn, peer: undefined }];
  return [];
}

function isSameFault(a: Outage, b: Outage): boolean {
  return a.kind === b.kind && a.peer === b.peer;
}

/** Returns the members of a group that can exchange messages with a majority of it at the end. */
export function withMajority(run: Facts, group: readonly NodeId[]): NodeId[] {
  const open = outagesOf(run).filter(({ toMs }) => toMs === Infinity);
  // An outage without a peer stops the node itself, and so all of its links.
  const isLinked = (pair: readonly NodeId[]): boolean =>
    !open.some(({ node, peer = node }) => pair.includes(node) && pair.includes(peer));
  return group.filter((node) => {
    const reachable = group.filter((peer) => isLinked([node, peer]));
    return reachable.length > group.length / 2;
  });
}

/** After a timeout, says which nodes are down, paused or cut off, and for how long. */
export function stateOfTheWorld(run: FailedRun<unknown>): Finding[] {
  const { violation, endMs } = run;
  if (violation.kind !== 'liveness') return [];
  // A fault that has only just begun can't have held anything up.
  const open = outagesOf(run).filter(({ fromMs, toMs }) => toMs === Infinity && endMs - fromMs >= 1);
  const stops = open.filter(({ kind }) => kind !== 'cut');

  // The links of a node that has stopped don't matter.
  const nodes = listNodes(factsOf(run, 'boot').map(({ node }) => node));
  const running = nodes.filter((node) => !stops.some((stop) => stop.node === node));
  const cuts = open.filter(({ node, peer = '' }) => running.includes(node) && running.includes(peer));

  const parts = [...describeStops(stops, endMs), ...describeCuts(cuts, running, endMs).slice(0, MAX_CUTS)];
  if (parts.length === 0) return [];
  return [{ evidence: [say('at the end', { parts })] }];
}

/** Nodes that stopped together share a clause. */
function describeStops(stops: readonly Outage[], endMs: number): Sentence[] {
  const groups = nonEmptyGroups(stops, ({ kind, fromMs }) => `${kind} ${fromMs}`);
  return groups.map((group) => say(group[0].kind === 'down' ? 'down' : 'paused', valuesOf(group, endMs)));
}

/** Nodes that can't send to the same peers are one side of a partition. The smaller side stands for both. */
function describeCuts(cuts: readonly Outage[], running: readonly NodeId[], endMs: number): Sentence[] {
  // The nodes on the smaller side have lost more links.
  const cutsBySender = nonEmptyGroups(cuts, ({ node }) => node).sort((a, b) => b.length - a.length);
  const sides = nonEmptyGroups(cutsBySender, (links) => peersOf(links).join());

  const described = new Set<string>();
  const clauses: Sentence[] = [];
  for (const side of sides) {
    const links = side.flat().filter(({ node, peer }) => !described.has(`${peer} ${node}`));
    if (links.length === 0) continue;
    for (const { node, peer } of links) described.add(`${node} ${peer}`);

    const values = { ...valuesOf(links, endMs), peers: peersOf(links) };
    const isMutual = links.every((link) => isCutBothWays(link, cuts));
    // With a single peer, it's clearer to name that peer.
    const isCutFromAll = side[0].length === Math.max(2, running.length - 1);
    if (!isMutual) clauses.push(say('one way', values));
    else clauses.push(say(isCutFromAll ? 'isolated' : 'partitioned', values));
  }
  return clauses;
}

function isCutBothWays(link: Outage, cuts: readonly Outage[]): boolean {
  return cuts.some(({ node, peer }) => node === link.peer && peer === link.node);
}

function peersOf(links: readonly Outage[]): NodeId[] {
  return listNodes(links.map(({ peer = '' }) => peer));
}

/** Returns the nodes of some outages, and for how long all of them have held. */
function valuesOf(outages: readonly Outage[], endMs: number): { nodes: NodeId[]; time: string } {
  const sinceMs = Math.max(...outages.map(({ fromMs }) => fromMs));
  return { nodes: listNodes(outages.map(({ node }) => node)), time: formatMs(endMs - sinceMs) };
}
