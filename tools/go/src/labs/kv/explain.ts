/* A Go server's applyCh is out of our sight, so we read its log from Raft's messages. */
import { readRequest } from '@lockstep/lab-raft/explain';
import {
  contains,
  factsOf,
  fieldsOf,
  findAnomaly,
  paragraph,
  quote,
  StoreRun,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Observed } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { say } from '../../run/words.ts';
import { describeCall, MAYBE } from './clerks.ts';
import type { StoreRun as GoStoreRun } from './run.ts';

/** Says at which indexes leaders sent a repeated or missing write, and what took its place there. */
export function sentEntries(run: FailedRun): Finding[] {
  if (run.violation.kind !== 'safety') return [];
  const store = new StoreRun(run, [run.servers]);
  const anomaly = findAnomaly(store);
  const write = anomaly?.repeated ?? anomaly?.missed;
  if (anomaly === undefined || write === undefined || valueOf(write, anomaly.key) === '') return [];
  const [value, answer] = [valueOf(write, anomaly.key), store.answerAt(anomaly.operation.returned)];
  const log = new Map<number, { readonly term: number; readonly entry: unknown }>();
  const indexes = new Set<number>();
  let snapshot;
  for (const { method, value: data, atMs, received } of factsOf(run, 'sent')) {
    const { kind, prev, last, term = 0 } = readRequest(method, data, 0) ?? {};
    if (prev === undefined || last === undefined || atMs > (answer?.atMs ?? Infinity)) continue;
    if (
      kind === 'snapshot' &&
      received?.node === answer?.node &&
      received !== undefined &&
      last.index >= Math.min(...indexes)
    )
      snapshot ??= say('got a snapshot', {
        node: received.node,
        at: formatMs(received.atMs),
        index: last.index,
      });
    const entries =
      kind === 'append'
        ? fieldsOf(data)
            .map(([, field]) => field)
            .find(Array.isArray)
        : [];
    for (const [i, entry] of (entries ?? []).entries()) {
      const index = prev.index + 1 + i;
      if (contains(entry, value)) indexes.add(index);
      if (term >= (log.get(index)?.term ?? 0)) log.set(index, { term, entry });
    }
  }
  const shown = [...indexes].slice(0, 4);
  const replaced = shown.map((index) => {
    const { term = 0, entry } = log.get(index) ?? {};
    return !contains(entry, value) && say('entry replaced', { index, term, entry: quote(entry) });
  });
  return shown.length === 0
    ? []
    : paragraph([say('sent at', { value: quote(value), indexes: shown }), ...replaced, snapshot]);
}

/** Finds a Put in the violation that was rejected, although no other Put has used its version. */
export function rejectedRetry(run: FailedRun, { puts }: GoStoreRun): Finding[] {
  if (run.violation.property !== 'linearizability') return [];
  const used = new Set(
    puts.flatMap(({ key, version, error }) => (['OK', MAYBE].includes(error) ? `${version} ${key}` : [])),
  );
  const requests = factsOf(run, 'sent').filter(({ node }) => !run.servers.includes(node));
  for (const put of puts.filter(({ key, version }) => !used.has(`${version} ${key}`))) {
    if (!run.violation.message.includes(put.value)) continue;
    const [operation, count] = [
      describeCall(put),
      requests.filter(({ value }) => contains(value, put.value)).length,
    ];
    if (put.error === 'ErrNoKey') return paragraph([say('no such key', { operation })]);
    if (count > 1) return paragraph([say('retry rejected', { operation, count })]);
  }
  return [];
}

/** A store's tests don't judge its Raft. But if a group had two leaders in one term, that is the place to look. */
export function twoLeaders(run: FailedRun, groupOf: (node: string) => unknown = () => 0): Finding[] {
  let leaders: (Observed<unknown> & { readonly term: unknown })[] = [];
  for (const fact of run.facts) {
    // A group may return with empty disks, and use its terms again.
    if (fact.kind === 'boot') leaders = leaders.filter(({ node }) => node !== fact.node);
    if (fact.kind !== 'seen') continue;
    const { kind, term, isLeader } = Object.fromEntries(fieldsOf(fact.seen));
    if (kind !== 'status' || isLeader !== true) continue;
    const first = leaders.find((one) => one.term === term && groupOf(one.node) === groupOf(fact.node));
    if (first === undefined) leaders.push({ ...fact, term });
    else if (first.node !== fact.node) {
      const values = { at: formatMs(fact.atMs), node: fact.node, other: first.node, term: Number(term) };
      return paragraph([say('two leaders', values)], [first, fact]);
    }
  }
  return [];
}
