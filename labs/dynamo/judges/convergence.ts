import type { Judge } from '@lockstep/test-harness/suite';
import { showData } from '../src/seen.ts';
import type { DynamoSeen } from '../src/seen.ts';
import { broken } from '../src/words.ts';
import { leadOf } from './history.ts';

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
  return {
    property: 'convergence',
    observe(seen, { node = '', atMs }) {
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
      return broken('convergence/differs', { node, ...differing }, facts);
    },
  };
}

function show(values: readonly string[]): string {
  return values.toSorted().join(' | ') || 'nothing';
}
