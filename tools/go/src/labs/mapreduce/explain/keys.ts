/*
 * Goes back from a wrong key of the output. Say that "the" has the count 7 instead of 9. If Reduce got nine values, the
 * output file is at fault. If it got seven, we look at the intermediate files into which Map's values were written.
 */
import { observationsOf } from '@lockstep/test-harness/explain';
import type { Finding } from '@lockstep/test-harness/explain';
import { quoted, type WrongKey } from '../steps.ts';
import { say } from '../words.ts';
import { callBefore, actionRow, actionsOf, isFailure, type ObservedAction, type Run } from './actions.ts';
import { fileHistory, likeliestDamaged, readLeftover, readTwice } from './files.ts';

/** A file into which a task wrote the key. */
interface KeyFile {
  /** The call of Map or Reduce that came before the write. */
  readonly task: ObservedAction['seen'] | undefined;
  /** The file's name after the task's rename, if there was one. */
  readonly path: string;
}

/** An input whose value Reduce didn't get exactly once. */
interface Miscount {
  readonly input: string;
  readonly count: number;
}

/** What we know about a key that Reduce got wrong values for, or never got. */
interface KeyTrail {
  readonly lead: WrongKey;
  readonly reduce: ObservedAction | undefined;
  readonly miscount: Miscount | undefined;
  readonly files: readonly KeyFile[];
  /** The files of the maps that may be at fault. */
  readonly mapFiles: readonly KeyFile[];
}

/** Finds a call of Map with a wrong name or wrong contents, or an input without any call. */
export function wrongMap(run: Run): Finding | undefined {
  const job = observationsOf(run, 'job').at(-1);
  const inputs = new Map(Object.entries(job?.seen.inputs ?? {}));
  const names = [...inputs.keys()];
  const maps = actionsOf(run).filter(({ seen }) => seen.step === 'Map');
  const wrong = maps.find(({ seen }) => seen.values?.[0] !== inputs.get(seen.subject ?? ''));
  if (wrong === undefined) {
    const unmapped = names.find((name) => !maps.some(({ seen }) => seen.subject === name));
    return unmapped ? { summary: say('input not mapped', { name: unmapped }) } : undefined;
  }
  const { subject: name = '' } = wrong.seen;
  const size = inputs.get(name)?.length ?? 0;
  const values = { node: wrong.node, name: quoted(name), example: names[0] ?? '', size };
  const summary = say(inputs.has(name) ? 'wrong contents' : 'wrong name', values);
  return { summary, evidence: [callBefore(run, wrong), actionRow(wrong)] };
}

/** Finds the last call of Reduce for the key with other values than Map returned. */
export function wrongReduce(run: Run, { key, group }: WrongKey): ObservedAction | undefined {
  const values = group.map(({ value }) => value);
  // Reduce may get its values in any order.
  const expected = values.toSorted().join();
  return reducesOf(run, key).findLast(({ seen }) => seen.values?.toSorted().join() !== expected);
}

function reducesOf(run: Run, key: string): ObservedAction[] {
  return actionsOf(run).filter(({ seen }) => seen.step === 'Reduce' && seen.subject === key);
}

/** Explains a wrong key, given that Map was called correctly for every input. */
export function explainKey(run: Run, lead: WrongKey): Finding[] {
  const fatal = fatalFile(run);
  if (fatal !== undefined) return fatal;
  // Map never returned this key, so the output file is garbled.
  if (lead.group.length === 0) return fileHistory(run, lead.paths.at(-1));

  const files = filesWithKey(run, lead.key);
  const reduce = wrongReduce(run, lead);
  const gotRightValues = reduce === undefined && reducesOf(run, lead.key).length > 0;
  if (gotRightValues) return explainResult(run, lead, files);

  const miscount = reduce && findMiscount(lead, reduce);
  let mapFiles = files.filter(({ task }) => task?.step === 'Map');
  if (miscount !== undefined) mapFiles = mapFiles.filter(({ task }) => task?.subject === miscount.input);
  return explainValues(run, { lead, reduce, miscount, files, mapFiles });
}

/** A worker that dies of a damaged file loses all of its task's keys, including those from other files. */
function fatalFile(run: Run): Finding[] | undefined {
  const deeds = actionsOf(run);
  const failure = deeds.find(isFailure);
  if (failure === undefined) return undefined;
  const lastDeed = deeds.findLast((deed) => deed.seen.pid === failure.seen.pid && deed !== failure);
  if (lastDeed?.seen.step !== 'open') return undefined;
  return fileHistory(run, lastDeed.seen.path, failure);
}

