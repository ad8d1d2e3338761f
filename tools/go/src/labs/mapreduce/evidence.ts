/* Finds the entries of a journal that show how the output went wrong. */
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Job } from './job.ts';
import { quoted, type Entry } from './journal.ts';
import { say } from './words.ts';

/** How far a key got. */
export interface Trail {
  readonly finding?: Sentence;
  /** The call of Map or Reduce that got the wrong arguments. */
  readonly cause?: Entry;
  /** The file whose history shows why. */
  readonly path?: string | undefined;
}

/** Finds a fault that ended the last attempt at a task whose results are missing. */
export function abandonedTask({ journal, folder }: Job): Entry | undefined {
  if (folder.isComplete) return undefined;
  return journal.find(({ kind, pid, task, subject }) => {
    // Before an RPC, and once it opens another file, a worker may be past the task.
    if (
      (kind !== 'crash' && kind !== 'stop') ||
      task === undefined ||
      subject === 'open' ||
      subject === 'call'
    )
      return false;
    const isSame = (one: Entry): boolean => one.kind === task.kind && one.subject === task.subject;
    const later = journal.slice(journal.indexOf(task) + 1);
    return (
      !later.some((one) => isSame(one) || (one.pid === pid && one.kind === 'open')) &&
      // A late worker's task was someone else's by then.
      !journal.some(
        (one) =>
          one.pid === pid &&
          one.kind === 'resume' &&
          (one.atMs > task.atMs || journal.filter(isSame).length > 1),
      )
    );
  });
}

/** Finds the step in a file's history that discarded data for good, or at least until a reduce needed it. */
export function lossIn(
  history: readonly Entry[],
  reduce: Entry | undefined,
): { readonly loss: Entry; readonly crash: Entry | undefined } | undefined {
  const past = history.filter(({ atMs }) => atMs <= (reduce?.atMs ?? Infinity));
  const at = past.findLastIndex(({ isSuspect }) => isSuspect === true);
  const [loss, later] = [past[at], past.slice(at + 1)];
  if (loss === undefined) return undefined;
  const crash = later.find(({ kind, pid }) => kind === 'crash' && pid === loss.pid);
  const isRewritten = later.some(
    ({ kind, pid }) => (kind === 'write' || kind === 'rename') && pid !== crash?.pid,
  );
  const isCleanup =
    loss.kind === 'remove' && later.length === 0 && (reduce === undefined || reduce.pid === loss.pid);
  return isRewritten || isCleanup ? undefined : { loss, crash };
}

/** Follows the first wrong key of the output back through Reduce, the intermediate files and Map. */
export function traceKey(job: Job): Trail | undefined {
  const { journal, folder } = job;
  const { key = '', paths = [] } = folder.difference() ?? {};
  const group = folder.groups.get(key);
  const wrongMap = journal.find(
    ({ kind, subject = '', data }) =>
      kind === 'Map' && data !== undefined && data[0] !== folder.inputs.get(subject),
  );
  if (wrongMap !== undefined) {
    const [size, [name = '']] = [folder.inputs.get(wrongMap.subject ?? '')?.length, folder.inputs.keys()];
    return {
      cause: wrongMap,
      finding:
        size === undefined ? say('trail/name', { name: quoted(name) }) : say('trail/contents', { size }),
    };
  }
  const damaged = fatalFile(job);
  if (damaged !== undefined) return { path: damaged };
  if (group === undefined) return { path: paths.at(-1) };
  const reduces = journal.filter(({ kind, subject }) => kind === 'Reduce' && subject === key);
  const right = group
    .map(({ value }) => value)
    .sort()
    .join();
  const wrong = reduces.findLast(({ data }) => data !== undefined && data.toSorted().join() !== right);
  const word = new RegExp(`(?<![A-Za-z])${key}(?![A-Za-z])`);
  const writes = journal.filter(({ kind, data = [] }) => kind === 'write' && word.test(data.join('')));
  const values = { key: quoted(key), count: group.length };
  if (reduces.length > 0 && wrong === undefined) {
    const path =
      paths.at(-1) ??
      finalName(
        job,
        writes.findLast(({ task }) => task?.kind === 'Reduce'),
      );
    return { finding: say(path === undefined ? 'trail/not written' : 'trail/right values', values), path };
  }
  const unmapped = [...folder.inputs.keys()].filter(
    (input) => !journal.some(({ kind, subject }) => kind === 'Map' && subject === input),
  );
  if (unmapped.length > 0)
    return { finding: say('trail/not mapped', { count: unmapped.length, name: unmapped[0] ?? '' }) };
  // The indexer's values name their inputs.
  const odd = group.find(
    ({ value, input }) => value === input && wrong?.data?.filter((one) => one === value).length !== 1,
  );
  const sources = writes.filter(
    ({ task }) =>
      task?.kind === 'Map' && (wrong === undefined || odd === undefined || task.subject === odd.input),
  );
  const path = likeliest(
    job,
    sources.flatMap((write) => finalName(job, write) ?? []),
  );
  if (
    job.counts.Reduce === undefined &&
    !journal.some(({ kind, subject }) => kind === 'open' && subject === path)
  )
    return { finding: say('trail/no reduces', {}) };
  if (wrong === undefined) return { finding: say('trail/not reduced', values), path };
  const times = wrong.data?.filter((one) => one === odd?.value).length ?? 0;
  const id =
    odd === undefined ? 'trail/values' : times === 0 ? 'trail/value missing' : 'trail/value repeated';
  return { cause: wrong, finding: say(id, { ...values, name: odd?.input ?? '', times }), path };
}

/** Returns what happened to a path, with the faults of the processes that were using it. */
export function historyOf({ journal }: Job, path: string): Entry[] {
  const own = journal.filter(({ subject, to }) => subject === path || to === path);
  // A process that fails to read a file is often restarted, and fails again.
  const uses = own.filter((one, i) => one.kind !== 'open' || String(one.text) !== String(own[i - 1]?.text));
  // A fault matters if its process used the file in the same task, the one before or the one after.
  const isNear = ({ kind, pid, task }: Entry): boolean =>
    (kind === 'crash' || kind === 'stop') &&
    uses.some(
      (use) => use.pid === pid && (use.task === task || use.task === task?.task || use.task?.task === task),
    );
  const kept = new Set(uses);
  return journal.filter((entry) => kept.has(entry) || isNear(entry));
}

/** A worker that dies of a damaged file loses all of its task's keys, including those from other files. */
function fatalFile(job: Job): string | undefined {
  const exit = job.journal.find(({ kind, isSuspect }) => kind === 'exit' && isSuspect === true);
  const { kind, subject = '' } = job.journal.findLast((one) => one.pid === exit?.pid && one !== exit) ?? {};
  return kind === 'open' && lossIn(historyOf(job, subject), exit) !== undefined ? subject : undefined;
}

function finalName({ journal }: Job, write: Entry | undefined): string | undefined {
  return (
    write &&
    (journal.findLast(({ inode, to }) => inode === write.inode && to !== undefined)?.to ?? write.subject)
  );
}

/** Prefers a file that lost data, then one that changed after its last reading, and then one with a long history. */
function likeliest(job: Job, paths: readonly string[]): string | undefined {
  const ranked = [...new Set(paths)].slice(0, 40).map((path) => {
    const history = historyOf(job, path);
    const losses = history.filter(({ isSuspect }) => isSuspect).length;
    return { path, rank: 100 * losses + 2 * Number(history.at(-1)?.kind !== 'open') + history.length };
  });
  return ranked.sort((a, b) => b.rank - a.rank)[0]?.path;
}
