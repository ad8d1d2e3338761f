/*
 * Follows one transaction through the groups' logs and calls.
 *
 * For example, a participant prepares a transaction, restores a snapshot without it, and then ignores the commit.
 * A later read of its key misses the transaction's write.
 */
import {
  describeSnapshot,
  findPart,
  fingerprint,
  hasString,
  keysOf,
  lastHandover,
  leaderAt,
  nameOf,
  noteAt,
  quote,
  restoresOf,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { AppliedFact, Evidence, Finding, Operation, SentFact } from '@lockstep/test-harness/explain';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import type { ShardRun } from './configurations.ts';
import { describeShardLog } from './shard-log.ts';

/** The usual names of the field that identifies a transaction. */
const ID_FIELD = /^(?:id|tid|tx\w*|transaction\w*)$/i;

/** Says what the owner of `key` learned about a transaction before `witness` got a result that conflicts with it. */
export function explainTransaction(
  store: ShardRun,
  transaction: Operation,
  key: string,
  witness: Operation,
): Finding[] {
  const fromMs = transaction.called.atMs;
  const untilMs = witness.returned?.atMs ?? store.run.endMs;
  const calls = store.calls.filter(
    (call) => call.atMs >= fromMs && call.atMs <= untilMs && store.isBetweenGroupServers(call),
  );
  const prepare = firstCallWithWrite(store, transaction, key, calls);
  // Several groups serve a transaction, so the server that answered one needn't own the key.
  const ownerServer = witness.input.op === 'transact' ? prepare?.to : store.answerAt(witness.returned)?.node;
  const owner = store.groupWith(ownerServer);
  if (owner === undefined) return [];

  // Later messages name the transaction only by an id, which its first message must have too.
  const id = findPart(prepare?.value, (_, name) => ID_FIELD.test(name));
  const hasId = (data: unknown): boolean => id !== undefined && hasEqualPart(data, id.value);
  const witnessText = valueOf(witness, key) || key;
  const isRelevant = ({ atMs, command }: AppliedFact): boolean => {
    if (atMs < fromMs) return false;
    return id === undefined || hasId(command) || hasString(command, witnessText);
  };
  const evidence = describeShardLog(store, owner, { key, untilMs, only: isRelevant });

  const coordinator = store.groupWith(prepare?.node) ?? owner;
  for (const group of new Set([owner, coordinator])) {
    evidence.push(
      ...describeLeadersSnapshot(store, group, { transaction, key, untilMs, isOwner: group === owner }),
    );
  }
  const ownersCalls = calls.filter(
    ({ node, to }) => owner.servers.includes(to) || owner.servers.includes(node),
  );
  const events = prepare?.received ? [prepare.received] : [];
  return [{ evidence, events }, ...lastHandover({ facts: ownersCalls }, hasId)];
}

/** Returns the call that brought a transaction's write to a group: from another group, or else from the client. */
function firstCallWithWrite(
  store: ShardRun,
  transaction: Operation,
  key: string,
  groupCalls: readonly SentFact[],
): SentFact | undefined {
  const value = valueOf(transaction, key);
  const calls = [...store.toLeaders(groupCalls), ...store.callsOf(transaction)];
  return calls.find((call) => hasString(call.value, key) && hasString(call.value, value));
}

function hasEqualPart(data: unknown, wanted: unknown): boolean {
  const content = fingerprint(wanted);
  return findPart(data, (part) => fingerprint(part) === content) !== undefined;
}

/** Shows a snapshot that a group's leader restored after the transaction began, and what it has of the transaction. */
function describeLeadersSnapshot(
  store: ShardRun,
  group: Group,
  {
    transaction,
    key,
    untilMs,
    isOwner,
  }: { transaction: Operation; key: string; untilMs: number; isOwner: boolean },
): Evidence[] {
  const fromMs = transaction.called.atMs;
  const node = leaderAt(store.run, group.servers, untilMs)?.node ?? '';
  const snapshot = restoresOf(store, { node, atMs: untilMs }).findLast(({ atMs }) => atMs > fromMs);
  if (snapshot === undefined) return [];

  // Only the key's owner has to keep the value, and only in a snapshot that replaces its entry.
  const value = valueOf(transaction, key);
  const entry = store.logOf(node).find(({ atMs, command }) => atMs >= fromMs && hasString(command, value));
  const mustHaveValue = isOwner && entry !== undefined && entry.index <= snapshot.seen.index;
  const sentences = describeSnapshot(store, snapshot, transaction, key).slice(0, mustHaveValue ? 2 : 1);
  return sentences.map((sentence) => noteAt(snapshot, sentence));
}

/** Names the last operation that finished on a key, if it was a transaction. */
export function describeLastTransaction({ operations }: ShardRun, key: string): Evidence | undefined {
  const finished = operations.filter(
    ({ input, returned }) => returned !== undefined && keysOf(input).includes(key),
  );
  const returnedMs = ({ returned }: Operation): number => returned?.atMs ?? 0;
  const [last] = finished.sort((a, b) => returnedMs(b) - returnedMs(a));
  if (last?.returned === undefined) return undefined;

  const { output } = last;
  if (typeof output !== 'object' || !('hasCommitted' in output)) return undefined;
  const values = { operation: nameOf(last), key: quote(key) };
  return noteAt(last.returned, say(output.hasCommitted ? 'committed' : 'aborted', values));
}
