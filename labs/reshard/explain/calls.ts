/* Reads and lists the RPCs of a sharded store. Their types are the solution's own, so we go by the fields' names. */
import { describeCall, fieldsOf, findPart, quote } from '@lockstep/test-harness/explain';
import type { Finding, SentFact } from '@lockstep/test-harness/explain';
import { CONFIGURATIONS, groupOf } from '../src/names.ts';

/** How many calls of one story a report lists. */
export const MAX_LISTED_CALLS = 4;

/** Two values count as equal if they begin with this many equal characters. */
const COMPARED_LENGTH = 1000;

const CONFIG_NUMBER = /^(?:(?:config(?:uration)?)?num(?:ber)?|epoch)$/i;

const WRONG_LEADER = /wrong.?leader|not.?leader/i;

/** True for a server of a group that can own shards, unlike a clerk, a controller or the configurations' store. */
export function isInShardGroup(node: string): boolean {
  return (groupOf(node) ?? 0) > 0;
}

/** True for a machine with clerks. */
export function isClerk(node: string): boolean {
  return /^c\d/.test(node);
}

/** True if a call arrived, and wasn't turned away by a follower. Most calls only search for the leader. */
export function reachedLeader({ received, reply }: SentFact): boolean {
  return received !== undefined && !isRedirect(reply?.value);
}

/** True for a follower's reply, such as `Err: "ErrWrongLeader"` or `WrongLeader: true`. */
export function isRedirect(reply: unknown): boolean {
  return fieldsOf(reply).some(([name, value]) =>
    typeof value === 'string' ? WRONG_LEADER.test(value) : value === true && WRONG_LEADER.test(name),
  );
}

/** Reports whether a call's reply contains a string that matches. */
export function replyMatches({ reply }: SentFact, pattern: RegExp): boolean {
  return findPart(reply?.value, (part) => typeof part === 'string' && pattern.test(part)) !== undefined;
}

/** Reports whether a field with a name such as `Shard` or `ShardIds` has this number. */
export function mentionsShard(args: unknown, shard: number): boolean {
  const shardFields = fieldsOf(args).filter(([name]) => /shard|^sid/i.test(name));
  return shardFields.some(([, value]) => (Array.isArray(value) ? value.includes(shard) : value === shard));
}

/** Returns the number of the configuration that a call is for, or 0. */
export function configNumberOf({ value }: SentFact): number {
  const [, number] = fieldsOf(value).find(([name]) => CONFIG_NUMBER.test(name)) ?? [];
  return Number(number ?? 0);
}

/** Returns a text by which to recognize the copies of a message. */
export function contentsOf(value: unknown): string {
  return quote(value, COMPARED_LENGTH);
}

/** Keeps the last call of each kind, in order. */
export function lastOfEach(calls: readonly SentFact[], kindOf: (call: SentFact) => string): SentFact[] {
  const lastByKind = new Map(calls.map((call) => [kindOf(call), call]));
  return [...lastByKind.values()].sort((a, b) => a.atMs - b.atMs);
}

/** Shows each call with its reply. */
export function listCalls(calls: readonly SentFact[]): Finding {
  return { evidence: calls.map((at) => ({ at, sentence: describeCall(withPlainWrite(at)) })) };
}

/** A store's client may wrap a write in its session's fields, which would hide the key and the value. */
function withPlainWrite(call: SentFact): SentFact {
  if (groupOf(call.to) !== CONFIGURATIONS) return call;
  const write = findPart(call.value, (part) => Object.hasOwn(Object(part), 'key'));
  return write === undefined ? call : { ...call, value: write.value };
}
