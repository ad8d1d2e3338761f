/* A Go server's applyCh is out of our sight, so we read its log from Raft's messages. */
import { readRequest } from '@lockstep/lab-raft/explain';
import {
  callOf,
  contains,
  factsOf,
  fieldsOf,
  findAnomaly,
  namedOperations,
  nameOf,
  noteAt,
  outcomesOf,
  StoreRun,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, Observed, Sent } from '@lockstep/test-harness/explain';
import { GO, say } from '../../run/words.ts';
import { describeCall, MAYBE } from './clerks.ts';
import type { StoreRun as GoStoreRun } from './run.ts';

/** An entry in an AppendEntries request. */
interface SentEntry {
  readonly call: Sent;
  readonly index: number;
  /** The sender's term. */
  readonly term: number;
  readonly hasWrite: boolean;
}

/** Says at which indexes leaders sent a repeated or missing write, and what took its place there. */
export function sentEntries(run: FailedRun): Finding[] {
  if (run.violation.kind !== 'safety') return [];
  const store = new StoreRun(run, [run.servers]);
  const anomaly = findAnomaly(store);
  const write = anomaly?.repeated ?? anomaly?.missed;
  if (anomaly === undefined || write === undefined || valueOf(write, anomaly.key) === '') return [];
  const value = valueOf(write, anomaly.key);
  const answer = store.answerAt(anomaly.operation.returned);
  // By index: the first request with the write, and the request of the latest leader.
  const firsts = new Map<number, SentEntry>();
  const latest = new Map<number, SentEntry>();
  let snapshot: Evidence | undefined;
  for (const call of factsOf(run, 'sent')) {
    const { kind, prev, last, term = 0 } = readRequest(call.method, call.value, 0) ?? {};
    if (prev === undefined || last === undefined || call.atMs > (answer?.atMs ?? Infinity)) continue;
    if (kind === 'snapshot' && call.to === answer?.node && last.index >= Math.min(...firsts.keys()))
      snapshot ??=
        call.received && noteAt(call.received, say('snapshot arrived', { node: call.to, index: last.index }));
    const entries: unknown[] =
      fieldsOf(call.value)
        .map(([, field]) => field)
        .find(Array.isArray) ?? [];
    for (const [i, entry] of kind === 'append' ? entries.entries() : []) {
      const sent = { call, term, index: prev.index + 1 + i, hasWrite: contains(entry, value) };
      if (sent.hasWrite && !firsts.has(sent.index)) firsts.set(sent.index, sent);
      if (term > (latest.get(sent.index)?.term ?? 0)) latest.set(sent.index, sent);
    }
  }
  const own = [...firsts.values()].slice(0, 3);
  const rivals = own.flatMap(({ index }) => latest.get(index) ?? []).filter(({ hasWrite }) => !hasWrite);
  const rows = [...own, ...rivals].map(({ call, index, term, hasWrite }) =>
    noteAt(
      call,
      say(hasWrite ? 'sent the entry' : 'sent another', {
        node: call.node,
        write: callOf(write),
        index,
        term,
      }),
    ),
  );
  const node = store.answerAt(write.returned)?.node;
  const isReplaced = write === anomaly.missed && node !== undefined && rivals.length === firsts.size;
  const summary = isReplaced ? say('write replaced', { node, write: nameOf(write) }) : undefined;
  return rows.length === 0 ? [] : [{ summary, evidence: [...rows, snapshot] }];
}

/** Finds a Put in the violation that was rejected, although its value was read, or no other Put has used its version. */
export function rejectedRetry(run: FailedRun, { puts }: GoStoreRun): Finding[] {
  if (run.violation.phrase?.id === 'go/contract/ErrMaybe') return unfoundedDoubt(run);
  if (!GO.isAbout(run.violation, 'linearizability')) return [];
  const used = new Set(
    puts.flatMap(({ key, version, error }) => (['OK', MAYBE].includes(error) ? `${version} ${key}` : [])),
  );
  const store = new StoreRun(run, [run.servers]);
  const read = new Set(
    store.operations.map(({ output }) => typeof output === 'object' && 'value' in output && output.value),
  );
  for (const named of namedOperations(store).filter(({ output }) => output === false)) {
    const put = puts.find(({ key, value }) => value === valueOf(named, key));
    if (put === undefined || (used.has(`${put.version} ${put.key}`) && !read.has(put.value))) continue;
    const operation = describeCall(put);
    const calls = store.callsOf(named).filter(({ received }) => received !== undefined);
    const evidence = outcomesOf({ ...run, endMs: Infinity }, calls);
    if (put.error === 'ErrNoKey') return [{ evidence: [say('no such key', { operation })] }];
    if (calls.length > 1)
      return [
        { summary: say('retry got ErrVersion', { operation }), rule: say('return ErrMaybe', {}), evidence },
      ];
  }
  return [];
}

/** Lists the answers to a Put that returned ErrMaybe, unless the Get after it was the one that went wrong. */
function unfoundedDoubt(run: FailedRun): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const put = store.operations.findLast(
    ({ returned, output }) => returned !== undefined && output === undefined,
  );
  if (put === undefined || findAnomaly(store) !== undefined) return [];
  return [
    {
      evidence: [...outcomesOf({ ...run, endMs: Infinity }, store.callsOf(put)), say('return ErrMaybe', {})],
    },
  ];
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
      const values = { node: fact.node, other: first.node, term: Number(term) };
      const evidence = [first, fact].map((one) => noteAt(one, say('won', { ...values, node: one.node })));
      const summary = say('both lead', values);
      return [{ summary, evidence, rule: say('test Raft first', {}) }];
    }
  }
  return [];
}
