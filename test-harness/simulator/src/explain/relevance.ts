/* Decides whether a mistake on some node can have caused a failure. An exception on n3 doesn't explain n1's vote. */
import type { NodeId } from '@lockstep/api';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Occurrence, Stall } from '../suite/verdict.ts';
import type { SentFact } from '../trace/record.ts';
import { leadOf } from './facts.ts';

/**
 * Reports whether a node is on the failure's chain of causes. In a cluster, some messages lead from any step to any
 * later one. So the chain is only what the violation names, and what the explainers reached by going back from it.
 * If they reached nothing, we can't rule out any node.
 */
export function isOnChain(run: FailedRun, findings: readonly Finding[], node: NodeId | undefined): boolean {
  const reached = findings.flatMap(nodesReachedBy);
  if (node === undefined || reached.length === 0) return true;
  return reached.includes(node) || nodesNamedBy(run).includes(node);
}

/**
 * Reports whether an exception on a node can have caused a safety violation. A client that throws has no result, and
 * only its results can be wrong. Its machine also runs other clients, so being on the chain says nothing about it.
 */
export function canBreakSafety(run: FailedRun, findings: readonly Finding[], node: NodeId): boolean {
  const isServing =
    run.servers.includes(node) || run.facts.some((fact) => fact.kind === 'received' && fact.node === node);
  return isServing && isOnChain(run, findings, node);
}

function nodesReachedBy({ wrong, evidence = [], events = [] }: Finding): NodeId[] {
  const stepsOfRows = evidence.map((row) => (row && 'at' in row ? row.at : undefined));
  return [wrong?.at, ...events, ...stepsOfRows].flatMap(nodesOf);
}

function nodesNamedBy(run: FailedRun): (NodeId | undefined)[] {
  const { node, events = [] } = run.violation;
  const waiting = leadOf<Stall>(run, 'stall')?.waiting ?? [];
  return [node, ...waiting, ...events.flatMap(nodesOf)];
}

/** A message involves both of its ends. */
function nodesOf(
  step: (Occurrence & { readonly to?: NodeId; readonly call?: SentFact }) | undefined,
): NodeId[] {
  if (step === undefined) return [];
  const { node, to, call } = step;
  return [node, to, call?.node, call?.to].filter((end): end is NodeId => Boolean(end));
}
