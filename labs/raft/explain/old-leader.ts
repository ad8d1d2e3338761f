import { describeDeposed, describeMessage, roleAt, rolesOf } from '@lockstep/test-harness/explain';
import type { Finding, Received, Returned } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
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
  const [summary] = describeDeposed(run, servers, { node, atMs: endMs });
  const wrong = { title: "old leader doesn't step down", at: { node: '', atMs: endMs, event: 0 } };
  if (last !== undefined)
    return [{ summary, wrong, evidence: [{ at: last, sentence: describeMessage(last) }] }];
  const stall = { kind: 'stall', sinceMs: won.atMs, waiting: [node, won.node] } as const;
  return [{ summary, wrong, evidence: [say('heard nothing', { node })], stall }];
}
