/*
 * Describes operations, and the requests that were sent for them. If a put never returns, its requests show why: for
 * example, the clerk keeps asking the old leader, and never tries the new one.
 */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import type { SentFact } from '../../trace/record.ts';
import { messageOutcomeOf, IN_FLIGHT_MS, kindsOfCalls } from '../calls.ts';
import { factsOf, leaderAt, leadOf } from '../facts.ts';
import { outcomesOf } from '../follow/handover.ts';
import { noteAt } from '../follow/step.ts';
import { slowRequest, type TimedSpan } from '../time/critical-path.ts';
import { quote, shapeOf } from '../values.ts';
import { hasString } from './data.ts';
import { keysOf, StoreRun, writesOf, type Operation } from './store-run.ts';
import { say } from './words.ts';

/** How many characters of a reply fit into a summary. */
const REPLY_LENGTH = 35;

/** Returns an operation's short name: `append <a>` if it writes a token, and otherwise a call such as `get("k")`. */
export function callOf({ input }: Operation): string {
  const method = input.op === 'put-if' ? 'putIf' : input.op;
  const [write] = writesOf(input);
  const token = /<[^<>\s]+>/.exec(write?.value ?? '')?.[0];
  if (token !== undefined) return `${method} ${token}`;

  const args: unknown[] = keysOf(input).slice(0, 3);
  if ('value' in input) {
    args.push(input.value);
    if ('version' in input) args.push(input.version);
  }
  const quoted = args.map((arg) => quote(arg));
  return `${method}(${quoted.join(', ')})`;
}

/** Names an operation and its client. */
export function nameOf(operation: Operation): Sentence {
  return say('operation', { clerk: operation.called.node, call: callOf(operation) });
}

/** Says what became of the requests of an operation that never returned, and whether they reach `group`'s leader. */
export function explainPending(store: StoreRun, pending: Operation, group: readonly string[]): Finding {
  const { called } = pending;
  const start = noteAt(called, say('called', { node: called.node, call: callOf(pending) }));
  const calls = store.callsOf(pending);
  const sinceMs = recentMs(store);
  const recent = calls.filter(({ atMs }) => atMs >= sinceMs);
  if (recent.length === 0) return explainSilence(store, pending, calls, start);

  const operation = nameOf(pending);
  const evidence = [start, ...outcomesOf(store.run, store.toLeaders(recent))];
  const tooLate = describeLateReplies(operation, recent);
  if (tooLate !== undefined) return { summary: tooLate, evidence };

  // A clerk may send other requests about the same key, for example to resolve a lock.
  const namesOperation = ({ value }: SentFact): boolean => hasString(value, pending.input.op);
  const retries = calls.some(namesOperation) ? recent.filter(namesOperation) : recent;
  const { summary, evidence: more = [] } = explainRetries(store, operation, retries, group);
  return { summary, evidence: [...evidence, ...more] };
}

/** Explains an operation for which the clerk has sent no request lately. `calls` are its earlier requests. */
function explainSilence(
  store: StoreRun,
  pending: Operation,
  calls: readonly SentFact[],
  start: Evidence,
): Finding {
  const { run } = store;
  const sinceMs = recentMs(store);
  const otherCalls = store.calls.filter(({ node, atMs }) => node === pending.called.node && atMs >= sinceMs);
  // A gap in the record may hide a request, but the calls that it does have were made.
  const hasNoCalls = calls.length === 0 && otherCalls.length === 0;
  if (hasNoCalls && factsOf(run, 'gap').length > 0) return { evidence: [start] };

  const lastOutcome = outcomesOf(run, calls.slice(-1));
  const otherOutcomes = outcomesOf(run, store.toLeaders(otherCalls)).slice(0, 2);
  const evidence = [start, ...lastOutcome, ...otherOutcomes];
  const operation = nameOf(pending);
  const last = calls.at(-1);
  if (last === undefined) {
    // A clerk may be opening a session, or encode its requests, so we claim nothing about unrecognized ones.
    const id = otherCalls.length > 0 ? 'keeps calling' : 'not sent';
    return { summary: say(id, { operation }), evidence };
  }
  const isWaiting = messageOutcomeOf(last) === 'no reply' && last.deadlineMs > run.endMs;
  const id = isWaiting ? 'still waiting' : 'not resent';
  return { summary: say(id, { operation, node: last.to }), evidence };
}

