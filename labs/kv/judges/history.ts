import type { NodeId } from '@lockstep/api';
import type { StoreInput } from '@lockstep/linearizability';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import { describe } from '../src/client.ts';
import type { KvSeen } from '../src/seen.ts';
import { say } from '../src/words.ts';

/** An observation, and where and when it was made. */
export interface Entry {
  readonly seen: KvSeen;
  readonly node: NodeId | undefined;
  readonly atMs: number;
}

/** A write that a clerk has called. */
export interface Write {
  readonly node: NodeId | undefined;
  readonly clerk: string;
  readonly input: StoreInput;
  readonly callMs: number;
  /** When the write returned or threw. */
  endMs?: number;
  /** The new version, `rejected` if the condition failed, or `unknown` if the write threw `OutcomeUnknown`. */
  outcome?: number | 'rejected' | 'unknown';
}

/** Wraps a judge, so that `explain` can add facts from the run's history to a violation. */
export function explained(
  judge: Judge<KvSeen>,
  explain: (violation: Violation, history: readonly Entry[]) => Violation,
): Judge<KvSeen> {
  const history: Entry[] = [];
  return {
    property: judge.property,
    observe(seen, moment) {
      history.push({ seen, node: moment.node, atMs: moment.atMs });
      const violation = judge.observe(seen, moment);
      return violation && explain(violation, history);
    },
  };
}

/** Returns the writes of a history, in call order. */
export function writesOf(history: readonly Entry[]): Write[] {
  const writes = new Map<string, Write>();
  const pending = new Set<Write>();
  const end = (write: Write | undefined, endMs: number, outcome: Write['outcome']): void => {
    if (write !== undefined) pending.delete(Object.assign(write, { endMs, outcome }));
  };
  for (const { seen, node, atMs } of history) {
    if (seen.kind === 'called' && seen.input.op !== 'get') {
      const write = { node, clerk: seen.client, input: seen.input, callMs: atMs };
      writes.set(seen.id, write);
      pending.add(write);
    } else if (seen.kind === 'returned') {
      end(writes.get(seen.id), atMs, typeof seen.output === 'number' ? seen.output : 'rejected');
    } else if (seen.kind === 'unknown') {
      // This observation has no id, and adding one would change the trace hashes.
      const isMeant = (write: Write): boolean =>
        write.node === node &&
        String(say('its outcome', { operation: describe(write.input) })) === String(seen.text);
      end([...pending].find(isMeant), atMs, 'unknown');
    }
  }
  return [...writes.values()];
}
