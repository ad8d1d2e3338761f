import type { Sentence } from '@lockstep/sentences';
import { mutualExclusion } from '@lockstep/test-harness/judges';
import type { LockEvent } from '@lockstep/test-harness/judges';
import type { Judge, Occurrence, Violation } from '@lockstep/test-harness/suite';
import { describe } from '../src/client.ts';
import type { KvSeen } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';
import { explained, writesOf, type Entry, type Write } from './history.ts';

/** How many writes a violation lists. Three are enough for an acquire, a wrong release and another acquire. */
const LISTED = 3;

/** Longer keys are abbreviated in the list. */
const KEY_CHARACTERS = 24;

/** Checks mutual exclusion. A violation lists the last writes to the lock's keys, because one of them is at fault. */
export function locks(): Judge<KvSeen> {
  return explained(mutualExclusion(lockEventOf), withWrites);
}

function lockEventOf(seen: KvSeen): LockEvent | undefined {
  return seen.kind === 'acquired' || seen.kind === 'releasing'
    ? { kind: seen.kind, lock: seen.lock, holder: seen.holder }
    : undefined;
}

function withWrites(violation: Violation, history: readonly Entry[]): Violation {
  const last = history.at(-1);
  if (last?.seen.kind !== 'acquired') return violation;
  const { lock } = last.seen;
  const all = writesOf(history).filter(
    ({ input: { key }, outcome }) => outcome !== 'rejected' && (key === lock || key.startsWith(`${lock}/`)),
  );
  const writes = lastWrites(all, lock);
  if (writes.length === 0) return violation;
  const holders = [...(violation.events ?? []), last];
  const what = violation.phrase ?? violation.message;
  const values = {
    what,
    parts: writes.map(describeWrite),
    unearned: all.every(({ input }) => input.key === lock)
      ? holders.flatMap((holder) => describeUnearned(all, holder))
      : [],
  };
  const events = writes.map(({ node, callMs, endMs = callMs }) => ({ node, atMs: endMs }));
  const facts = { property: violation.property, events: [...(violation.events ?? []), ...events] };
  return { ...violation, ...broken('mutual exclusion/last writes', values, facts) };
}

/** Returns the last writes to a lock's keys. An unanswered write counts only if it could explain a missing version. */
function lastWrites(own: readonly Write[], lock: string): Write[] {
  const made = new Set(own.map(({ input, outcome }) => `${outcome} ${input.key}`));
  const listed = own.filter((one) => hasVersion(one) || !made.has(`${versionOf(one)} ${one.input.key}`));
  // Versions give the exact order, but only within one key.
  const isOneKey = listed.every(({ input }) => input.key === lock);
  const latest = listed.filter(hasVersion).reduce((most, one) => Math.max(most, versionOf(one)), 0);
  const ordered = isOneKey && listed.every((one) => versionOf(one) < Infinity);
  return (
    ordered
      ? listed.filter((one) => versionOf(one) <= latest).sort((a, b) => versionOf(a) - versionOf(b))
      : listed
  ).slice(-LISTED);
}

function hasVersion({ outcome }: Write): boolean {
  return typeof outcome === 'number';
}

/** Returns the version that a write created, or would create if it took effect. */
function versionOf({ input, outcome }: Write): number {
  if (typeof outcome === 'number') return outcome;
  return input.op === 'put-if' ? input.version + 1 : Infinity;
}

/** Describes a client that acquired a lock although the latest write to the lock can't have been its own. */
function describeUnearned(writes: readonly Write[], { node, atMs }: Occurrence): Sentence[] {
  const latest = writes
    .filter((one) => hasVersion(one) && (one.endMs ?? Infinity) <= atMs)
    .reduce((most, one) => Math.max(most, versionOf(one)), 0);
  const isEarned = writes.some((one) => one.node === node && one.callMs <= atMs && versionOf(one) >= latest);
  return isEarned ? [] : [say('unearned', { client: node ?? '', at: atMs.toFixed(1) })];
}

function describeWrite({ node: client = '', input, callMs, outcome }: Write): Sentence {
  const key = input.key.length > KEY_CHARACTERS ? `…${input.key.slice(-KEY_CHARACTERS)}` : input.key;
  const values = { client, operation: describe({ ...input, key }), at: callMs.toFixed(1) };
  if (typeof outcome === 'number') return say('write', { ...values, version: outcome });
  return say(outcome === 'unknown' ? 'unknown write' : 'unanswered write', values);
}