/** Blames the clerk's timeout if most replies arrive after it. One late reply may be the network's fault. */
function describeLateReplies(operation: Sentence, calls: readonly SentFact[]): Sentence | undefined {
  const [late, ...alsoLate] = calls.filter((call) => messageOutcomeOf(call) === 'late');
  if (late === undefined || alsoLate.length < calls.length / 2) return undefined;
  const timeout = formatMs(late.deadlineMs - late.atMs);
  const reply = quote(late.reply?.value, REPLY_LENGTH);
  return say('replies too late', { operation, timeout, reply });
}

/** Says whether a clerk's retries reach the leader, and what the leader does with them. */
function explainRetries(
  store: StoreRun,
  operation: Sentence,
  retries: readonly SentFact[],
  group: readonly string[],
): Finding {
  const { run } = store;
  const { node: leader = '', atMs: electedMs = Infinity } = leaderAt(run, group) ?? {};
  const toLeader = retries.filter((call) => call.to === leader);
  if (retries.length === 0 || areMixed(toLeader)) return { summary: say('keeps calling', { operation }) };

  // The reply to a request from the run's last moments may still be in flight.
  const settledMs = run.endMs - IN_FLIGHT_MS;
  const delivered = toLeader.findLast((call) => call.received !== undefined && call.atMs < settledMs);
  const values = { operation, node: leader, reply: quote(delivered?.reply?.value, REPLY_LENGTH) };

  // A leader that is new, or that no request reaches, isn't to blame.
  const hasStableLeader = electedMs <= recentMs(store);
  const isUnreachable = toLeader.length > 0 && delivered === undefined;
  if (!hasStableLeader || isUnreachable) {
    const isLeaderless = leader === '' && group.length > 1;
    const evidence = [isLeaderless && say('no leader', { nodes: group })];
    return { summary: say('keeps retrying', values), evidence };
  }
  if (delivered === undefined) return { summary: say('not to the leader', values) };
  return { summary: say(delivered.returned?.isInTime ? 'leader refuses' : 'leader silent', values) };
}

/** True if the calls are of several kinds, and several kinds get replies. No single reply then explains the wait. */
function areMixed(calls: readonly SentFact[]): boolean {
  const shapes = new Set(calls.map(({ method, value }) => method + shapeOf(value)));
  if (shapes.size <= 1) return false;
  const answered = calls.filter(({ reply }) => reply !== undefined);
  return kindsOfCalls(answered).length > 1;
}

/** Returns the start of the second half of the wait that timed out. Earlier faults have worn off by then. */
export function recentMs({ run }: StoreRun): number {
  const waitingSinceMs = leadOf<Stall>(run, 'stall')?.sinceMs ?? 0;
  return (waitingSinceMs + run.endMs) / 2;
}

/** Returns the unanswered operations of the clients that the test was waiting for, oldest first. */
export function pendingOperations(store: StoreRun): Operation[] {
  const stall = leadOf<Stall>(store.run, 'stall');
  if (stall === undefined) return [];
  const bootTimes = new Map<string, number | undefined>();
  for (const node of stall.waiting ?? []) {
    const [boot] = store.sinceBoot({ node, atMs: store.run.endMs });
    bootTimes.set(node, boot?.atMs);
  }
  return store.operations.filter(({ called, returned }) => {
    const bootMs = bootTimes.get(called.node);
    if (returned !== undefined || bootMs === undefined) return false;
    // An operation from before a crash can't return, and a recent one hasn't had enough time.
    return bootMs <= called.atMs && called.atMs <= recentMs(store);
  });
}

/** Times a clerk's operations. */
export function slowOperation(run: StoreRun['run']): Iterable<Finding> {
  const timeOperations = (): TimedSpan[] => {
    const { operations } = new StoreRun(run, [run.servers]);
    const timed: TimedSpan[] = [];
    for (const { called, returned } of operations) {
      if (returned !== undefined) timed.push({ fromMs: called.atMs, end: returned });
    }
    return timed.sort((a, b) => a.end.atMs - b.end.atMs);
  };
  return slowRequest(timeOperations)(run);
}
