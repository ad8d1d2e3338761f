import type { Sentence } from '@lockstep/sentences';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import { showData } from '../src/seen.ts';
import type { DynamoObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';
import type { History } from './history.ts';

/** A test that compares reads this soon after a write relies on overlapping quorums, not on convergence. */
export const RECENT_MS = 1_000;

/** Some time after the last fault and the last write, all replicas must have converged (Dynamo §4.7). */
export function convergence(history: History): Judge<DynamoObservation> {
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
    property: 'convergence' satisfies Property,
    observe(seen, { node = '', atMs }) {
      if (seen.kind === 'writing') keys.set(seen.id, seen.key);
      if (seen.kind === 'written') confirmedMs.set(keys.get(seen.id), atMs);
      if (!('settled' in seen) || seen.settled === undefined) return undefined;
      const values = seen.kind === 'read' ? show(seen.values) : showData(seen.data);
      const versions = seen.kind === 'read' ? seen.values : [];
      const readId = `${seen.settled} ${seen.key}`;
      const other = first.getOrInsertComputed(readId, () => ({ node, atMs, values, versions }));
      if (other.values === values) return undefined;
      const differing = {
        given: describe(values),
        key: seen.key,
        other: other.node,
        before: describe(other.values),
      };
      const facts = { kind: 'liveness', events: [other] } as const;
      const writtenMs = confirmedMs.get(seen.key) ?? -Infinity;
      const reads = [{ node, versions }, other];
      if (atMs - writtenMs >= RECENT_MS) {
        const violation = broken('convergence/differs', { node, ...differing }, facts);
        return history.withDifference(violation, seen.key, reads);
      }
      const violation = broken(
        'convergence/no overlap',
        { node, ...differing, at: writtenMs.toFixed(1) },
        facts,
      );
      return withoutWait(history.withDifference(violation, seen.key, reads), atMs);
    },
  };
}

/** Tells the explainers that the test waited for nothing, so that they list no timers and pending calls. */
function withoutWait(violation: Violation, atMs: number): Violation {
  return { ...violation, lead: { kind: 'no overlap', ...violation.lead, sinceMs: atMs } };
}

function show(values: readonly string[]): string {
  return values.toSorted().join(' | ') || 'nothing';
}

/** Values look the same in every language, but the word for none of them needs translating. */
function describe(shown: string): string | Sentence {
  return shown === 'nothing' ? say('nothing', {}) : shown;
}
