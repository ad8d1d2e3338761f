import {
  factsOf,
  fieldsOf,
  findAnomaly,
  fingerprint,
  historyOf,
  holdersAt,
  movesOf,
  namedOperations,
  nameOf,
  noteAt,
  outcomesOf,
  restartOf,
  StoreRun,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { Fact, FailedRun, Finding, Observed } from '@lockstep/test-harness/explain';
import { GO, say } from '../../run/words.ts';
import { describeCall, MAYBE } from './clerks.ts';
import type { StoreRun as GoStoreRun } from './run.ts';

/** A Go server's applyCh is out of our sight, so this follows a wrong write through Persisters and snapshots. */
export function savedEntries(run: FailedRun): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const { key = '', operation, missed, repeated } = findAnomaly(store) ?? {};
  const write = missed ?? repeated;
  const answer = store.answerAt(operation?.returned);
  if (write === undefined || answer === undefined || valueOf(write, key) === '') return [];
  const { node, atMs: untilMs } = answer;
  // A snapshot also drops an entry, but only one that a majority has stored.
  const moves = movesOf(run, valueOf(write, key));
  const wasRare = moves.every(({ atMs }) => 2 * holdersAt(moves, atMs).length < run.servers.length);
  const drop = moves.find((move) => move.isDrop && move.node === store.answerAt(write.returned)?.node);
  if (missed !== undefined && wasRare && drop !== undefined) {
    const only = (fact: Fact<unknown>): boolean => fact.kind === 'wrote' && fact.node === drop.node;
    const summary = say('write replaced', { node: drop.node, write: nameOf(write) });
    return [{ summary }, ...historyOf(run, valueOf(write, key), { only, untilMs, most: 2 })];
  }
  const arrivals = factsOf(run, 'received').filter((one) => one.node === node && one.atMs <= untilMs);
  const snapshot = arrivals.findLast(
    ({ call, atMs }) => /snap/i.test(call.method) && atMs > write.called.atMs,
  );
  const boot = restartOf(run, node, write.called.atMs, untilMs);
  const installed = snapshot && noteAt(snapshot, say('snapshot arrived', { node, from: snapshot.call.node }));
  return [{ evidence: [installed, boot && noteAt(boot, say('restarted', { node }))] }];
}

/** Finds a Put in the violation that was rejected, although it was read, or no other Put used its version. */
export function rejectedRetry(run: FailedRun, { puts }: GoStoreRun): Finding[] {
  if (run.violation.phrase?.id === 'go/contract/ErrMaybe') return unfoundedDoubt(run);
  if (!GO.isAbout(run.violation, 'linearizability')) return [];
  const used = new Set(
    puts.flatMap(({ key, version, error }) => (['OK', MAYBE].includes(error) ? `${version} ${key}` : [])),
  );
  const store = new StoreRun(run, [run.servers]);
  for (const named of namedOperations(store).filter(({ output }) => output === false)) {
    const { input } = named;
    const put = puts.find(
      (one) => input.op === 'put-if' && one.value === input.value && one.version === input.version,
    );
    if (put === undefined) continue;
    const operation = describeCall(put);
    const entry = fingerprint({ value: put.value, version: put.version + 1 });
    const wasRead = store.operations.some(({ output }) => fingerprint(output) === entry);
    if (used.has(`${put.version} ${put.key}`) && !wasRead) continue;
    const calls = store.callsOf(named).filter(({ received }) => received !== undefined);
    const evidence = outcomesOf({ ...run, endMs: Infinity }, store.toLeaders(calls));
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
  const calls = outcomesOf({ ...run, endMs: Infinity }, store.callsOf(put));
  return [{ evidence: [...calls, say('return ErrMaybe', {})] }];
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
