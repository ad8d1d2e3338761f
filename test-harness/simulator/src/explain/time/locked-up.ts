import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Wait } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { outagesOf } from '../outages.ts';
import { say } from '../words.ts';

/** Correct code holds a lock for far less than this, in ms. */
const STUCK_MS = 1_000;

/** Finds the first server that has answered nothing since one of its goroutines began to wait for a lock. */
export function lockedUp(run: FailedRun<unknown>): Finding[] {
  const { violation, endMs, waits = [] } = run;
  const repliedMs = new Map(factsOf(run, 'replied').map(({ node, received }) => [node, received.atMs]));
  const isStuck = ({ on, ended, node, atMs }: Wait): boolean =>
    on === 'lock' &&
    ended === undefined &&
    endMs - atMs >= STUCK_MS &&
    (repliedMs.get(node) ?? 0) <= atMs &&
    // A stuck server can't make another one break a safety rule.
    (violation.kind === 'liveness' || violation.node === node) &&
    !outagesOf(run).some((one) => one.kind === 'paused' && one.node === node && one.toMs > atMs);
  for (const at of waits.filter(isStuck)) {
    const { node, atMs } = at;
    const { length: count } = factsOf(run, 'received').filter(
      (one) => one.node === node && one.atMs >= atMs && one.call.reply === undefined,
    );
    if (count === 0) continue;
    const title = violation.property === 'no deadlock' ? violation.property : 'stuck on a lock';
    const stall = { kind: 'stall', sinceMs: atMs, waiting: [node] } as const;
    const evidence = [say('unanswered', { node, count })];
    // A nil channel is a proven cause, so it opens the report.
    const wrong = waits.some((one) => one.node === node && one.isNil === true) ? undefined : { title, at };
    return [{ summary: say('stuck', { node }), evidence, wrong, stall }];
  }
  return [];
}
