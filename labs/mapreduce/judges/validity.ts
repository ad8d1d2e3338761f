import type { Judge } from '@lockstep/test-harness/suite';
import type { MapReduceObservation } from '../src/seen.ts';
import { quoted } from '../src/text.ts';
import { broken, type Property } from '../src/words.ts';

/** Map must get whole records, not ones that were cut at the end of a split or a block. */
export function validity(): Judge<MapReduceObservation> {
  let records = new Map<string, ReadonlySet<string>>();
  return {
    property: 'whole records' satisfies Property,
    observe(observation, { node = '' }) {
      if (observation.kind === 'job-posted')
        records = new Map(Object.entries(observation.records).map(([path, lines]) => [path, new Set(lines)]));
      if (observation.kind !== 'mapping') return undefined;
      const lines = records.get(observation.path);
      if (lines === undefined) return broken('whole records/foreign', { path: observation.path }, { node });
      if (lines.has(observation.line)) return undefined;
      return broken('whole records/no line', {
        node,
        line: quoted(observation.line),
        path: observation.path,
      });
    },
  };
}
