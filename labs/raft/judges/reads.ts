import type { NodeId } from '@lockstep/api';
import type { Judge, Occurrence } from '@lockstep/test-harness/suite';
import type { StaleRead } from '../src/leads.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';

/** The highest index that any server has applied. */
interface Latest extends Occurrence {
  readonly node: NodeId;
  readonly index: number;
  readonly term: number;
}

/**
 * A read index must cover every command that any server had applied when the read started (Raft dissertation §6.4).
 * It must also be an index that exists, or the service would wait for it forever.
 */
export function linearizableReads(): Judge<RaftObservation> {
  let latest: Latest | undefined;
  let lastProposed = 0;
  const atStart = new Map<string, { readonly before: Latest | undefined; readonly sinceMs: number }>();
  /** The term of the latest entry that each server has applied, and the term that it last reported. */
  const appliedTerms = new Map<NodeId, number>();
  const terms = new Map<NodeId, number>();

  return {
    property: 'linearizable reads' satisfies Property,
    observe(seen, { node = '', boot, atMs }) {
      if (seen.kind === 'proposed') lastProposed = Math.max(lastProposed, seen.index);
      if (seen.kind === 'applied' && seen.index > (latest?.index ?? 0))
        latest = { node, atMs, index: seen.index, term: seen.term };
      if (seen.kind === 'reading')
        atStart.set(`${node} ${boot} ${seen.round}`, { before: latest, sinceMs: atMs });
      if (seen.kind === 'applied') appliedTerms.set(node, seen.term);
      if (seen.kind === 'status') terms.set(node, seen.term);
      if (seen.kind !== 'read') return undefined;
      const { method, index } = seen;
      const last = Math.max(lastProposed, latest?.index ?? 0);
      if (index > last) return broken('linearizable reads/beyond', { node, method, index, last });
      const { before, sinceMs = atMs } = atStart.get(`${node} ${boot} ${seen.round}`) ?? {};
      if (before === undefined || before.index <= index) return undefined;
      const values = { node, method, index, other: before.node, last: before.index };
      const term = terms.get(node) ?? 0;
      const isDeposed = before.term > term;
      const rule = ruleOf(method, isDeposed, appliedTerms.get(node) === term);
      const lead: StaleRead = { kind: 'stale read', node, sinceMs, rule: rule && say(rule, { node }) };
      return broken('linearizable reads/stale', values, { events: [before], lead });
    },
  };
}

/** Picks the rule that explains a stale read. A leader counts as deposed if the missed entry has a later term. */
function ruleOf(
  method: string,
  isDeposed: boolean,
  hasOwnEntry: boolean,
): 'rule of leases' | 'rule of reads' | 'rule of first reads' | undefined {
  if (isDeposed) return method === 'leaseReadIndex' ? 'rule of leases' : 'rule of reads';
  return hasOwnEntry ? undefined : 'rule of first reads';
}
