/*
 * Explains a wrong result of a replicated key/value store in Go. Its applyCh is out of our sight, so we go by what we
 * can see: RPCs, the Persisters, and who claims to lead. For example, if a Put that was acknowledged never reached a
 * majority of Persisters, and its leader later dropped it, then the server replied before the entry was committed.
 */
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
import type {
  Evidence,
  Fact,
  FailedRun,
  Finding,
  Operation,
  SentFact,
  Stamp,
} from '@lockstep/test-harness/explain';
import { GO, say } from '../../run/words.ts';
import { describeCall, MAYBE } from './clerks.ts';
import type { StoreRun as GoStoreRun } from './run.ts';

/** A versioned Put, with the error that the clerk returned. */
type Put = GoStoreRun['puts'][number];

/** A server's report that it leads. */
interface Leader extends Stamp {
  readonly term: unknown;
}

/** Follows a write that was lost or repeated through the Persisters and snapshots. */
export function savedEntries(run: FailedRun): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const { key = '', operation, missed, repeated } = findAnomaly(store) ?? {};
  const write = missed ?? repeated;
  const wrongAnswer = store.answerAt(operation?.returned);
  // We find a write by its value, and an empty value would match everywhere.
  if (write === undefined || wrongAnswer === undefined || valueOf(write, key) === '') return [];
  const replaced = missed && replacedWrite(store, missed, key, wrongAnswer.atMs);
  return replaced ?? [describeRebuiltState(run, write, wrongAnswer)];
}

/** Reports a write that a server acknowledged and then dropped, and that was never on a majority. */
function replacedWrite(
  store: StoreRun,
  write: Operation,
  key: string,
  untilMs: number,
): Finding[] | undefined {
  const { run } = store;
  const value = valueOf(write, key);
  const moves = movesOf(run, value);
  // A snapshot also drops an entry, but only one that a majority has stored.
  const wasOnlyOnMinority = moves.every(({ atMs }) => 2 * holdersAt(moves, atMs).length < run.servers.length);
  const acknowledger = store.answerAt(write.returned)?.node;
  const drop = moves.find((move) => move.isDrop && move.node === acknowledger);
  if (!wasOnlyOnMinority || drop === undefined) return undefined;

  const summary = say('write replaced', { node: drop.node, write: nameOf(write) });
  const isItsWrite = (fact: Fact<unknown>): boolean => fact.kind === 'wrote' && fact.node === drop.node;
  return [{ summary }, ...historyOf(run, value, { only: isItsWrite, untilMs, most: 2 })];
}

/** Shows a snapshot or a restart between the write and the wrong answer. Either can lose a part of the state. */
function describeRebuiltState(run: FailedRun, write: Operation, { node, atMs: untilMs }: Stamp): Finding {
  const sinceMs = write.called.atMs;
  const requests = factsOf(run, 'received').filter((request) => request.node === node);
  const inBetween = requests.filter(({ atMs }) => atMs > sinceMs && atMs <= untilMs);
  const snapshot = inBetween.findLast(({ call }) => /snap/i.test(call.method));
  const installed = snapshot && noteAt(snapshot, say('snapshot arrived', { node, from: snapshot.call.node }));
  const boot = restartOf(run, node, sinceMs, untilMs);
  const restarted = boot && noteAt(boot, say('restarted', { node }));
  return { evidence: [installed, restarted] };
}

/**
 * Finds a Put in the violation that was rejected although it took effect. The usual case: the first reply is lost, the
 * retry gets ErrVersion because of the first copy, and the clerk returns that instead of ErrMaybe.
 */
export function rejectedRetry(run: FailedRun, { puts }: GoStoreRun): Finding[] {
  if (run.violation.phrase?.id === 'go/contract/ErrMaybe') return needlessMaybe(run);
  if (!GO.isAbout(run.violation, 'linearizability')) return [];
  const store = new StoreRun(run, [run.servers]);
  const rejections = namedOperations(store).filter(({ output }) => output === false);
  for (const rejection of rejections) {
    const put = findPut(puts, rejection);
    if (put === undefined || !mayHaveTakenEffect(store, puts, put)) continue;
    const operation = describeCall(put);
    if (put.error === 'ErrNoKey') return [{ evidence: [say('no such key', { operation })] }];
    const copies = store.callsOf(rejection).filter(({ received }) => received !== undefined);
    if (copies.length < 2) continue;
    const evidence = describeAnswers(run, store.toLeaders(copies));
    return [
      { summary: say('retry got ErrVersion', { operation }), rule: say('return ErrMaybe', {}), evidence },
    ];
  }
  return [];
}

function findPut(puts: readonly Put[], { input }: Operation): Put | undefined {
  if (input.op !== 'put-if') return undefined;
  return puts.find(({ value, version }) => value === input.value && version === input.version);
}

/** True if a Get returned this Put's value, or if no other Put can have used its version. */
function mayHaveTakenEffect(store: StoreRun, puts: readonly Put[], put: Put): boolean {
  const entry = fingerprint({ value: put.value, version: put.version + 1 });
  if (store.operations.some(({ output }) => fingerprint(output) === entry)) return true;
  const rivals = puts.filter(({ key, version }) => key === put.key && version === put.version);
  return !rivals.some(({ error }) => error === 'OK' || error === MAYBE);
}

/** Lists the answers to a Put that returned ErrMaybe, unless the Get after it was the one that went wrong. */
function needlessMaybe(run: FailedRun): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const isInDoubt = ({ returned, output }: Operation): boolean =>
    returned !== undefined && output === undefined;
  const put = store.operations.findLast(isInDoubt);
  if (put === undefined || findAnomaly(store) !== undefined) return [];
  const answers = describeAnswers(run, store.callsOf(put));
  return [{ evidence: [...answers, say('return ErrMaybe', {})] }];
}

/** The clerk is done with these calls, so none counts as in flight, however close to the end of the run it was. */
function describeAnswers(run: FailedRun, calls: readonly SentFact[]): Evidence[] {
  return outcomesOf({ ...run, endMs: Infinity }, calls);
}

/** A store's tests don't judge its Raft. But if a group had two leaders in one term, that is the place to look. */
export function twoLeaders(run: FailedRun, groupOf: (node: string) => unknown = () => 0): Finding[] {
  let leaders: Leader[] = [];
  for (const fact of run.facts) {
    // A group may return with empty disks, and use its terms again.
    if (fact.kind === 'boot') leaders = leaders.filter(({ node }) => node !== fact.node);
    const leader = asLeader(fact);
    if (leader === undefined) continue;
    const group = groupOf(leader.node);
    const first = leaders.find(({ node, term }) => term === leader.term && groupOf(node) === group);
    if (first === undefined) leaders.push(leader);
    else if (first.node !== leader.node) return [describeRivals(first, leader)];
  }
  return [];
}

function asLeader(fact: Fact<unknown>): Leader | undefined {
  if (fact.kind !== 'seen') return undefined;
  const { kind, term, isLeader } = Object.fromEntries(fieldsOf(fact.seen));
  return kind === 'status' && isLeader === true ? { ...fact, term } : undefined;
}

function describeRivals(first: Leader, second: Leader): Finding {
  const values = { node: second.node, other: first.node, term: Number(second.term) };
  const describeWin = (leader: Leader): Evidence =>
    noteAt(leader, say('won', { ...values, node: leader.node }));
  return {
    summary: say('both lead', values),
    evidence: [describeWin(first), describeWin(second)],
    rule: say('test Raft first', {}),
  };
}
