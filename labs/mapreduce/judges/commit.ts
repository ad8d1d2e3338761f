import type { NodeId } from '@lockstep/api';
import type { Judge, Occurrence } from '@lockstep/test-harness/suite';
import type { MapReduceObservation } from '../src/seen.ts';
import { broken, type Property } from '../src/words.ts';

/**
 * Each output is committed once, by an atomic rename, and never changes afterwards (paper §3.3). A reader may use the
 * file as soon as it exists.
 */
export function commit(): Judge<MapReduceObservation> {
  const committed = new Map<string, Occurrence & { readonly by: NodeId }>();
  let folder = '';
  return {
    property: 'atomic commit' satisfies Property,
    observe(observation, { atMs }) {
      if (observation.kind === 'job-posted') {
        committed.clear();
        folder = `${observation.output}/`;
      }
      if (observation.kind !== 'file-changed') return undefined;
      const { path, how, by } = observation;
      const first = committed.get(path);
      if (first !== undefined) {
        const events = [{ atMs: first.atMs }];
        return broken(`atomic commit/${how}`, { path, first: first.by, node: by }, { events });
      }
      if (how === 'remove' && !path.startsWith(folder))
        return broken('atomic commit/foreign', { node: by, path });
      if (how === 'append') return broken('atomic commit/half', { node: by, path });
      if (how === 'rename') committed.set(path, { by, atMs });
      return undefined;
    },
  };
}
