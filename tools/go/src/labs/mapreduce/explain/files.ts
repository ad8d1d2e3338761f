/*
 * Finds what went wrong with a file. The usual case: a late worker creates `mr-0-1` again, which empties it, just
 * before a reduce reads it. That's why the paper writes to a temporary file, and then renames it (§3.3).
 */
import { historyOf } from '@lockstep/test-harness/explain';
import type { Finding } from '@lockstep/test-harness/explain';
import { say } from '../words.ts';
import { actionRow, actionsOf, isFault, type ObservedAction, type Run } from './actions.ts';

/** How many steps of a file's history a report shows. */
const MAX_STEPS = 5;

/** How strongly each kind of change suggests that a file is the damaged one. */
const SUSPICION = { discardedData: 100, afterLastRead: 10, other: 1 };

/** A step that discarded a file's data. */
interface Loss {
  readonly at: ObservedAction;
  /** The crash of the same process after that step. */
  readonly crash: ObservedAction | undefined;
}

/** Returns the file that is the likeliest to show the cause: one that lost data, or changed after it was read. */
export function likeliestDamaged(run: Run, paths: readonly string[]): string | undefined {
  const deeds = actionsOf(run);
  const distinct = [...new Set(paths)];
  return distinct.sort((a, b) => suspicionOf(deeds, b) - suspicionOf(deeds, a))[0];
}

function suspicionOf(deeds: readonly ObservedAction[], path: string): number {
  const lastReadMs = deeds.findLast((deed) => isReadOf(deed, path))?.atMs ?? 0;
  let suspicion = 0;
  for (const { seen, atMs } of changesOf(deeds, path)) {
    if (seen.isSuspect === true) suspicion += SUSPICION.discardedData;
    else if (atMs > lastReadMs) suspicion += SUSPICION.afterLastRead;
    else suspicion += SUSPICION.other;
  }
  return suspicion;
}

/** Finds two files with one input's values for a key, both of which were read for a call of Reduce. */
export function readTwice(run: Run, paths: readonly string[], reduce: ObservedAction): Finding | undefined {
  const deeds = deedsUntil(run, reduce);
  const copies: { path: string; read: ObservedAction; write: ObservedAction }[] = [];
  for (const path of new Set(paths)) {
    const read = lastReadFor(deeds, path, reduce);
    const write = changesOf(deeds, path).findLast(({ seen }) => deeds[seen.task]?.seen.step === 'Map');
    if (read !== undefined && write !== undefined) copies.push({ path, read, write });
  }
  const [first] = copies;
  if (first === undefined) return undefined;
  const { task } = first.write.seen;
  // One attempt may spread a key's values over several files.
  const second = copies.find(({ write }) => write.seen.task !== task);
  if (second === undefined) return undefined;

  const fault = deeds.find((deed) => isFault(deed) && deed.seen.task === task);
  const input = deeds[task]?.seen.subject ?? '';
  const steps = [first.write, fault, second.write, first.read, second.read, reduce];
  return {
    summary: say('read twice', { name: input, files: [first.path, second.path] }),
    evidence: steps.map((deed) => deed && actionRow(deed)),
  };
}

/** Finds a read, for a call of Reduce, of a file that only a killed attempt at a map had touched. */
export function readLeftover(
  run: Run,
  paths: readonly string[],
  reduce: ObservedAction,
): Finding | undefined {
  const deeds = deedsUntil(run, reduce);
  for (const path of paths) {
    const read = lastReadFor(deeds, path, reduce);
    const changes = changesOf(deeds, path);
    const write = changes.at(-1);
    if (read === undefined || write === undefined) continue;
    const { task } = write.seen;
    // A renamed file is complete, and so may be one that another attempt wrote to.
    if (changes.some(({ seen }) => seen.to || seen.task !== task)) continue;
    const crash = deeds.find(({ seen }) => seen.step === 'crash' && seen.task === task);
    // Only a later attempt shows that the killed one didn't count.
    if (crash === undefined || !wasMappedAgain(deeds, task)) continue;
    const summary = say('read leftover', { node: read.node, name: path });
    return { summary, evidence: [write, crash, read].map(actionRow) };
  }
  return undefined;
}

function wasMappedAgain(deeds: readonly ObservedAction[], task: number): boolean {
  const input = deeds[task]?.seen.subject;
  return deeds.slice(task + 1).some(({ seen }) => seen.step === 'Map' && seen.subject === input);
}

