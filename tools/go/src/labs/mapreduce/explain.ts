/* Goes back from a wrong key through Reduce, the intermediate files and Map, or from a stuck job to its last task. */
import { contains, describeCall, factsOf, groupBy, historyOf, leadOf } from '@lockstep/test-harness/explain';
import { observationsOf, outcomesOf, quote, quoteBriefly, stepOf } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, Observed, Sent } from '@lockstep/test-harness/explain';
import { CLOSED } from './calls.ts';
import { COORDINATOR } from './job.ts';
import { quoted, type Seen, type WrongKey } from './steps.ts';
import { isAbout, say } from './words.ts';

type Run = FailedRun<Seen>;
type Deed = Observed<Seen & { readonly kind: 'deed' }>;

/** Explains the failure of a run's last job. */
export function explainJob(whole: Run): Finding[] {
  const startMs = observationsOf(whole, 'job').at(-1)?.atMs ?? 0;
  const run = { ...whole, facts: whole.facts.filter(({ atMs }) => atMs >= startMs) };
  const { violation } = run;
  const deeds = observationsOf(run, 'deed');
  const calls = deeds.filter(({ seen }) => seen.step === 'Map' || seen.step === 'Reduce');
  const warnings = { evidence: observationsOf(run, 'warning').map(({ seen }) => seen.text) };
  const phase = leadOf(run, 'phase');
  const listed = (some: readonly Deed[]): Finding[] => [{ evidence: some.map(rowOf) }];
  const ofPhase = calls.filter(({ seen }) => seen.step === phase?.['name']);
  if (phase !== undefined) return idleWorker(run, ofPhase) ?? listed(ofPhase.slice(0, 4));
  if (isAbout(violation, 'full disk')) return listed(deeds.filter(({ seen }) => seen.path).slice(-2));
  if (isAbout(violation, 'repeated work') || leadOf(run, 'circles') !== undefined) {
    const [most = []] = groupBy(calls, ({ seen }) => seen.subject).sort((a, b) => b.length - a.length);
    return [{ evidence: most.slice(0, 2).flatMap((call) => [callBefore(run, call), rowOf(call)]) }, warnings];
  }
  const lead = leadOf<WrongKey>(run, 'key');
  const cause = lead === undefined ? [] : (abandonedTask(run) ?? wrongMap(run) ?? wrongKey(run, lead));
  const isStuck = violation.kind === 'liveness';
  const last = deeds.findLast(({ seen }) => seen.step === (isStuck ? 'exit' : 'done'));
  const end = [...lateReport(run), ...(isStuck ? lastCalls(run) : []), last && rowOf(last)];
  // If Reduce got the right values, then the RPCs carried what its task needed.
  const isFed = cause.some(({ summary }) => summary?.id === say('result damaged', { key: '' }).id);
  // Many workers fail harmlessly once they run out of tasks, so a step that damaged the key comes first.
  const isProven = cause.some(({ wrong }) => wrong !== undefined);
  const damagedMs = (lead && wrongReduce(run, lead))?.atMs ?? Infinity;
  const exit = earlyExit(run)
    .filter(({ wrong }) => isStuck || (wrong?.at.atMs ?? 0) < damagedMs)
    .map((found) => (isProven ? { evidence: found.evidence ?? [] } : found));
  const stuck = isAbout(violation, 'job completion') && !isProven ? stuckTask(run) : [];
  // A stuck map is the reason why the reduces never began.
  const isSymptom = stuck.length > 0 && cause[0]?.summary?.id === say('no reduces', {}).id;
  return [...exit, ...(isSymptom ? [] : cause), ...stuck, { evidence: end }, isFed ? {} : warnings];
}

