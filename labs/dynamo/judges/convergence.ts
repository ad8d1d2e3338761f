import type { Judge } from '@lockstep/test-harness/suite';
import { showData } from '../src/seen.ts';
import type { DynamoSeen } from '../src/seen.ts';
import { broken } from '../src/words.ts';
import { leadOf } from './history.ts';

/** A test that compares reads this soon after a write relies on overlapping quorums, not on convergence. */
const RECENT_MS = 1_000;

/** Some time after the last fault and the last write, all replicas must have converged (Dynamo §4.7). */
export function convergence(): Judge<DynamoSeen> {
  const first = new Map<
    string,
    {
      readonly node: string;
      readonly atMs: number;
      readonly values: string;
      readonly versions: readonly string[];
    }
  >();
  const keys = new Map<string, string>();
  const confirmedMs = new Map<string | undefined, number>();
  return {
    property: 'convergence',
    observe(seen, { node = '', atMs }) {
      if (seen.kind === 'writing') keys.set(seen.id, seen.key);
      if (seen.kind === 'written') confirmedMs.set(keys.get(seen.id), atMs);
      if (!('settled' in seen) || seen.settled === undefined) return undefined;
      const values = seen.kind === 'read' ? show(seen.values) : showData(seen.data);
      const versions = seen.kind === 'read' ? seen.values : [];
      const look = `${seen.settled} ${seen.key}`;
      const other = first.get(look) ?? { node, atMs, values, versions };
      first.set(look, other);
      if (other.values === values) return undefined;
      const differing = { given: values, key: seen.key, other: other.node, before: other.values };
      const missing = [...versions, ...other.versions].find(
        (one) => versions.includes(one) !== other.versions.includes(one),
      );
      const lead = missing === undefined ? {} : { lead: leadOf('lost', missing, seen.key) };
      const facts = { kind: 'liveness', events: [other], ...lead } as const;
      const writtenMs = confirmedMs.get(seen.key) ?? -Infinity;
      if (atMs - writtenMs < RECENT_MS)
        return broken('convergence/no overlap', { node, ...differing, at: writtenMs.toFixed(1) }, facts);
      return broken('convergence/differs', { node, ...differing }, facts);
    },
  };
}

function show(values: readonly string[]): string {
  return values.toSorted().join(' | ') || 'nothing';
}