/** Lists a file's history. If a step discarded data for good, or until `reader` needed it, that step is the mistake. */
export function fileHistory(run: Run, path: string | undefined, reader?: ObservedAction): Finding[] {
  if (path === undefined) return [];
  const deeds = actionsOf(run);
  const untilMs = reader?.atMs ?? Infinity;
  const changes = changesOf(deeds, path).filter(({ atMs }) => atMs <= untilMs);
  const history = historyOf(run, path, { most: MAX_STEPS });
  const loss = lastLoss(deeds, changes);
  if (loss !== undefined && !isHarmless(loss, changes, reader))
    return [describeLoss(deeds, changes, loss), ...history];

  // No step is provably wrong, but the faults that hit the file's writers may explain its history.
  const writerTasks = new Set(changes.map(({ seen }) => seen.task));
  const faults = deeds.filter((deed) => isFault(deed) && writerTasks.has(deed.seen.task));
  return [...history, { evidence: faults.slice(-2).map(actionRow) }];
}

function lastLoss(deeds: readonly ObservedAction[], changes: readonly ObservedAction[]): Loss | undefined {
  const at = changes.findLast(({ seen }) => seen.isSuspect === true);
  if (at === undefined) return undefined;
  const crashes = deeds.filter(({ seen }) => seen.step === 'crash' && seen.pid === at.seen.pid);
  return { at, crash: crashes.find(({ atMs }) => atMs >= at.atMs) };
}

function isHarmless(
  { at, crash }: Loss,
  changes: readonly ObservedAction[],
  reader: ObservedAction | undefined,
): boolean {
  const later = changes.slice(changes.indexOf(at) + 1);
  // A process that crashed may have written only a part of the data again.
  const rewrites = later.filter(({ seen }) => seen.step === 'write' || seen.step === 'rename');
  if (rewrites.some(({ seen }) => seen.pid !== crash?.seen.pid)) return true;

  // A worker may remove the files that it has read itself, unless it then crashes in that task.
  const isFinalRemoval = at.seen.step === 'remove' && later.length === 0;
  const crashedInTask = crash?.seen.task === at.seen.task;
  const isNeededByAnother = reader !== undefined && reader.seen.pid !== at.seen.pid;
  return isFinalRemoval && !crashedInTask && !isNeededByAnother;
}

function describeLoss(
  deeds: readonly ObservedAction[],
  changes: readonly ObservedAction[],
  { at, crash }: Loss,
): Finding {
  const values = { node: at.node, what: at.seen.text };
  const wrong = { title: 'a file lost its data', at };
  if (crash !== undefined)
    return { summary: say('data lost in a crash', values), evidence: [actionRow(crash)], wrong };
  const lostWrite = changes[changes.indexOf(at) - 1];
  const removal = lostWrite && removedInput(deeds, lostWrite, at);
  return { summary: say('data lost', values), evidence: [removal && actionRow(removal)], wrong };
}

/**
 * Finds where the worker that made `write` went on to remove a file that it had read, before `loss`. A second attempt
 * at its task then finds no input, and replaces the good output with an empty one.
 */
function removedInput(
  deeds: readonly ObservedAction[],
  write: ObservedAction,
  loss: ObservedAction,
): ObservedAction | undefined {
  const workerDeeds = deeds.filter(({ seen, atMs }) => seen.pid === write.seen.pid && atMs < loss.atMs);
  const reads = workerDeeds.filter(({ seen, atMs }) => seen.isRead === true && atMs < write.atMs);
  const inputs = new Set(reads.map(({ seen }) => seen.path));
  const removals = workerDeeds.filter(({ seen, atMs }) => seen.step === 'remove' && atMs > write.atMs);
  return removals.find(({ seen }) => inputs.has(seen.path));
}

function deedsUntil(run: Run, last: ObservedAction): ObservedAction[] {
  return actionsOf(run).filter(({ atMs }) => atMs <= last.atMs);
}

/** Returns the last read of a file by the process that called Reduce. */
function lastReadFor(
  deeds: readonly ObservedAction[],
  path: string,
  reduce: ObservedAction,
): ObservedAction | undefined {
  return deeds.findLast((deed) => isReadOf(deed, path) && deed.seen.pid === reduce.seen.pid);
}

function isReadOf({ seen }: ObservedAction, path: string): boolean {
  return seen.isRead === true && seen.path === path;
}

/** Returns the operations that changed a file, including renames from and to its name. */
function changesOf(deeds: readonly ObservedAction[], path: string): ObservedAction[] {
  const operations = deeds.filter(({ seen }) => seen.path === path || seen.to === path);
  return operations.filter(({ seen }) => seen.isRead !== true);
}
