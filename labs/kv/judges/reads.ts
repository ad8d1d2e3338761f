import type { Mark, Judge, WorldView } from '@lockstep/test-harness/suite';
import type { KvObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/**
 * A server may answer a read only after it has contacted a majority since the read began. Servers that it contacted
 * earlier may have elected a new leader in the meantime (Raft dissertation §6.4). This doesn't apply to leases, where
 * the leader answers on its own.
 */
export function reads(world: Pick<WorldView, 'servers' | 'causality'>): Judge<KvObservation> {
  const causality = world.causality();
  const begun = new Map<string, Mark>();
  return {
    property: 'answers need a majority' satisfies Property,
    observe(seen, { node }) {
      if (node === undefined) return undefined;
      if (seen.kind === 'called' && seen.input.op === 'get') begun.set(seen.id, causality.mark(node));
      if (seen.kind !== 'returned') return undefined;
      const since = begun.get(seen.id);
      if (since === undefined) return undefined;
      begun.delete(seen.id);
      const asked = world.servers.filter((server) => causality.hasHeard(node, server, since));
      if (2 * asked.length > world.servers.length) return undefined;
      return broken('answers need a majority/not asked', {
        client: node,
        count: world.servers.length,
        asked: asked.length,
      });
    },
  };
}
