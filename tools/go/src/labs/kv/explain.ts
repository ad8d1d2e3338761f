import {
  factsOf,
  fieldsOf,
  findAnomaly,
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

/** A Go server's applyCh is out of our sight, so this follows a missing or repeated write through the Persisters. */
export function savedEntries(run: FailedRun): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const { key = '', operation, missed, repeated = missed } = findAnomaly(store) ?? {};
  const answer = store.answerAt(operation?.returned);
  if (repeated === undefined || answer === undefined || valueOf(repeated, key) === '') return [];
  const value = valueOf(repeated, key);
  const node = store.answerAt(repeated.returned)?.node ?? answer.node;
  const only = (fact: Fact<unknown>): boolean =>
    fact.kind === 'wrote' && [node, answer.node].includes(fact.node);
  const [history] = historyOf(run, value, { only, untilMs: answer.atMs, most: 3 });
  const snapshot = factsOf(run, 'received').findLast(
    (one) =>
      one.node === answer.node &&
      /snap/i.test(one.call.method) &&
      one.atMs > repeated.called.atMs &&
      one.atMs <= answer.atMs,
  );
  const boot = restartOf(run, answer.node, repeated.called.atMs, answer.atMs);
  const evidence = [
    ...(history?.evidence ?? []),
    snapshot && noteAt(snapshot, say('snapshot arrived', { node: answer.node, from: snapshot.call.node })),
    boot && noteAt(boot, say('restarted', { node: answer.node })),
  ];
  // A snapshot also drops an entry, but only one that a majority has stored.
  const moves = movesOf(run, value);
  const drop = moves.find(
    (move) => move.isDrop && move.node === node && move.write.during?.kind === 'received',
  );
  const wasRare = moves.every(({ atMs }) => 2 * holdersAt(moves, atMs).length < run.servers.length);
  const isReplaced = missed !== undefined && drop !== undefined && wasRare;
  return [
    { summary: isReplaced ? say('write replaced', { node, write: nameOf(missed) }) : undefined, evidence },
  ];
}

/** Finds a Put in the violation that was rejected, although it was read, or no other Put used its version. */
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