/** We don't know the files' format, so we look for the key as a whole word. */
function filesWithKey(run: Run, key: string): KeyFile[] {
  const deeds = actionsOf(run);
  const word = new RegExp(`(?<![A-Za-z])${key}(?![A-Za-z])`);
  const files: KeyFile[] = [];
  // A buffer may end in the middle of the key, so we join what one task wrote to one file.
  const byWriter = Map.groupBy(observationsOf(run, 'written'), ({ seen }) => `${seen.file} ${seen.task}`);
  for (const writes of byWriter.values()) {
    const contents = writes.map(({ seen }) => seen.data).join('');
    const [first] = writes;
    if (first === undefined || !word.test(contents)) continue;
    const { file, task } = first.seen;
    const rename = deeds.find(({ seen, atMs }) => atMs >= first.atMs && seen.path === file && seen.to);
    files.push({ task: deeds[task]?.seen, path: rename?.seen.to ?? file });
  }
  return files;
}

/** Reduce got the right values, so its result was lost or damaged on the way to the output file. */
function explainResult(run: Run, lead: WrongKey, files: readonly KeyFile[]): Finding[] {
  const written = files.findLast(({ task }) => task?.step === 'Reduce');
  const path = lead.paths.at(-1) ?? written?.path;
  const summary = say(
    path === undefined ? 'result not written' : 'result damaged',
    countsOf(lead, undefined),
  );
  return [...fileHistory(run, path), { summary }];
}

/** The indexer's values name their inputs, so they show whose value is missing or repeated. */
function findMiscount({ group }: WrongKey, reduce: ObservedAction): Miscount | undefined {
  const { values } = reduce.seen;
  if (values === undefined) return undefined;
  for (const { value, input } of group) {
    if (value !== input) continue;
    const count = values.filter((received) => received === value).length;
    if (count !== 1) return { input, count };
  }
  return undefined;
}

/** Reduce got wrong values, or none, so something happened to the intermediate files. */
function explainValues(run: Run, trail: KeyTrail): Finding[] {
  const { reduce, files, mapFiles } = trail;
  const path = likeliestDamaged(run, pathsOf(mapFiles));
  if (!hasReducePhaseBegun(run, path)) return [{ summary: say('no reduces', {}) }];
  const duplicate = duplicateInput(run, trail);
  if (duplicate !== undefined) return [duplicate];

  const history = fileHistory(run, path, reduce);
  const hasLostData = history.some(({ wrong }) => wrong !== undefined);
  const leftover = reduce && readLeftover(run, pathsOf(files), reduce);
  const cause = leftover === undefined || hasLostData ? history : [leftover];
  return [...cause, describeValues(run, trail)];
}

function pathsOf(files: readonly KeyFile[]): string[] {
  return files.map(({ path }) => path);
}

function hasReducePhaseBegun(run: Run, intermediatePath: string | undefined): boolean {
  const isRead = ({ seen }: ObservedAction): boolean =>
    seen.isRead === true && seen.path === intermediatePath;
  return actionsOf(run).some((deed) => deed.seen.step === 'Reduce' || isRead(deed));
}

/** If Reduce got too many values, it may have read the output of two attempts at one map. */
function duplicateInput(run: Run, { lead, reduce, mapFiles }: KeyTrail): Finding | undefined {
  const { count, expected } = countsOf(lead, reduce);
  if (reduce === undefined || count <= expected) return undefined;
  for (const sameInput of Map.groupBy(mapFiles, ({ task }) => task?.subject).values()) {
    const finding = readTwice(run, pathsOf(sameInput), reduce);
    if (finding !== undefined) return finding;
  }
  return undefined;
}

/** Says how the values that Reduce got differ from the right ones. */
function describeValues(run: Run, { lead, reduce, miscount, files, mapFiles }: KeyTrail): Finding {
  const values = { ...countsOf(lead, reduce), name: miscount?.input ?? '' };
  // If no file at all shows the key, the solution may use a binary format.
  const isUnwritten = miscount !== undefined && mapFiles.length === 0 && files.length > 0;
  const unwritten = isUnwritten && say('key not written', { key: values.key, name: values.name });
  if (reduce === undefined) return { summary: say('key not reduced', values), evidence: [unwritten] };

  const evidence = [unwritten, callBefore(run, reduce), actionRow(reduce)];
  if (miscount === undefined) return { summary: say('other values', values), evidence };
  return { summary: say(miscount.count === 0 ? 'value missing' : 'value repeated', values), evidence };
}

function countsOf(
  { key, group }: WrongKey,
  reduce: ObservedAction | undefined,
): { key: string; expected: number; count: number } {
  return { key: quoted(key), expected: group.length, count: reduce?.seen.values?.length ?? 0 };
}