/** If one worker made all of a phase's calls, shows what the other did instead. */
function idleWorker(run: Run, calls: readonly Deed[]): Finding[] | undefined {
  const [first, last] = [calls[0], calls.at(-1)];
  if (!first || !last || calls.some(({ node }) => node !== first.node)) return undefined;
  const isOthers = ({ node, atMs }: Deed | Sent): boolean =>
    node !== first.node && node !== COORDINATOR && atMs < last.atMs;
  const call = factsOf(run, 'sent').findLast(isOthers);
  const exit = observationsOf(run, 'deed').find((one) => isOthers(one) && one.seen.step === 'exit');
  const summary = say('one worker', { node: first.node, name: first.seen.step });
  const isHeld =
    call && call.atMs < (calls.at(-2) ?? last).atMs && (call.reply?.atMs ?? Infinity) > last.atMs;
  const row = isHeld
    ? { at: call, sentence: say('call held', { node: call.node, method: call.method }) }
    : call && callRow(call);
  return [{ summary, evidence: [callBefore(run, first), rowOf(first), row, exit && rowOf(exit)] }];
}

/** Finds the first process that failed or exited before the job was over. */
function earlyExit(run: Run): Finding[] {
  const exits = observationsOf(run, 'deed').filter(({ seen }) => seen.step === 'exit');
  const overMs = exits.find(({ node }) => node === COORDINATOR)?.atMs ?? Infinity;
  const failure = exits.find(({ seen, atMs }) => atMs <= overMs && seen.isSuspect === true);
  const at = failure ?? (isAbout(run.violation, 'completion') ? exits[0] : undefined);
  if (at === undefined) return [];
  const { node, seen } = at;
  const wrong = { title: failure ? 'a process failed' : 'early exit', at };
  const summary = say('ended early', { node, what: seen.text });
  return [{ summary, evidence: [callBefore(run, at), rowOf(at)], wrong }];
}

/** Finds a fault that ended the last attempt at a task. */
function abandonedTask(run: Run): Finding[] | undefined {
  const deeds = observationsOf(run, 'deed');
  // A worker that fails by itself may have had the task.
  if (deeds.some(({ seen }) => seen.step === 'exit' && seen.isSuspect === true)) return undefined;
  for (const fault of deeds.filter(isFault)) {
    const { pid, subject } = fault.seen;
    const task = deeds[fault.seen.task];
    // Before an RPC, and once it opens another file, a worker may be past the task.
    if (task === undefined || subject === 'open' || subject === 'call') continue;
    const { step: name, subject: argument = '' } = task.seen;
    const attempts = deeds.filter(({ seen }) => seen.step === name && seen.subject === argument);
    const own = deeds.filter(({ seen }) => seen.pid === pid);
    // A late worker's task was someone else's by then.
    const isLate = attempts.length > 1 && own.some(({ seen }) => seen.step === 'resume');
    const wentOn = own.some(({ seen, atMs }) => atMs > task.atMs && ['open', 'resume'].includes(seen.step));
    if (isLate || wentOn || attempts.at(-1) !== task) continue;
    const summary = say('never redone', { node: fault.node, name, argument: quoted(argument) });
    const wrong = { title: 'task never redone', at: fault, blame: false };
    return [{ summary, evidence: [callBefore(run, task), rowOf(task), rowOf(fault)], wrong }];
  }
  return undefined;
}

/** A request for a task, and what the worker's machine did until its next request. */
interface Assignment {
  readonly call: Sent;
  readonly reply: string;
  readonly deeds: readonly Deed[];
  /** Its first call of Map or Reduce. */
  readonly work: Deed | undefined;
  /** The worker is still running, and has never asked for another task. */
  readonly isKept: boolean;
}

