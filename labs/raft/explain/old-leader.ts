import { describeDeposed, describeMessage, successorOf } from '@lockstep/test-harness/explain';
import type { Finding, Received, Returned } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** A server that claims to lead a minority may have won its election fairly, and never have stepped down. */
export function oldLeader(run: LogRun): Finding[] {
  const { violation, endMs, servers } = run;
  const { node = '', phrase } = violation;
  if (phrase?.id !== 'raft/election needs a majority/claims') return [];
  const won = successorOf(run, servers, { node, atMs: endMs });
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
