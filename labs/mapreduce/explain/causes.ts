import { formatMs } from '@lockstep/test-harness/suite';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Watch } from '../src/watch.ts';
import { say } from '../src/words.ts';

/* Explanations of wrong results, from what `Watch` has seen. */

/** How many input files a message names. */
const MAX_FILES = 5;

/** How many characters of a key or a record a message shows. */
const SHOWN = 60;

/** Quotes a key or a record so that an empty string, quotes and line breaks are visible. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > SHOWN ? `${text.slice(0, SHOWN)}…` : text);
}

/** Lists the input files that a key's values come from. */
export function describeSources({ facts }: Watch, key: string): Sentence[] {
  const all = [...(facts?.sourcesOf(key) ?? [])].map(([file, count]) => say('values from', { file, count }));
  const parts = all.length > MAX_FILES ? [...all.slice(0, MAX_FILES), '…'] : all;
  return all.length === 0 ? [] : [say('sources', { parts })];
}

/** If the output of a map task isn't available, returns the reason. */
export function missingMapOutput({ progress, again, wiped }: Watch): Sentence | undefined {
  const { done = 0, total = 0 } = progress?.map ?? {};
  if (done < total) return say('maps not done', { done, total });
  return wiped !== undefined && again === undefined ? say('output lost', { node: wiped, total }) : undefined;
}

/** Explains a reduce call that got too few values. */
export function whyValuesLost(watch: Watch, key: string): Sentence[] {
  const { facts } = watch;
  const missing = missingMapOutput(watch);
  if (missing !== undefined) return [missing];
  return [
    ...describeSources(watch, key),
    ...(facts?.app.compare === undefined ? [] : [say('own order', {})]),
  ];
}

/**
 * Lists where pairs may have been lost on their way to the output `path`, whose keys are sorted and grouped correctly.
 * It's empty unless reduce got too few values although all map output was available.
 */
export function wherePairsWent(watch: Watch, path: string): Sentence[] {
  const { reduceInput, committed, facts } = watch;
  if (!reduceInput.hasLostValues) return [];
  const others = [...committed].filter((one) => one !== path).length;
  // The pairs can only be in another partition if that partition's output hasn't been checked yet.
  const isLast = others + 1 >= (facts?.job.reduceTasks ?? 1);
  return [say('values lost', {}), ...(isLast ? [] : [say('other partition', {})])];
}

/** Explains values or counts that appear more often than in a sequential run. */
export function whyCountedTwice({ again, interrupted }: Watch): Sentence {
  if (again === undefined) return say('nothing ran twice', {});
  const { path, first, second } = again;
  const times = { firstAt: formatMs(first.atMs), secondAt: formatMs(second.atMs) };
  const ran = say('ran twice', { path, first: first.node, second: second.node, ...times });
  if (interrupted?.phase !== 'map') return say('use one attempt', { ran });
  const { node, atMs, item } = interrupted;
  return say('discard failed attempts', { node, at: formatMs(atMs), record: quoted(item) });
}

/** Names an input file whose empty lines were never passed to map. Skipping them would make a counter too low. */
export function whyCountedLess(
  watch: Watch,
  records: Readonly<Record<string, readonly string[]>>,
): Sentence | '' {
  const file = Object.keys(records).find(
    (path) => records[path]?.includes('') && !watch.mapped.has(`${path} `),
  );
  return file === undefined ? '' : say('empty lines skipped', { file });
}

/** Explains a counter that has wrapped around at 32 bits. */
export function whyTruncated(count: number, expected: number): Sentence | undefined {
  const isCut = Math.abs(count - expected) >= 1 && (count === (expected | 0) || count === expected >>> 0);
  return isCut ? say('counter overflow', {}) : undefined;
}

/** Says which partition function should have placed a key. */
export function whyMisplaced({ facts }: Watch, key: string | undefined): Sentence | '' {
  if (facts === undefined) return '';
  if (facts.app.partition !== undefined)
    return say(key === '' ? 'own partition, empty key' : 'own partition', {});
  const isAscii = new TextEncoder().encode(key).length === (key ?? '').length;
  return say(isAscii ? 'default partition' : 'default partition, bytes', {});
}

/** Says what the coordinator reported before a map task first ran again, and what that suggests. */
export function whyMappedAgain(watch: Watch, crashed: readonly string[], timeoutMs: number): Sentence[] {
  if (watch.again === undefined) return [];
  const { path, first, second, workersDrop, mapsDrop } = watch.again;
  const times = { firstAt: formatMs(first.atMs), secondAt: formatMs(second.atMs) };
  const ran = say('ran twice', { path, first: first.node, second: second.node, ...times });
  if (crashed.includes(first.node)) return [ran, say('first crashed', { first: first.node })];
  const drop = (id: 'workers dropped' | 'maps dropped', change: typeof mapsDrop): Sentence[] =>
    change === undefined ? [] : [say(id, { ...change, at: formatMs(change.atMs) })];
  if (crashed.length > 0) {
    const others = say('others crashed', { first: first.node, crashed });
    return [ran, ...drop('maps dropped', mapsDrop), others];
  }
  const facts = [ran, say('none crashed', {})];
  if (workersDrop !== undefined)
    return [...facts, ...drop('workers dropped', workersDrop), say('check the timeout', { timeoutMs })];
  if (mapsDrop !== undefined)
    return [...facts, ...drop('maps dropped', mapsDrop), say('check the fetch', { timeoutMs })];
  return [...facts, say('check the assignment', { timeoutMs })];
}