/** Methods can have any name. Unlike a ping or a report, a request for a task gets many different replies. */
function assignmentsOf(run: Run): Assignment[] {
  const replyOf = ({ reply }: Sent): string => quote(reply?.value, 400);
  const variety = (calls: readonly Sent[]): number => new Set(calls.map(replyOf)).size;
  const [calls = []] = groupBy(factsOf(run, 'sent'), ({ method }) => method).sort(
    (a, b) => variety(b) - variety(a),
  );
  const all = observationsOf(run, 'deed');
  const assignments = groupBy(calls, ({ node }) => node).flatMap((own) => {
    const left = all.filter(({ node }) => node === own[0].node);
    return own.toReversed().map((call, i) => {
      const deeds = left.splice(left.findLastIndex(({ atMs }) => atMs <= call.atMs) + 1);
      const work = deeds.find(({ seen }) => seen.step === 'Map' || seen.step === 'Reduce');
      const isKept = i === 0 && !deeds.some(({ seen }) => seen.step === 'exit' || seen.step === 'crash');
      return { call, reply: replyOf(call), deeds, work, isKept };
    });
  });
  return assignments.filter(({ call }) => call.reply).sort((a, b) => a.call.atMs - b.call.atMs);
}

/** Finds the last task that a worker kept, that a crash ended for good, or that keeps being assigned. */
function stuckTask(run: Run): Finding[] {
  const all = assignmentsOf(run);
  // A worker with several goroutines may also work after a reply that tells it to wait, but rarely after the first.
  const tasks = groupBy(all, ({ reply }) => reply).filter(
    (same) => same[0].deeds.length > 0 && same.some(({ work }) => work),
  );
  // A reply may have an attempt's number, so equal work also means the same task.
  const attemptsOf = ({ reply, work }: Assignment): Assignment[] =>
    all.filter(
      (one) =>
        one.reply === reply ||
        (work &&
          one.deeds.some(({ seen }) => seen.step === work.seen.step && seen.subject === work.seen.subject)),
    );
  const isCutShort = ({ deeds, call }: Assignment): boolean => {
    const crash = deeds.find(({ seen }) => seen.step === 'crash');
    // Before a request for the next task, the worker may have reported this one.
    const done = deeds.findLast(({ seen }) => seen.path !== undefined) ?? call;
    return crash !== undefined && (lastCallBefore(run, crash)?.atMs ?? 0) < done.atMs;
  };
  const isOpen = (one: Assignment): boolean =>
    one.isKept ||
    !one.work ||
    isCutShort(one) ||
    (one.call.atMs > halfwayMs(run) && attemptsOf(one).length > 1);
  const last = tasks
    .flatMap((same) => same.slice(-1))
    .sort((a, b) => b.call.atMs - a.call.atMs)
    .find((one) => isOpen(one) && attemptsOf(one).at(-1) === one);
  if (last === undefined) return [];
  const attempts = attemptsOf(last);
  const { node, reply } = last.call;
  const values = { node, task: quoteBriefly(reply?.value), count: attempts.length };
  const shown = new Set([attempts.findLast(({ work }) => work) ?? last, last]);
  const evidence = [...shown].flatMap(({ call, deeds }) => [callRow(call), ...deeds.slice(-2).map(rowOf)]);
  return [{ summary: say(attempts.length > 1 ? 'task repeated' : 'task kept', values), evidence }];
}

/** Finds a call of Map with a wrong name or wrong contents, or an input without any call. */
function wrongMap(run: Run): Finding[] | undefined {
  const inputs = new Map(Object.entries(observationsOf(run, 'job').at(-1)?.seen.inputs ?? {}));
  const maps = observationsOf(run, 'deed').filter(({ seen }) => seen.step === 'Map');
  const wrong = maps.find(({ seen }) => seen.values?.[0] !== inputs.get(seen.subject ?? ''));
  const missing = [...inputs.keys()].find((input) => !maps.some(({ seen }) => seen.subject === input));
  if (wrong === undefined)
    return missing ? [{ summary: say('input not mapped', { name: missing }) }] : undefined;
  const { subject = '' } = wrong.seen;
  const [example = ''] = inputs.keys();
  const values = { node: wrong.node, name: quoted(subject), example, size: inputs.get(subject)?.length ?? 0 };
  const summary = say(inputs.has(subject) ? 'wrong contents' : 'wrong name', values);
  return [{ summary, evidence: [callBefore(run, wrong), rowOf(wrong)] }];
}

