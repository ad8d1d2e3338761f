import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Threw } from '../trace/record.ts';
import { describeMessage } from './calls.ts';
import { factsOf, messageAt } from './facts.ts';
import { paragraph } from './paragraph.ts';
import { say } from './words.ts';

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
    const { kind, node = '' } = run.violation;
    const message = kind === 'crash' ? messageAt(run, node, run.endMs) : undefined;
    return paragraph([message && describeMessage(message)]);
  }
  const { node, atMs, where, method, error } = first;
  // The innermost frame is often a helper that got a bad argument.
  const frame = first
    .stack()
    .split('\n', 2)
    .map((line) => line.trim())
    .join(', ');
  const place = frame === '' ? '' : say('place', { frame });
  const message = messageAt(run, node, atMs);
  const sentences = [
    say(`threw/${where}`, { node, method, error, place }),
    message && describeMessage(message),
  ];
  return paragraph(sentences, [], { ...TITLES[where], at: first });
}
