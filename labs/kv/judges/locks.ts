import type { StoreInput } from '@lockstep/linearizability';
import { mutualExclusion } from '@lockstep/test-harness/judges';
import type { LockEvent } from '@lockstep/test-harness/judges';
import type { Judge, Violation } from '@lockstep/test-harness/suite';
import { describe } from '../src/client.ts';
import type { KvSeen } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';

/** A write that hasn't been rejected. It has a version and a return time once it has returned. */
interface Write {
  readonly node: string | undefined;
  readonly input: StoreInput;
  readonly callMs: number;
  returnMs?: number;
  version?: number;
}

/** How many writes a violation lists. Three are enough for an acquire, a wrong release and another acquire. */
const LISTED = 3;

/** Checks mutual exclusion. A violation lists the last writes to the lock's keys, because one of them is at fault. */
export function locks(): Judge<KvSeen> {
  const judge = mutualExclusion(lockEventOf);
  const writes = new Map<string, Write>();
  return {
    property: judge.property,
    observe(seen, moment) {
      const { node, atMs } = moment;
      if (seen.kind === 'called' && seen.input.op !== 'get')
        writes.set(seen.id, { node, input: seen.input, callMs: atMs });
      if (seen.kind === 'returned') {
        const write = writes.get(seen.id);
        if (write !== undefined && typeof seen.output === 'number')
          Object.assign(write, { returnMs: atMs, version: seen.output });
        else writes.delete(seen.id);
      }
      const violation = judge.observe(seen, moment);
      if (violation === undefined || seen.kind !== 'acquired') return violation;
      return withWrites(violation, lastWrites([...writes.values()], seen.lock));
    },
  };
}

function lockEventOf(seen: KvSeen): LockEvent | undefined {
  return seen.kind === 'acquired' || seen.kind === 'releasing'
    ? { kind: seen.kind, lock: seen.lock, holder: seen.holder }
    : undefined;
}

/** Returns the last writes to a lock's keys. An unanswered write counts only if it could explain a missing version. */
function lastWrites(all: readonly Write[], lock: string): Write[] {
  const own = all.filter(({ input: { key } }) => key === lock || key.startsWith(`${lock}/`));
  const made = new Set(own.map(({ input, version }) => `${version} ${input.key}`));
  const versionOf = ({ input, version }: Write): number =>
    version ?? (input.op === 'put-if' ? input.version + 1 : Infinity);
  const listed = own.filter(
    (one) => one.version !== undefined || !made.has(`${versionOf(one)} ${one.input.key}`),
  );
  // Versions give the exact order, but only within one key.
  const isOneKey = listed.every(({ input }) => input.key === lock);
  const latest = listed.reduce((most, { version = 0 }) => Math.max(most, version), 0);
  const ordered = isOneKey && listed.every((one) => versionOf(one) < Infinity);
  return (
    ordered
      ? listed.filter((one) => versionOf(one) <= latest).sort((a, b) => versionOf(a) - versionOf(b))
      : listed
  ).slice(-LISTED);
}

function withWrites(violation: Violation, writes: readonly Write[]): Violation {
  if (writes.length === 0) return violation;
  const parts = writes.map(({ node: client = '', input, callMs, version }) => {
    const values = { client, operation: describe(input), at: callMs.toFixed(1) };
    return version === undefined ? say('unanswered write', values) : say('write', { ...values, version });
  });
  const what = violation.phrase ?? violation.message;
  const events = writes.map(({ node, callMs, returnMs = callMs }) => ({ node, atMs: returnMs }));
  const facts = { property: violation.property, events: [...(violation.events ?? []), ...events] };
  return { ...violation, ...broken('mutual exclusion/last writes', { what, parts }, facts) };
}
