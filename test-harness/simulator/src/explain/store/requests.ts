/* Describes operations, and the requests that were sent for them. */
import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import type { Sent } from '../../trace/record.ts';
import { fateOf, IN_FLIGHT_MS, kindsOfCalls } from '../calls.ts';
import { factsOf, leaderAt, leadOf } from '../facts.ts';
import { outcomesOf } from '../follow/handover.ts';
import { noteAt } from '../follow/step.ts';
import { slowRequest, type Timed } from '../time/critical-path.ts';
import { quote, shapeOf } from '../values.ts';
import { hasString } from './data.ts';
import { keysOf, StoreRun, writesOf, type Operation } from './store-run.ts';
import { say } from './words.ts';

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
  const calls = all.filter(({ atMs }) => atMs >= recentMs(store));
  if (calls.length === 0) {
    const others = store.calls.filter(({ node, atMs }) => node === called.node && atMs >= recentMs(store));
    // A gap in the record may hide a request, but the calls that it does have were made.
    if (all.length + others.length === 0 && factsOf(run, 'gap').length > 0) return { evidence: [start] };
    const busy = outcomesOf(run, store.toLeaders(others)).slice(0, 2);
    const summary = describeLull(operation, all.at(-1), others.length > 0, run.endMs);
    return { summary, evidence: [start, ...outcomesOf(run, all.slice(-1)), ...busy] };
  }
  const evidence = [start, ...outcomesOf(run, store.toLeaders(calls))];
  const [late, ...alike] = calls.filter((call) => fateOf(call) === 'late');
  const timeout = late && 2 * alike.length >= calls.length && formatMs(late.deadlineMs - late.atMs);
  const reply = quote(late?.reply?.value, 35);
  if (timeout) return { summary: say('replies too late', { operation, timeout, reply }), evidence };
  const { node = '', atMs = Infinity } = leaderAt(run, group) ?? {};
  // A clerk may send other requests about the same key, for example to resolve a lock.
  const isNamed = ({ value }: Sent): boolean => hasString(value, pending.input.op);
  const own = all.some(isNamed) ? calls.filter(isNamed) : calls;
  const asked = own.filter((call) => call.to === node);
  const isMixed = new Set(asked.map(({ method, value }) => method + shapeOf(value))).size > 1;
  if (own.length === 0 || (isMixed && kindsOfCalls(asked.filter((call) => call.reply)).length > 1))
    return { summary: say('keeps calling', { operation }), evidence };
  const last = asked.findLast((call) => call.received !== undefined && call.atMs < run.endMs - IN_FLIGHT_MS);
  const values = { operation, node, reply: quote(last?.reply?.value, 35) };
  // A leader that is new, or that no request reaches, isn't to blame.
  if (atMs > recentMs(store) || (asked.length > 0 && last === undefined)) {
    const leaderless = node === '' && group.length > 1 && say('no leader', { nodes: group });
    return { summary: say('keeps retrying', values), evidence: [...evidence, leaderless] };
  }
  const fate =
    last === undefined ? 'not to the leader' : last.returned?.isInTime ? 'leader refuses' : 'leader silent';
  return { summary: say(fate, values), evidence };
}

/** A clerk may be opening a session, or encode its requests, so this claims nothing about unrecognized ones. */
function describeLull(operation: Sentence, last: Sent | undefined, isBusy: boolean, endMs: number): Sentence {
  if (last === undefined) return say(isBusy ? 'keeps calling' : 'not sent', { operation });
  const isOpen = fateOf(last) === 'no reply' && last.deadlineMs > endMs;
  return say(isOpen ? 'still waiting' : 'not resent', { operation, node: last.to });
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

/** Times a clerk's operations. */
export function slowOperation(run: StoreRun['run']): Iterable<Finding> {
  const timed = ({ called, returned: end }: Operation): Timed[] =>
    end ? [{ fromMs: called.atMs, end }] : [];
  return slowRequest(() =>
    new StoreRun(run, [run.servers]).operations.flatMap(timed).sort((a, b) => a.end.atMs - b.end.atMs),
  )(run);
}
