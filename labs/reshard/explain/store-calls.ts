/* Reads the calls to the store for configurations. The store may be a student's, so we go by the fields' names. */
import { factsOf, fieldsOf, findPart, noteAt, quote } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, SentFact, StoreRun } from '@lockstep/test-harness/explain';
import { CONFIGURATIONS, groupOf } from '../src/names.ts';
import { contentsOf, MAX_LISTED_CALLS } from './calls.ts';
import { say } from './words.ts';

/** Returns the key that a call to the store reads or writes. */
export function storeKeyOf(call: SentFact): string | undefined {
  const { key } = operationIn(call);
  return typeof key === 'string' ? key : undefined;
}

/** Describes the store's last writes in a period. The latest comes first, because a report zooms in on that row. */
export function describeStoreWrites({ replies }: StoreRun, fromMs: number, toMs: number): Evidence[] {
  const writes = replies.filter(
    ({ call, atMs }) => atMs >= fromMs && atMs <= toMs && typeof operationIn(call)['value'] === 'string',
  );
  const copies = Map.groupBy(writes, ({ call }) => call.node + contentsOf(call.value));
  // Only the first copy of a write takes effect.
  const firstCopies = [...copies.values()].flatMap((same) => same.slice(0, 1));
  // If there are too many, the rejected writes go first. They have changed nothing.
  return firstCopies
    .toSorted((a, b) => Number(isRejection(b.value)) - Number(isRejection(a.value)))
    .slice(-MAX_LISTED_CALLS)
    .sort((a, b) => b.atMs - a.atMs)
    .map((reply) => {
      const { key, value, version } = operationIn(reply.call);
      const sentence = say('store write', {
        from: reply.call.node,
        write: `putIf(${quote(key)}, ${quote(withBriefConfigs(String(value)))}, ${quote(version)})`,
        outcome: isRejection(reply.value)
          ? say('rejected', {})
          : say('replied', { reply: quote(reply.value) }),
      });
      return { at: reply.received, sentence };
    });
}

/** The store may have answered a retry just before `OutcomeUnknown`, which then seems to come from nowhere. */
export function explainUnknownOutcome(failed: FailedRun): Finding[] {
  const { node, message } = failed.violation;
  if (!message.includes('OutcomeUnknown: the store')) return [];
  const lost = factsOf(failed, 'failed').findLast(
    ({ call }) => call.node === node && groupOf(call.to) === CONFIGURATIONS,
  );
  return lost === undefined ? [] : [{ evidence: [noteAt(lost, say('outcome hidden', { node: lost.node }))] }];
}

/** A store's client may wrap an operation in its session's fields. */
function operationIn({ to, value }: SentFact): Record<string, unknown> {
  if (groupOf(to) !== CONFIGURATIONS) return {};
  const operation = findPart(value, (part) => Object.hasOwn(Object(part), 'key'));
  return Object.fromEntries(fieldsOf(operation?.value));
}

/** Our store's reply to a write with the wrong version would read like a success. */
function isRejection(reply: unknown): boolean {
  const rejection = findPart(reply, (part) => {
    const { kind, version } = Object.fromEntries(fieldsOf(part));
    return kind === 'written' && version === undefined;
  });
  return rejection !== undefined;
}

/** Keeps only the number of each configuration in a JSON text. A quote of the whole text would cut the numbers out. */
function withBriefConfigs(text: string): unknown {
  try {
    return JSON.parse(text, (_, part: unknown) => {
      const { number, shards } = Object.fromEntries(fieldsOf(part));
      return typeof number === 'number' && Array.isArray(shards) ? { number } : part;
    });
  } catch {
    // A solution may store its configurations in any format.
    return text;
  }
}
