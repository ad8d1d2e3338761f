/* Follows one transaction through the groups' logs and calls. */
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
import type { Applied, Evidence, Finding, Operation } from '@lockstep/test-harness/explain';
import { say } from './words.ts';
import type { ShardRun } from './configurations.ts';
import { describeShardLog } from './shard-log.ts';

/** Says what the owner of `key` learned about a transaction before `witness` got a result that conflicts with it. */
export function explainTransaction(
  store: ShardRun,
  transaction: Operation,
  key: string,
  witness: Operation,
): Finding[] {
  const fromMs = transaction.called.atMs;
  const untilMs = witness.returned?.atMs ?? store.run.endMs;
  const value = valueOf(transaction, key);
  const calls = store.calls.filter(
    ({ node, to, atMs }) => atMs >= fromMs && atMs <= untilMs && store.groupWith(node) && store.groupWith(to),
  );
  const first = [...store.toLeaders(calls), ...store.callsOf(transaction)].find((call) =>
    [key, value].every((text) => hasString(call.value, text)),
  );
  // Later messages name the transaction only by an id, which its first message must have too.
  const id = findPart(first?.value, (_, name) => /^(?:id|tid|tx\w*|transaction\w*)$/i.test(name));
  const hasId = (data: unknown): boolean =>
    id !== undefined && findPart(data, (part) => fingerprint(part) === fingerprint(id.value)) !== undefined;
  const group = store.groupWith(
    witness.input.op === 'transact' ? first?.to : store.answerAt(witness.returned)?.node,
  );
  if (group === undefined) return [];
  const rival = valueOf(witness, key) || key;
  const only = ({ atMs, command }: Applied): boolean =>
    atMs >= fromMs && (id === undefined || hasId(command) || hasString(command, rival));
  const restores = [...new Set([group, store.groupWith(first?.node) ?? group])].flatMap((one) => {
    const node = leaderAt(store.run, one.servers, untilMs)?.node ?? '';
    const snapshot = restoresOf(store, { node, atMs: untilMs }).findLast(({ atMs }) => atMs > fromMs);
    if (snapshot === undefined) return [];
    const entry = store.logOf(node).find(({ atMs, command }) => atMs >= fromMs && hasString(command, value));
    // Only the key's owner has to keep the value, and only in a snapshot that replaces its entry.
    const mustHave = one === group && (entry?.index ?? Infinity) <= snapshot.seen.index;
    const sentences = describeSnapshot(store, snapshot, transaction, key).slice(0, mustHave ? 2 : 1);
    return sentences.map((sentence) => noteAt(snapshot, sentence));
  });
  const facts = calls.filter(({ node, to }) => group.servers.includes(to) || group.servers.includes(node));
  const evidence = [...describeShardLog(store, group, { key, untilMs, only }), ...restores];
  return [{ evidence, events: first?.received ? [first.received] : [] }, ...lastHandover({ facts }, hasId)];
}

/** Names the last operation that finished on a key, if it was a transaction. */
export function describeLastTransaction({ operations }: ShardRun, key: string): Evidence | undefined {
  const [last] = operations
    .filter(({ input, returned }) => returned !== undefined && keysOf(input).includes(key))
    .sort((a, b) => (b.returned?.atMs ?? 0) - (a.returned?.atMs ?? 0));
  if (last?.returned === undefined || typeof last.output !== 'object' || !('hasCommitted' in last.output))
    return undefined;
  const values = { operation: nameOf(last), key: quote(key) };
  return noteAt(last.returned, say(last.output.hasCommitted ? 'committed' : 'aborted', values));
}
