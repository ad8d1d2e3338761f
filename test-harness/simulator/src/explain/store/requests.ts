/* Describes operations, and the requests that were sent for them. */
import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import type { Sent } from '../../trace/record.ts';
import { fateOf, IN_FLIGHT_MS, MAX_QUOTED } from '../calls.ts';
import { factsOf, leaderAt, leadOf } from '../facts.ts';
import { outcomesOf } from '../follow/handover.ts';
import { noteAt } from '../follow/step.ts';
import { quote } from '../values.ts';
import { keysOf, writesOf, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** So few calls for other operations are just their last ones. */
const FEW_CALLS = 8;

/** Returns an operation's short name: `append <a>` if it writes a token, and otherwise a call such as `get("k")`. */
export function callOf({ input }: Operation): string {
  const method = input.op === 'put-if' ? 'putIf' : input.op;
  const [write] = writesOf(input);
  const [token] = /<[^<>\s]+>/.exec(write?.value ?? '') ?? [];
  if (token !== undefined) return `${method} ${token}`;
  const rest = 'value' in input ? [input.value, ...('version' in input ? [input.version] : [])] : [];
  return `${method}(${[...keysOf(input).slice(0, 3), ...rest].map((one) => quote(one)).join(', ')})`;
}

/** Names an operation and its client. */
export function nameOf(operation: Operation): Sentence {
  return say('operation', { clerk: operation.called.node, call: callOf(operation) });
}

/** Says what became of the requests of an operation that never returned, and whether they reach `group`'s leader. */
export function explainPending(store: StoreRun, pending: Operation, group: readonly string[]): Finding {
  const { run } = store;
  const { called } = pending;
  const operation = nameOf(pending);
  const start = noteAt(called, say('called', { node: called.node, call: callOf(pending) }));
  const all = store.callsOf(pending);
  const isRecent = ({ atMs }: Sent): boolean => atMs >= Math.max(called.atMs, recentMs(store));
  const calls = all.filter(isRecent);
  if (calls.length === 0) {
    if (all.length === 0 && factsOf(run, 'gap').length > 0) return { evidence: [start] };
    const others = store.calls.filter((call) => call.node === called.node && isRecent(call));
    return {
      summary: say(all.length === 0 ? 'not sent' : 'not resent', { operation }),
      evidence: [
        start,
        ...outcomesOf(run, all.slice(-1)),
        ...outcomesOf(run, others.length > FEW_CALLS ? others : []).slice(0, 2),
      ],
    };
  }
  const evidence = [start, ...outcomesOf(run, calls)];
  const [late, ...alike] = calls.filter((call) => fateOf(call) === 'late');
  if (late !== undefined && 2 * alike.length >= calls.length)
    return {
      summary: say('replies too late', { operation, timeout: formatMs(late.deadlineMs - late.atMs) }),
      evidence,
    };
  const leader = leaderAt(run, group);
  const retrying = say('keeps retrying', { operation });
  if (leader === undefined)
    return {
      summary: retrying,
      evidence: [...evidence, group.length > 1 && say('no leader', { nodes: group })],
    };
  const { node, term, atMs } = leader;
  const asked = calls.filter((call) => call.to === node);
  const last = asked.findLast((call) => call.received !== undefined && call.atMs < run.endMs - IN_FLIGHT_MS);
  const id =
    asked.length === 0
      ? 'not to the leader'
      : last && fateOf(last) === 'answered'
        ? 'leader refuses'
        : 'leader silent';
  // A leader that is new, or that no request reaches, isn't to blame.
  const isProven = atMs <= recentMs(store) && (asked.length === 0 || last !== undefined);
  const summary = isProven
    ? say(id, { operation, node, reply: quote(last?.reply?.value, MAX_QUOTED / 2) })
    : retrying;
  return { summary, evidence: [...evidence, noteAt(leader, say('elected', { node, term }))] };
}

/** Returns the start of the second half of the wait that timed out. Earlier faults have worn off by then. */
export function recentMs({ run }: StoreRun): number {
  return ((leadOf<Stall>(run, 'stall')?.sinceMs ?? 0) + run.endMs) / 2;
}

/** Returns the unanswered operations of the clients that the test was waiting for, oldest first. */
export function pendingOperations(store: StoreRun): Operation[] {
  const [lead, { endMs }] = [leadOf<Stall>(store.run, 'stall'), store.run];
  if (lead === undefined) return [];
  const boots = new Map(lead.waiting?.map((node) => [node, store.sinceBoot({ node, atMs: endMs })[0]?.atMs]));
  return store.operations.filter(
    ({ called, returned }) =>
      returned === undefined &&
      called.atMs >= (boots.get(called.node) ?? Infinity) &&
      called.atMs <= recentMs(store),
  );
}
