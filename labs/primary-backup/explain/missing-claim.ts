/*
 * Explains a primary that stopped waiting for its backup without winning the next epoch.
 *
 * Its output breaks the Output Rule, but the advice to wait would be wrong: a crashed backup never acknowledges.
 */
import type { NodeId } from '@lockstep/api';
import { factsOf, noteAt, observationsOf, type Evidence, type Finding } from '@lockstep/test-harness/explain';
import type { EarlyOutput } from '../src/seen.ts';
import { messagesFrom } from './channel.ts';
import { epochOf, lastCall, wasCalled, type Run } from './service.ts';
import { say } from './words.ts';

/** Returns nothing if the primary had no reason to give up on its backup, and didn't try to. */
export function missingClaim(run: Run, early: EarlyOutput): Finding | undefined {
  const { node, backups, output, number } = early;
  const epoch = epochOf(run) + 1;
  const claim = lastCall(run, node, 'storage.testAndSet', epoch);
  const losses = backups.map((backup) => crashOf(run, backup) ?? unansweredCall(run, node, backup));
  if (!wasCalled(claim) && losses.includes(undefined)) return undefined;

  const what = say(output === 'packet' ? 'packet' : 'disk write', { number });
  return {
    summary: say('not claimed', { node, what, backup: backups[0] ?? '', epoch }),
    evidence: [...losses, claim],
    rule: say('rule/alone', {}),
  };
}

/** A server that crashed before it became the backup doesn't count. */
function crashOf(run: Run, backup: NodeId): Evidence | undefined {
  const joinedMs = observationsOf(run, 'has-backup').at(-1)?.atMs ?? 0;
  const crash = factsOf(run, 'crash').find(({ node, atMs }) => node === backup && atMs >= joinedMs);
  return crash && { at: crash, sentence: say('crashed', { node: backup }) };
}

/** Shows the first call that failed after the backup's last message. */
function unansweredCall(run: Run, node: NodeId, backup: NodeId): Evidence | undefined {
  const heardMs = messagesFrom(run, backup, node, run.endMs).at(-1)?.atMs ?? 0;
  const failed = factsOf(run, 'failed').find(
    ({ call, atMs }) => call.node === node && call.to === backup && atMs > heardMs,
  );
  return failed && noteAt(failed, say('no answer', { node, backup }));
}
