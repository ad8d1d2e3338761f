/*
 * Describes what a restart did to a server's state. If n2 votes twice in term 3, the row "n2 restarted with votedFor
 * undefined instead of n1" between the two votes shows that the mistake is in persistence, and not in the vote.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  contains,
  describeWrite,
  factsOf,
  isHarmlessLoss,
  nonEmptyGroups,
  observationsOf,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Stamp, DiskWriteFact } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import type { InspectedState } from '../src/seen.ts';
import { say } from './words.ts';

/** The fields of `inspect()` that must survive a crash. */
const PERSISTENT = ['currentTerm', 'votedFor', 'lastIndex', 'lastIncludedIndex', 'lastIncludedTerm'] as const;

/** How many writes before a crash a report shows. */
const MAX_WRITES = 2;

/**
 * Describes the last restart in a period that changed a server's state, or else its last one. The writes before it
 * show whether the state was never written or never read back.
 */
export function describeRestart(run: LogRun, node: NodeId, fromMs = 0, toMs = Infinity): Evidence[] {
  const boot = lastDamagingBoot(run, node, fromMs, toMs) ?? restartOf(run, node, fromMs, toMs);
  if (boot === undefined) return [];
  const writes = seemsIntact(run, node, boot.atMs) ? [] : lastWritesBefore(run, boot);
  const evidence: Evidence[] = writes.map((at) => ({ at, sentence: describeWrite(at) }));

  const changes = changesAt(run, boot) ?? [];
  const id = changes.length === 0 ? 'booted' : 'booted with changes';
  evidence.push({ at: boot, sentence: say(id, { node, changes }) });

  // A server that handles requests while it's still reading its disk acts on an empty state.
  if (toMs !== Infinity && !hasFinishedBooting(run, boot, toMs)) {
    evidence.push({ at: { atMs: toMs }, sentence: say('booting', { node }) });
  }
  return evidence;
}

function lastDamagingBoot(run: LogRun, node: NodeId, fromMs: number, toMs: number): Stamp | undefined {
  const boots = factsOf(run, 'boot').filter((boot) => boot.node === node);
  const inPeriod = boots.filter(({ atMs }) => atMs > fromMs && atMs <= toMs);
  return inPeriod.findLast((boot) => (changesAt(run, boot) ?? []).length > 0);
}

function hasFinishedBooting(run: LogRun, boot: Stamp, byMs: number): boolean {
  const statuses = observationsOf(run, 'status').filter(({ node }) => node === boot.node);
  return statuses.some(({ atMs }) => atMs >= boot.atMs && atMs <= byMs);
}

/** Returns the last write of each kind, newest first. Otherwise a run of entries would hide the write of the vote. */
function lastWritesBefore(run: LogRun, boot: Stamp): DiskWriteFact[] {
  const writes = factsOf(run, 'wrote').filter(({ node, atMs }) => node === boot.node && atMs < boot.atMs);
  const newestFirst = writes
    .filter((write) => write.entries.length > 0 && !isHarmlessLoss(run, write))
    .toReversed();
  const byKind = nonEmptyGroups(newestFirst, kindOfWrite);
  const vote = forgottenVote(run, boot);
  return byKind.slice(0, MAX_WRITES).map((ofKind) => {
    // If the vote was on the disk, the loss of a later write isn't why the server forgot it.
    const kept = ofKind.find(({ lostMs }) => lostMs === undefined);
    return vote !== undefined && kept !== undefined && contains(kept.entries, vote) ? kept : ofKind[0];
  });
}

/** Returns the vote that a server lacked after a restart, although it came back in the same term. */
function forgottenVote(run: LogRun, boot: Stamp): NodeId | undefined {
  const { before, after } = statesAround(run, boot);
  const isForgotten = after?.currentTerm === before?.currentTerm && after?.votedFor === undefined;
  return isForgotten ? before?.votedFor : undefined;
}

/** Writes are of one kind if their keys differ only in numbers, like `log/7` and `log/8`. */
function kindOfWrite({ entries }: DiskWriteFact): string {
  const stems = entries.map(([key]) => key.replace(/\d+/g, ''));
  return [...new Set(stems)].join();
}

/** Describes the restart of a failing server that hasn't got back to what it had applied before it crashed. */
export function failedRecovery(run: LogRun): Finding[] {
  const { node = '', kind } = run.violation;
  const boot = restartOf(run, node);
  if (boot === undefined || kind === 'budget' || seemsIntact(run, node)) return [];
  const statuses = observationsOf(run, 'status').filter((status) => status.node === node);
  const appliedBefore = statuses.findLast(({ atMs }) => atMs < boot.atMs)?.seen.applied ?? 0;
  // The run's last step is the failure itself, so it doesn't count as progress.
  const sinceBoot = statuses.filter(({ atMs }) => atMs >= boot.atMs && atMs < run.endMs);
  if (sinceBoot.some(({ seen }) => seen.applied >= appliedBefore)) return [];
  return [{ evidence: describeRestart(run, node, boot.atMs - 1) }];
}

/** True if `inspect()` showed the same state before and after a server's last restart up to `toMs`. */
export function seemsIntact(run: LogRun, node: NodeId, toMs = Infinity): boolean {
  const boot = restartOf(run, node, 0, toMs);
  return boot !== undefined && changesAt(run, boot)?.length === 0;
}

/** Compares `inspect()` before and after a restart. Returns `undefined` if either is unknown. */
export function changesAt(run: LogRun, boot: Stamp): Sentence[] | undefined {
  const { before, after } = statesAround(run, boot);
  if (before === undefined || after === undefined) return undefined;
  // A later term shows that the server has moved on since it read its state.
  if (after.currentTerm > before.currentTerm) return undefined;

  const changes: Sentence[] = [];
  for (const field of PERSISTENT) {
    // Unless the algorithm keeps its log, a restarted server may show only the part that it knows to be chosen.
    if (field === 'lastIndex' && run.settings['keepsLog'] === false) continue;
    const old = String(before[field]);
    const now = String(after[field]);
    if (old !== now) changes.push(say('changed', { field, old, now }));
  }
  return changes;
}

function statesAround(run: LogRun, boot: Stamp): Record<'before' | 'after', InspectedState | undefined> {
  const states = observationsOf(run, 'inspected').filter(({ node }) => node === boot.node);
  return {
    before: states.findLast(({ atMs }) => atMs < boot.atMs)?.seen,
    after: states.find(({ atMs }) => atMs >= boot.atMs)?.seen,
  };
}
