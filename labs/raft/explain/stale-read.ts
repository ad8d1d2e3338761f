import { factsOf, leadOf, paragraph, roleAt, rolesOf, type Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun, StaleRead } from './leads.ts';
import { say } from './words.ts';

/** Says whether the server behind a stale read had been deposed, and when a majority had last answered it. */
export function staleRead(run: LogRun): Finding[] {
  const lead = leadOf<StaleRead>(run, 'stale read');
  if (lead === undefined) return [];
  const { node, sinceMs, rule } = lead;
  const { term = 0 } = roleAt(run, node, sinceMs) ?? {};
  const [successor] = [...rolesOf(run).values()]
    .flat()
    .filter((role) => role.isLeader && role.term > term)
    .sort((a, b) => a.atMs - b.atMs);
  // A reply proves only that the server was the leader when it sent the request.
  const answered = factsOf(run, 'sent').filter(
    (call) => call.node === node && call.returned?.isInTime === true,
  );
  const latest = [...new Map(answered.map(({ to, atMs }) => [to, atMs])).values()].sort((a, b) => b - a);
  const confirmedMs = latest[Math.floor(run.servers.length / 2) - 1] ?? Infinity;
  return paragraph([
    successor &&
      say('deposed', {
        node,
        term,
        other: successor.node,
        later: successor.term,
        at: formatMs(successor.atMs),
      }),
    confirmedMs < sinceMs && say('unconfirmed', { node, time: formatMs(sinceMs - confirmedMs) }),
    rule,
  ]);
}
