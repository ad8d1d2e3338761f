import {
  largestFirst,
  measurementOf,
  methodOf,
  paragraph,
  roleAt,
  type Finding,
} from '@lockstep/test-harness/explain';
import { timesLed } from './campaigns.ts';
import type { LogRun } from './leads.ts';
import { say } from './words.ts';

/** How many senders a report names. */
const MAX_SENDERS = 3;

/** Says in which roles the servers made the calls that exceeded a limit, unless a first-time leader made them all. */
export function senders(run: LogRun): Finding[] {
  const { unit, items = [] } = measurementOf(run) ?? {};
  const [calls] = largestFirst(
    items.filter((item) => item.kind === 'sent'),
    methodOf,
  );
  if (calls === undefined || unit !== 'calls') return [];
  const roles = calls.flatMap(({ node, atMs }) => roleAt(run, node, atMs) ?? []);
  const groups = largestFirst(roles, ({ node, isLeader }) => `${node} ${isLeader}`).slice(0, MAX_SENDERS);
  return paragraph(
    groups.map(({ 0: { node, isLeader }, length: count }) => {
      const times = timesLed(run, node);
      if (isLeader) return times > 1 && say('led often', { node, times });
      return say(times > 0 ? 'sent as a former leader' : 'sent as another', {
        node,
        count,
        method: methodOf(calls[0]),
      });
    }),
  );
}
