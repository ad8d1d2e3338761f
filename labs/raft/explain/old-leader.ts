import { describeDeposed, describeMessage, paragraph, roleAt, rolesOf } from '@lockstep/test-harness/explain';
import type { Finding, Received, Returned } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun } from './leads.ts';
import { say } from './words.ts';

/** A server that claims to lead a minority may have won its election fairly, and never have stepped down. */
export function oldLeader(run: LogRun): Finding[] {
  const {
    violation: { node = '', phrase },
    endMs,
    servers,
  } = run;
  if (phrase?.id !== 'raft/election needs a majority/claims') return [];
  const { term = Infinity } = roleAt(run, node, endMs) ?? {};
  const [won] = [...rolesOf(run).values()]
    .flat()
    .filter((role) => role.isLeader && role.term > term)
    .sort((a, b) => a.atMs - b.atMs);
  if (won === undefined) return [];
  const last = run.facts.findLast(
    (fact): fact is Received | Returned =>
      fact.node === node &&
      fact.atMs > won.atMs &&
      (fact.kind === 'received' || (fact.kind === 'returned' && fact.isInTime)),
  );
  const heard =
    last === undefined
      ? say('heard nothing', { node })
      : say('heard last', { at: formatMs(last.atMs), what: describeMessage(last) });
  const wrong = { title: "old leader doesn't step down", at: { node: '', atMs: endMs, event: 0 } };
  const stall = { kind: 'stall', sinceMs: won.atMs, waiting: [node, won.node] } as const;
  const found = paragraph([...describeDeposed(run, servers, { node, atMs: endMs }), heard], [last], wrong);
  return last === undefined ? found.map((finding) => ({ ...finding, stall })) : found;
}
