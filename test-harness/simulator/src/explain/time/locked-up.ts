import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Wait } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { outagesOf } from '../outages.ts';
import { say } from '../words.ts';

/** Correct code holds a lock, or waits while it boots, for far less than this, in ms. */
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
    !wasPaused(run, node, atMs);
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

/** Finds a node whose factory doesn't return. The factory's own `await` is among the oldest that nothing awaits. */
export function stuckInBoot(run: FailedRun<unknown>): Finding[] {
  const { violation, endMs, booting = [], waits = [] } = run;
  const roots = waits
    .filter(({ kind, node, lines }) => kind === 'await' && lines.length === 1 && booting.includes(node))
    .filter(({ node, atMs }) => endMs - atMs >= STUCK_MS && !wasPaused(run, node, atMs))
    .sort((a, b) => a.atMs - b.atMs);
  const node = roots[0]?.node;
  if (node === undefined || violation.kind !== 'liveness') return [];
  const evidence = roots
    .filter((one) => one.node === node)
    .map(({ atMs, lines: [line] }) => ({ at: { atMs }, line, sentence: say('waiting/await', { node }) }));
  return [{ summary: say('stuck in boot', { node }), evidence: evidence.slice(0, 3) }];
}

function wasPaused(run: FailedRun<unknown>, node: string, sinceMs: number): boolean {
  return outagesOf(run).some((one) => one.kind === 'paused' && one.node === node && one.toMs > sinceMs);
}
