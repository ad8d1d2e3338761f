/*
 * Shows the crash and the restart behind a safety violation. For example, a server acknowledges a value before its
 * write is durable. A crash discards that write, and after the restart the server reads its disk without the value.
 */
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { LostValue } from '../../suite/verdict.ts';
import type { DiskReadFact, Stamp, DiskWriteFact } from '../../trace/record.ts';
import { deliveriesOf, describeWrite, isHarmlessLoss } from '../copies.ts';
import { factsOf, leadOf, namedIn, restartAfter, restartOf } from '../facts.ts';
import { hasString } from '../store/data.ts';
import { contains, quote, quoteBriefly } from '../values.ts';
import { describeUse, noteAt } from './step.ts';
import { say } from './words.ts';

const MAX_READS = 3;

/**
 * Shows the crash that lost a write of the failing value or key. Without one, it shows the failing node's first restart
 * after it got that value, or else its last restart.
 */
export function relevantRestart(run: FailedRun<unknown>, findings: readonly Finding[]): Finding[] {
  if (run.violation.kind !== 'safety') return [];
  const text = leadOf<LostValue>(run, 'lost')?.text;
  const isCauseKnown = findings.some(({ summary }) => summary !== undefined);
  const write = lostWrite(run, text, isCauseKnown);
  const loss = { evidence: describeLoss(run, write) };

  const boot = restartToShow(run, write, text);
  if (boot === undefined) return [loss];
  const restart = !isShown(boot, findings) && { at: boot, sentence: say('restarted', { node: boot.node }) };
  const evidence = [restart, describeDiskReads(run, boot, isCauseKnown), ...describeDeviceReads(run, boot)];
  return [loss, { evidence }];
}

function restartToShow(
  run: FailedRun<unknown>,
  write: DiskWriteFact | undefined,
  text: string | undefined,
): Stamp | undefined {
  const { node = '' } = run.violation;
  let lastHadValue: Stamp | undefined = write;
  if (write === undefined && text !== undefined) lastHadValue = deliveriesOf(run, text, node).at(-1);
  const nextRestart = lastHadValue && restartAfter(run, lastHadValue);
  return nextRestart ?? restartOf(run, node);
}

/** Finds the write, of those that a crash discarded, that most likely matters. It prefers the failing node's. */
function lostWrite(
  run: FailedRun<unknown>,
  text: string | undefined,
  isCauseKnown: boolean,
): DiskWriteFact | undefined {
  const latestOf = (writes: readonly DiskWriteFact[]): DiskWriteFact | undefined =>
    writes.findLast(({ node }) => node === run.violation.node) ?? writes.at(-1);

  const ofValue = text === undefined ? [] : lostWritesOfValue(run, text);
  if (ofValue.length > 0) return latestOf(ofValue);

  // A disk that kept a later write is in a state that the code never had.
  const ofKey = lostWritesOfKey(run).filter((write) => !isHarmlessLoss(run, write));
  const overtaken = ofKey.filter((write) => laterWriteKept(run, write) !== undefined);
  if (overtaken.length > 0) return latestOf(overtaken);

  // Any other write of the key is only a guess, which would distract from a known cause.
  if (text !== undefined || isCauseKnown) return undefined;
  return latestOf(ofKey);
}

/** A value that the node has stored all the same, in another write, isn't lost. */
function lostWritesOfValue(run: FailedRun<unknown>, text: string): DiskWriteFact[] {
  const writes = factsOf(run, 'wrote').filter(({ entries }) => contains(entries, text));
  const kept = writes.filter(({ lostMs }) => lostMs === undefined);
  const holders = new Set(kept.map(({ node }) => node));
  return writes.filter(({ node }) => !holders.has(node));
}

/** Returns the discarded writes that mention the violation's key. */
function lostWritesOfKey(run: FailedRun<unknown>): DiskWriteFact[] {
  const key = namedIn(run.violation, 'key');
  if (typeof key !== 'string') return [];
  const { replicationScopes = [] } = run;
  return factsOf(run, 'wrote').filter(({ scope, entries, lostMs }) => {
    // A replicated log recovers a lost write from the other servers.
    if (lostMs === undefined || replicationScopes.includes(scope)) return false;
    return entries.some(([name, value]) => name.split(/[/:.]/).includes(key) || hasString(value, key));
  });
}

/** Returns a later write that survived the crash which discarded this one. */
function laterWriteKept(run: FailedRun<unknown>, lost: DiskWriteFact): DiskWriteFact | undefined {
  const writes = factsOf(run, 'wrote');
  const restartEvent = restartAfter(run, lost)?.event ?? Infinity;
  return writes.slice(writes.indexOf(lost)).find(({ node, event, lostMs, entries }) => {
    const isBeforeCrash = node === lost.node && event < restartEvent;
    return isBeforeCrash && lostMs === undefined && entries.length > 0;
  });
}

function describeLoss(run: FailedRun<unknown>, lost: DiskWriteFact | undefined): Evidence[] {
  if (lost === undefined) return [];
  const rows = [noteAt(lost, describeWrite(lost))];
  const kept = laterWriteKept(run, lost);
  if (kept !== undefined) {
    const key = quote(kept.entries[0]?.[0]);
    rows.push(noteAt(kept, say('later write kept', { node: kept.node, key })));
  }
  return rows;
}

function isShown(boot: Stamp, findings: readonly Finding[]): boolean {
  const rows = findings.flatMap(({ evidence = [] }) => evidence);
  return rows.some((row) => row && 'at' in row && row.at === boot);
}

/** Keeps the facts of the node that booted, from that boot to its next. */
function sinceBoot<T extends Stamp>(run: FailedRun<unknown>, boot: Stamp, facts: readonly T[]): T[] {
  const nextBootMs = restartAfter(run, boot)?.atMs ?? Infinity;
  return facts.filter(({ node, atMs }) => node === boot.node && atMs >= boot.atMs && atMs < nextBootMs);
}

/** Lists the keys that a node read after a restart. The reader may notice the one that it forgot. */
function describeDiskReads(run: FailedRun<unknown>, boot: Stamp, isCauseKnown: boolean): Evidence | false {
  const reads = sinceBoot(run, boot, factsOf(run, 'read'));
  const [firstRead] = reads;
  if (firstRead === undefined) return false;
  const keys = reads.slice(0, MAX_READS).map(quoteKey);
  if (reads.length > MAX_READS) keys.push('…');
  // Beside a known cause, a quoted line would send the reader to innocent code.
  const line = isCauseKnown ? undefined : firstRead.lines?.[0];
  return { at: boot, line, sentence: say('read', { node: boot.node, keys }) };
}

function quoteKey({ key, isPrefix }: DiskReadFact): string {
  return quote(isPrefix ? `${key}*` : key);
}

/** Shows what a node read from its devices while it recovered, which ends with its first message. */
function describeDeviceReads(run: FailedRun<unknown>, boot: Stamp): Evidence[] {
  const [firstRequest] = sinceBoot(run, boot, factsOf(run, 'sent'));
  const [firstReply] = sinceBoot(run, boot, factsOf(run, 'replied'));
  const recoveredMs = Math.min(firstRequest?.atMs ?? Infinity, firstReply?.atMs ?? Infinity);
  const calls = sinceBoot(run, boot, factsOf(run, 'used'));
  const reads = calls.filter(({ atMs, result }) => atMs <= recoveredMs && result !== undefined);
  return reads.slice(-MAX_READS).map((read) => {
    const sentence = say('read a device', { what: describeUse(read), result: quoteBriefly(read.result) });
    return { at: read, sentence };
  });
}
