import type { NodeId } from '@lockstep/api';
import type { Judge, Occurrence } from '@lockstep/test-harness/suite';
import type { RaftSeen } from '../src/seen.ts';
import { broken } from '../src/words.ts';

/** The highest index that any server has applied. */
interface Latest extends Occurrence {
  readonly node: NodeId;
  readonly index: number;
}

/**
 * A read index must cover every command that any server had applied when the read started (Raft dissertation §6.4).
 * It must also be an index that exists, or the service would wait for it forever.
 */
export function linearizableReads(): Judge<RaftSeen> {
  let latest: Latest | undefined;
  let lastProposed = 0;
  const atStart = new Map<string, Latest | undefined>();

  return {
    property: 'linearizable reads',
    observe(seen, { node = '', boot, atMs }) {
      if (seen.kind === 'proposed') lastProposed = Math.max(lastProposed, seen.index);
      if (seen.kind === 'applied' && seen.index > (latest?.index ?? 0))
        latest = { node, atMs, index: seen.index };
      if (seen.kind === 'reading') atStart.set(`${node} ${boot} ${seen.round}`, latest);
      if (seen.kind !== 'read') return undefined;
      const { method, index } = seen;
      const last = Math.max(lastProposed, latest?.index ?? 0);
      if (index > last) return broken('linearizable reads/beyond', { node, method, index, last });
      const before = atStart.get(`${node} ${boot} ${seen.round}`);
      if (before === undefined || before.index <= index) return undefined;
      const values = { node, method, index, other: before.node, last: before.index };
      return broken('linearizable reads/stale', values, { events: [before] });
    },
  };
}
