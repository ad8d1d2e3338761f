import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import { formatMs } from '../text/index.ts';
import type { Threw } from '../trace/record.ts';
import { describeMessage, methodOf } from './calls.ts';
import { factsOf, messageAt } from './facts.ts';
import { paragraph } from './paragraph.ts';
import { say } from './words.ts';
import { isNested, quote } from './values.ts';

/** A handler may throw on purpose to reject a request, but not one of the language's own errors. */
const MISTAKE = /^(Type|Range|Reference|Syntax)Error\b/;

const TITLES = {
  handler: { title: 'exception in a handler' },
  call: { title: 'invalid call' },
  uncaught: { title: 'uncaught exception' },
};

/** Reports the first exception that the code didn't intend. If the run ended in one, shows what triggered it. */
export function firstException(run: FailedRun<unknown>): Finding[] {
  const isMistake = ({ where, error }: Threw): boolean => where !== 'handler' || MISTAKE.test(error);
  const first = factsOf(run, 'threw').find(isMistake);
  if (first === undefined) {
    // A clerk's invalid result names no node, but it follows the last reply.
    const { kind, node = factsOf(run, 'returned').at(-1)?.node ?? '' } = run.violation;
    return kind === 'crash'
      ? paragraph([describeRejection(run, node) ?? describeTrigger(run, node, run.endMs)])
      : [];
  }
  const { node, atMs, where, method, error } = first;
  // The innermost frame is often a helper that got a bad argument.
  const frame = first
    .stack()
    .split('\n', 2)
    .map((line) => line.trim())
    .join(', ');
  const place = frame === '' ? '' : say('place', { frame });
  const sentences = [say(`threw/${where}`, { node, method, error, place }), describeTrigger(run, node, atMs)];
  return paragraph(sentences, [], { ...TITLES[where], at: first });
}

/** The Host's errors have none of the student's frames, so this finds the call that has just failed. */
function describeRejection(
  { violation, endMs, waits = [] }: FailedRun<unknown>,
  node: NodeId,
): Sentence | undefined {
  const wait = waits.findLast((one) => one.node === node && one.ended?.atMs === endMs);
  const { call, error, lines: [line] = [] } = wait ?? {};
  const hasFailed =
    call === undefined
      ? error !== undefined
      : wait?.kind === 'call' || (wait?.kind === 'reply' && call.reply?.error !== undefined);
  if (wait === undefined || line === undefined || !hasFailed || ('stack' in violation && violation.stack))
    return undefined;
  const values = {
    node,
    name: call === undefined ? (wait.name ?? '') : methodOf(call),
    at: formatMs((call ?? wait).atMs),
  };
  return say('just failed', { ...values, place: say('place', { frame: line.name }) });
}

/** A service's command says more than the Raft message that happened to commit it. */
function describeTrigger(run: FailedRun<unknown>, node: NodeId, atMs: number): Sentence | undefined {
  const { index = 0, command } =
    factsOf(run, 'applied').findLast((one) => one.node === node && one.atMs === atMs) ?? {};
  if (isNested(command)) return say('just applied', { node, index, command: quote(command) });
  const message = messageAt(run, node, atMs);
  return message && describeMessage(message);
}