/** Finds the last call of Reduce for the key with other values than Map returned. */
function wrongReduce(run: Run, { key, group }: WrongKey): Deed | undefined {
  const right = group.map(({ value }) => value).sort();
  return observationsOf(run, 'deed').findLast(
    ({ seen }) =>
      seen.step === 'Reduce' && seen.subject === key && seen.values?.toSorted().join() !== right.join(),
  );
}

function wrongKey(run: Run, lead: WrongKey): Finding[] {
  const { key, paths, group } = lead;
  const deeds = observationsOf(run, 'deed');
  // A worker that dies of a damaged file loses all of its task's keys, including those from other files.
  const exit = deeds.find(({ seen }) => seen.step === 'exit' && seen.isSuspect === true);
  const opened = deeds.findLast((one) => one.seen.pid === exit?.seen.pid && one !== exit);
  if (opened?.seen.step === 'open') return fileHistory(run, opened.seen.path, exit);
  if (group.length === 0) return fileHistory(run, paths.at(-1));
  const word = new RegExp(`(?<![A-Za-z])${key}(?![A-Za-z])`);
  const writes = groupBy(observationsOf(run, 'written'), (write) => `${write.seen.file} ${write.seen.task}`)
    .filter((same) => word.test(same.map(({ seen }) => seen.data).join('')))
    .map(([{ seen, atMs }]) => {
      const rename = deeds.find((one) => one.atMs >= atMs && one.seen.path === seen.file && one.seen.to);
      return { task: deeds[seen.task]?.seen, path: rename?.seen.to ?? seen.file };
    });
  const reduces = deeds.filter(({ seen }) => seen.step === 'Reduce' && seen.subject === key);
  const wrong = wrongReduce(run, lead);
  const values = { key: quoted(key), expected: group.length, count: wrong?.seen.values?.length ?? 0 };
  if (reduces.length > 0 && wrong === undefined) {
    const path = paths.at(-1) ?? writes.findLast(({ task }) => task?.step === 'Reduce')?.path;
    const summary = say(path === undefined ? 'result not written' : 'result damaged', values);
    return [...fileHistory(run, path), { summary }];
  }
  // The indexer's values name their inputs.
  const timesOf = (value: string): number => wrong?.seen.values?.filter((one) => one === value).length ?? 1;
  const odd = group.find(({ value, input }) => value === input && timesOf(value) !== 1);
  const sources = writes.filter(({ task }) => task?.step === 'Map' && (!odd || task.subject === odd.input));
  // A file that lost data, or that changed after it was read, is the likeliest to show the cause.
  const rankOf = (path: string): number => {
    const readMs = deeds.findLast(({ seen }) => seen.isRead === true && seen.path === path)?.atMs ?? 0;
    const weigh = ({ seen, atMs }: Deed): number => (seen.isSuspect ? 100 : atMs > readMs ? 10 : 1);
    return changesOf(deeds, path).reduce((sum, change) => sum + weigh(change), 0);
  };
  const [path] = [...new Set(sources.map((one) => one.path))].sort((a, b) => rankOf(b) - rankOf(a));
  if (!deeds.some(({ seen }) => seen.step === 'Reduce' || (seen.isRead === true && seen.path === path)))
    return [{ summary: say('no reduces', {}) }];
  const bySource = groupBy(sources, ({ task }) => task?.subject).map((same) => same.map((one) => one.path));
  const [twice] =
    wrong && values.count > values.expected ? bySource.flatMap((files) => readTwice(run, files, wrong)) : [];
  if (twice !== undefined) return [twice];
  const [leftover] = wrong ? writes.flatMap((write) => readLeftover(run, write.path, wrong)) : [];
  const fault = !odd ? 'other values' : timesOf(odd.value) === 0 ? 'value missing' : 'value repeated';
  const summary = say(wrong === undefined ? 'key not reduced' : fault, { ...values, name: odd?.input ?? '' });
  const isUnwritten = odd !== undefined && sources.length === 0 && writes.length > 0;
  const unwritten = isUnwritten && say('key not written', { key: values.key, name: odd.input });
  const rows = wrong === undefined ? [] : [callBefore(run, wrong), rowOf(wrong)];
  const history = fileHistory(run, path, wrong);
  const isLoss = history.some((found) => found.wrong !== undefined);
  return [...(leftover && !isLoss ? [leftover] : history), { summary, evidence: [unwritten, ...rows] }];
}

