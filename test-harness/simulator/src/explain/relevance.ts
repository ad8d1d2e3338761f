import type { NodeId } from '@lockstep/api';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Occurrence, Stall } from '../suite/verdict.ts';
import type { Sent } from '../trace/record.ts';
import { leadOf } from './facts.ts';

/**
 * Reports whether a node is on the failure's chain of causes. In a cluster, some messages lead from any step to any
 * later one. So the chain is only what the violation names, and what the explainers reached by going back from it.
 * If they reached nothing, we can't rule out any node.
 */
export function isOnChain(run: FailedRun, findings: readonly Finding[], node: NodeId | undefined): boolean {
  const reached = findings.flatMap(({ wrong, evidence = [], events = [] }) =>
    [wrong?.at, ...events, ...evidence.map((one) => (one && 'at' in one ? one.at : undefined))].flatMap(
      nodesOf,
    ),
  );
  const { violation } = run;
  const { waiting = [] } = leadOf<Stall>(run, 'stall') ?? {};
  const named = [violation.node, ...waiting, ...(violation.events ?? []).flatMap(nodesOf)];
  return node === undefined || reached.length === 0 || [...named, ...reached].includes(node);
}

/** A message involves both of its ends. */
function nodesOf(at: (Occurrence & { readonly to?: NodeId; readonly call?: Sent }) | undefined): NodeId[] {
  return [at?.node, at?.to, at?.call?.node, at?.call?.to].flatMap((node) => (node ? [node] : []));
}
