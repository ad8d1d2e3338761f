import type { NodeId } from '@lockstep/api';

/** Removes duplicates and sorts the nodes for a sentence, so that c2 comes before c10. */
export function listNodes(nodes: readonly NodeId[]): NodeId[] {
  const padded = (node: NodeId): string => node.replace(/\d+/g, (digits) => digits.padStart(6, '0'));
  return [...new Set(nodes)].sort((a, b) => (padded(a) < padded(b) ? -1 : 1));
}