/** Finds two files with one input's values for a key, both of which were read for a call of Reduce. */
function readTwice(run: Run, files: readonly string[], reduce: Deed): Finding[] {
  const deeds = observationsOf(run, 'deed').filter(({ atMs }) => atMs <= reduce.atMs);
  const copies = [...new Set(files)].flatMap((path) => {
    const read = deeds.findLast(
      ({ seen }) => seen.isRead && seen.path === path && seen.pid === reduce.seen.pid,
    );
    const write = changesOf(deeds, path).findLast(({ seen }) => deeds[seen.task]?.seen.step === 'Map');
    return read && write ? { path, read, write } : [];
  });
  // One attempt may spread a key's values over several files.
  const [first] = copies;
  const second = copies.find(({ write }) => write.seen.task !== first?.write.seen.task);
  if (first === undefined || second === undefined) return [];
  const { task } = first.write.seen;
  const fault = deeds.find((one) => isFault(one) && one.seen.task === task);
  const summary = say('read twice', {
    name: deeds[task]?.seen.subject ?? '',
    files: [first.path, second.path],
  });
  const steps = [first.write, fault, second.write, first.read, second.read, reduce];
  return [{ summary, evidence: steps.map((deed) => deed && rowOf(deed)) }];
}

/** Finds a read, for a call of Reduce, of a file that only a killed attempt at a map had touched. */
function readLeftover(run: Run, path: string, reduce: Deed): Finding[] {
  const deeds = observationsOf(run, 'deed').filter(({ atMs }) => atMs <= reduce.atMs);
  const read = deeds.findLast(
    ({ seen }) => seen.isRead && seen.path === path && seen.pid === reduce.seen.pid,
  );
  const changes = changesOf(deeds, path);
  const write = changes.at(-1);
  if (!read || !write || changes.some(({ seen }) => seen.to || seen.task !== write.seen.task)) return [];
  const { task } = write.seen;
  const crash = deeds.find(({ seen }) => seen.step === 'crash' && seen.task === task);
  // Only a later attempt shows that the killed one didn't count.
  const isRedone = deeds.some(
    ({ seen }, i) => i > task && seen.step === 'Map' && seen.subject === deeds[task]?.seen.subject,
  );
  if (crash === undefined || !isRedone) return [];
  const summary = say('read leftover', { node: read.node, name: path });
  return [{ summary, evidence: [write, crash, read].map(rowOf) }];
}

/** Lists a file's history. If a step discarded data for good, or until `reader` needed it, that step is the mistake. */
function fileHistory(run: Run, path: string | undefined, reader?: Deed): Finding[] {
  if (path === undefined) return [];
  const deeds = observationsOf(run, 'deed');
  const changes = changesOf(deeds, path).filter(({ atMs }) => atMs <= (reader?.atMs ?? Infinity));
  const history = historyOf(run, path, { most: 5 });
  const at = changes.findLast(({ seen }) => seen.isSuspect === true);
  const crashes = deeds.filter(({ seen }) => seen.step === 'crash');
  const crash = at && crashes.find(({ seen, atMs }) => seen.pid === at.seen.pid && atMs >= at.atMs);
  const later = at === undefined ? [] : changes.slice(changes.indexOf(at) + 1);
  const rewrites = later.filter(({ seen }) => seen.step === 'write' || seen.step === 'rename');
  const isRewritten = rewrites.some(({ seen }) => seen.pid !== crash?.seen.pid);
  const isRemoval = at?.seen.step === 'remove' && crash?.seen.task !== at.seen.task && later.length === 0;
  // A worker may remove the files that it has read itself.
  if (at === undefined || isRewritten || (isRemoval && (reader ?? at).seen.pid === at.seen.pid)) {
    const tasks = changes.map(({ seen }) => seen.task);
    const faults = deeds.filter((one) => isFault(one) && tasks.includes(one.seen.task));
    return [...history, { evidence: faults.slice(-2).map(rowOf) }];
  }
  const summary = say(crash ? 'data lost in a crash' : 'data lost', { node: at.node, what: at.seen.text });
  const removal = crash ? undefined : removedInput(deeds, changes[changes.indexOf(at) - 1], at);
  const evidence = [crash, removal].map((deed) => deed && rowOf(deed));
  return [{ summary, evidence, wrong: { title: 'a file lost its data', at } }, ...history];
}

