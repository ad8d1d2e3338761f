/*
 * Explains a primary that gets no new backup (§3.1). That takes three steps, and we look for the first that is missing:
 * the primary takes a snapshot, a spare restores it, and the spare catches up with the log.
 */
import { factsOf, leadOf, observationsOf, stalledCalls } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Stall } from '@lockstep/test-harness/explain';
import type { MachineRecord } from '../judges/record.ts';
import { IN_PROGRESS_MS, isBehind } from './progress.ts';
import { lag } from './replay.ts';
import { describeCopy, describeRole, describeTakeover, roleOf, row } from './service.ts';
import type { Observation, Run } from './service.ts';
import { say } from './words.ts';

/** Explains why none of the other running servers has become the live machine's backup. */
export function noBackup(run: Run, live: MachineRecord, others: readonly MachineRecord[]): Finding[] {
  const copy = latestCopy(run, live, others);
  // If calls to a spare that has no copy keep timing out, the answered ones only distract.
  const waiting = others.filter((machine) => machine.copy === undefined).map(({ node }) => node);
  const recentMs = run.endMs - 2 * IN_PROGRESS_MS;
  const isBlocked = factsOf(run, 'failed').some(
    ({ call, atMs }) => atMs > recentMs && waiting.includes(call.to),
  );
  return isBlocked ? [copy] : [copy, ...stalledCalls(run)];
}

/** Says how far the latest copy got. The other spares add nothing to that. */
function latestCopy(run: Run, live: MachineRecord, others: readonly MachineRecord[]): Finding {
  const takeover = describeTakeover(run, live);
  // Copies from before both the takeover and the test's wait were for an earlier backup.
  const waitingSinceMs = leadOf<Stall>(run, 'stall')?.sinceMs ?? Infinity;
  const sinceMs = Math.min(takeover?.at?.atMs ?? 0, waitingSinceMs);
  const snapshots = observationsOf(run, 'saved').filter(
    ({ node, atMs }) => node === live.node && atMs >= live.liveSinceMs,
  );
  const restores = observationsOf(run, 'restored').filter(
    ({ node, atMs }) => atMs > live.liveSinceMs && others.some((machine) => machine.node === node),
  );
  const latest = restores.findLast(({ atMs }) => atMs >= sinceMs);
  const spare = others.find(({ node }) => node === latest?.node);

  if (spare === undefined) {
    const roles = others.slice(0, 2).map(({ node }) => describeRole(run, node));
    const hasSaved = snapshots.some(({ atMs }) => atMs >= sinceMs);
    if (!hasSaved) return { summary: say('not saved', { node: live.node }), evidence: [takeover, ...roles] };
    const evidence = [takeover, describeRepeatedSnapshots(snapshots), ...roles];
    return { summary: say('not restored', { node: live.node }), evidence };
  }

  const { node } = spare;
  const role = describeSparesRole(run, node);
  const sparesRestores = restores.filter((restore) => restore.node === node);
  const keepsRestoring = sparesRestores.filter(({ atMs }) => atMs >= sinceMs).length > 1;
  if (keepsRestoring) {
    const count = sparesRestores.length;
    const distinct = new Set(sparesRestores.map(({ seen }) => seen.hash)).size;
    const summary = say('restores', { node, count, repeats: count - distinct });
    return { summary, evidence: [takeover, describeRepeatedSnapshots(snapshots), role] };
  }

  const evidence = [role, ...describeCopy(run, spare)];
  if (spare.copy === undefined || !isBehind(run, spare, live)) return { evidence };
  const lagging = lag(run, spare);
  return { summary: lagging.summary, evidence: [...evidence, ...(lagging.evidence ?? [])] };
}

function describeRepeatedSnapshots(snapshots: readonly Observation<'saved'>[]): Evidence | undefined {
  const last = snapshots.at(-1);
  if (last === undefined || snapshots.length === 1) return undefined;
  return row(last, say('copies', { node: last.node, count: snapshots.length }));
}

/** The violation says that there is no backup, so the role "backup" needs a word of explanation. */
function describeSparesRole(run: Run, node: string): Evidence | undefined {
  const report = roleOf(run, node);
  if (report?.seen.role === 'backup') return row(report, say('calls itself backup', { node }));
  return describeRole(run, node);
}
