import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Stall } from '../suite/verdict.ts';
import { describeCall, describeCalls, kindsOfCalls } from './calls.ts';
import { factsOf, leadOf, listNodes } from './facts.ts';
import { paragraph } from './paragraph.ts';
import { say } from './words.ts';

/** How many kinds of calls a report lists. */
const MAX_LISTED = 3;

/** Shows the replies that the waiting nodes kept getting during a wait that timed out, or their last call. */
export function stalledCalls(run: FailedRun<unknown>): Finding[] {
  const stall = leadOf<Stall>(run, 'stall');
  if (stall === undefined) return [];
  const { sinceMs, waiting = [] } = stall;
  const own = factsOf(run, 'sent').filter(({ node }) => waiting.length === 0 || waiting.includes(node));
  const halfwayMs = (sinceMs + run.endMs) / 2;
  const last = own.at(-1);
  if (last === undefined || last.atMs < halfwayMs) {
    const silence = say(waiting.length === 0 ? 'all silent' : 'silent', { nodes: listNodes(waiting) });
    return paragraph(last === undefined ? [] : [describeCall(last), silence]);
  }
  const answered = own.filter(({ atMs, reply }) => atMs >= sinceMs && reply !== undefined);
  // A kind of call that stopped early doesn't show why the wait went on.
  const kinds = kindsOfCalls(answered).filter((calls) => calls.some(({ atMs }) => atMs >= halfwayMs));
  return kinds.slice(0, MAX_LISTED).flatMap((calls) => paragraph([describeCalls(calls)]));
}