/** Finds where the worker that made `write` went on to remove a file that it had read, before `loss`. */
function removedInput(deeds: readonly Deed[], write: Deed | undefined, loss: Deed): Deed | undefined {
  if (write === undefined) return undefined;
  const own = deeds.filter(({ seen, atMs }) => seen.pid === write.seen.pid && atMs < loss.atMs);
  const read = own.flatMap(({ seen, atMs }) => (seen.isRead && atMs < write.atMs ? seen.path : []));
  const removals = own.filter(({ seen, atMs }) => seen.step === 'remove' && atMs > write.atMs);
  return removals.find(({ seen }) => read.includes(seen.path));
}

function changesOf(deeds: readonly Deed[], path: string): Deed[] {
  return deeds.filter(({ seen }) => (seen.path === path || seen.to === path) && seen.isRead !== true);
}

/** Shows what the last worker that was late told the coordinator afterward. */
function lateReport(run: Run): (Evidence | undefined)[] {
  const deeds = observationsOf(run, 'deed');
  const resumed = deeds.findLast(({ seen }) => seen.step === 'resume');
  const stop = deeds.findLast(({ seen }) => seen.step === 'stop' && seen.pid === resumed?.seen.pid);
  const call = factsOf(run, 'sent').find(({ node, atMs }) => node === resumed?.node && atMs >= resumed.atMs);
  return stop && call ? [rowOf(stop), callRow(call)] : [];
}

/** Shows the replies that the workers kept getting in the second half of the job's time. */
function lastCalls(run: Run): (Evidence | undefined)[] {
  const calls = factsOf(run, 'sent').filter(({ reply }) => reply && !contains(reply.value, CLOSED));
  const late = calls.filter(({ atMs }) => atMs > halfwayMs(run));
  return late.length > 0 ? outcomesOf(run, late) : calls.slice(-2).map(callRow);
}

function halfwayMs({ facts, endMs }: Run): number {
  return ((facts[0]?.atMs ?? 0) + endMs) / 2;
}

function isFault({ seen }: Deed): boolean {
  return seen.step === 'crash' || seen.step === 'stop';
}

/** Shows a deed with its line and that line's callers. */
function rowOf(at: Deed): Evidence {
  const what = say('deed', { node: at.node, what: at.seen.text });
  return stepOf({ facts: [] }, { ...at, during: undefined }, what);
}

function lastCallBefore(run: Run, { node, atMs }: Deed): Sent | undefined {
  return factsOf(run, 'sent').findLast((one) =>
    node === COORDINATOR ? (one.received?.atMs ?? Infinity) <= atMs : one.node === node && one.atMs <= atMs,
  );
}

/** Shows the RPC that led to a worker's action, such as a task's assignment. */
function callBefore(run: Run, deed: Deed): Evidence | undefined {
  const call = lastCallBefore(run, deed);
  return call && callRow(call);
}

function callRow(at: Sent): Evidence {
  const { node, method, reply } = at;
  const isClosed = contains(reply?.value, CLOSED);
  return { at, sentence: isClosed ? say('call closed', { node, method }) : describeCall(at) };
}
