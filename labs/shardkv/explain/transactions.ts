/* Follows one transaction through the groups' logs and calls. */
import {
  describeCalls,
  describeSnapshot,
  explainAnswer,
  findPart,
  fingerprint,
  groupBy,
  hasString,
  keysOf,
  leaderAt,
  nameOf,
  noteAt,
  quote,
  restoresOf,
  valueOf,
  versionMade,
} from '@lockstep/test-harness/explain';
import type { Applied, Evidence, Finding, Operation } from '@lockstep/test-harness/explain';
import { say } from './words.ts';
import type { ShardRun } from './configurations.ts';
import { describeShardLog } from './shard-log.ts';

/** Says what the owner of `key` learned about a transaction before `witness` missed its write to that key. */
export function* explainTransaction(
  store: ShardRun,
  transaction: Operation,
  key: string,
  witness: Operation,
): Iterable<Finding> {
  const fromMs = transaction.called.atMs;
  const untilMs = witness.returned?.atMs ?? store.run.endMs;
  const value = valueOf(transaction, key);
  const between = store.calls.filter(
    ({ to, atMs }) => atMs >= fromMs && atMs <= untilMs && store.groupWith(to) !== undefined,
  );
  const carriers = between.filter((call) => hasString(call.value, key) && hasString(call.value, value));
  const first = carriers.find(({ node }) => store.groupWith(node) !== undefined) ?? carriers[0];
  // Later messages name the transaction only by an id, which its first message must have too.
  const id = findPart(first?.value, (_, name) => /^(?:id|tid|tx\w*|transaction\w*)$/i.test(name));
  const print = fingerprint(id?.value);
  const answer = store.answerAt(witness.returned);
  const group = store.groupWith(witness.input.op === 'transact' ? first?.to : answer?.node);
  if (group === undefined) return;
  const hasId = (data: unknown): boolean =>
    id !== undefined && findPart(data, (part) => fingerprint(part) === print) !== undefined;
  const rival = valueOf(witness, key);
  const only = ({ atMs, command }: Applied): boolean =>
    atMs >= fromMs &&
    (id === undefined ||
      hasId(command) ||
      (hasString(command, key) && (atMs < witness.called.atMs || rival === '' || hasString(command, rival))));
  if (witness.input.op !== 'transact' && answer !== undefined) yield explainAnswer(store, answer, witness);
  const summary = say('missed a transaction', {
    key: quote(key),
    operation: nameOf(witness),
    transaction: nameOf(transaction),
  });
  yield {
    summary,
    evidence: [describeEnd(transaction), ...describeShardLog(store, group, { key, untilMs, only })],
  };
  const coordinator = store.groupWith(first?.node);
  const calls = between
    .filter(
      ({ node, to }) => group.servers.includes(to) || (group.servers.includes(node) && group !== coordinator),
    )
    .filter((call) => store.groupWith(call.node) !== undefined && hasId(call.value));
  const kinds = groupBy(calls, (call) => `${call.method} ${fingerprint(call.value)}`).slice(-2);
  yield {
    evidence: kinds.map((same) => ({ at: same[0], sentence: describeCalls([same.at(-1) ?? same[0]]) })),
  };
  for (const one of new Set([group, coordinator ?? group])) {
    const node = leaderAt(store.run, one.servers, untilMs)?.node ?? '';
    const snapshot = restoresOf(store, { node, atMs: untilMs }).findLast(({ atMs }) => atMs > fromMs);
    if (snapshot === undefined) continue;
    const entry = store.logOf(node).find(({ atMs, command }) => atMs >= fromMs && hasString(command, value));
    // Only the key's owner has to keep the value, and only in a snapshot that replaces its entry.
    const mustHave = one === group && (entry?.index ?? Infinity) <= snapshot.seen.index;
    const sentences = describeSnapshot(store, snapshot, transaction, key).slice(0, mustHave ? 2 : 1);
    yield { evidence: sentences.map((sentence) => noteAt(snapshot, sentence)) };
  }
}

/** Finds a transaction and another write that both succeeded in replacing the same version of a key. */
export function explainConflict(store: ShardRun): Finding[] {
  const makers = new Map<string, Operation>();
  for (const second of store.operations.filter(({ output }) => output !== undefined))
    for (const key of keysOf(second.input).filter((one) => valueOf(second, one) !== '')) {
      const version = versionMade(second, key);
      if (version === undefined) continue;
      const first = makers.get(`${version} ${key}`);
      makers.set(`${version} ${key}`, second);
      if (first === undefined) continue;
      const [transaction, other] = first.input.op === 'transact' ? [first, second] : [second, first];
      if (transaction.input.op !== 'transact') continue;
      const both = say('conflict', {
        key: quote(key),
        version: version - 1,
        first: nameOf(first),
        second: nameOf(second),
      });
      return [
        { summary: both, evidence: [describeEnd(other)] },
        ...explainTransaction(store, transaction, key, other),
      ];
    }
  return [];
}

/** Names the last operation that finished on a key, if it was a transaction. */
export function describeLastTransaction({ operations }: ShardRun, key: string): Evidence | undefined {
  const [last] = operations
    .filter(({ input, returned }) => returned !== undefined && keysOf(input).includes(key))
    .sort((a, b) => (b.returned?.atMs ?? 0) - (a.returned?.atMs ?? 0));
  return last?.input.op === 'transact' ? describeEnd(last) : undefined;
}

function describeEnd(operation: Operation): Evidence | undefined {
  const { input, output, returned } = operation;
  if (output === undefined || returned === undefined) return undefined;
  const isAborted = typeof output === 'object' && 'hasCommitted' in output && !output.hasCommitted;
  const keys = keysOf(input)
    .slice(0, 4)
    .map((key) => quote(key));
  return noteAt(returned, say(isAborted ? 'aborted' : 'succeeded', { operation: nameOf(operation), keys }));
}
