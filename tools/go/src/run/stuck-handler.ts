import { leadOf, type FailedRun, type Finding, type Stall } from '@lockstep/test-harness/explain';
import { STUCK_MS } from './server.ts';
import { say } from './words.ts';

/** Finds a handler that a stalled clerk is still waiting for, and quotes the line at which it's blocked. */
export function stuckHandler(run: FailedRun): Finding[] {
  const open = (run.waits ?? []).filter(({ ended }) => ended === undefined);
  const waiting = leadOf<Stall>(run, 'stall')?.waiting;
  for (const { call, node } of run.violation.kind === 'liveness' ? open : []) {
    const at = call?.received;
    if (at === undefined || call?.reply !== undefined || waiting?.includes(node) === false) continue;
    const wait = open.find((one) => one.isHandler === true && one.node === at.node && one.atMs >= at.atMs);
    if (wait === undefined || run.endMs - at.atMs < STUCK_MS) continue;
    const seconds = Math.floor((run.endMs - at.atMs) / 1000);
    const summary = say('handler stuck', { node: at.node, caller: node, method: at.call.method, seconds });
    const blocked = { at: wait, sentence: say('handler blocks', { node: at.node }), line: wait.lines[0] };
    return [{ summary, evidence: [blocked], rule: say('Call waits', {}) }];
  }
  return [];
}
