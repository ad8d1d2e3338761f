/*
 * The import paths `causes`, `idle-workers` and `unfinished`. These functions state what `Watch` has seen. A report
 * adds the rest from the record, whichever test fails.
 */
import type { JobProgress, NodeId } from '@lockstep/api';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import { quoted } from '../text.ts';
import type { Watch } from '../watch.ts';
import { say } from '../words.ts';

export { quoted };

/** Lists the input files that a key's values come from. */
export function describeSources({ facts }: Watch, key: string): Sentence[] {
  const all = [...(facts?.sourcesOf(key) ?? [])].map(([file, count]) => say('values from', { file, count }));
  const parts = all.length > 5 ? [...all.slice(0, 5), '…'] : all;
  return parts.length === 0 ? [] : [say('sources', { parts })];
}

/** If the output of a map task isn't available, returns the reason. */
export function missingMapOutput({ progress, again, wiped }: Watch): Sentence | undefined {
  const { done = 0, total = 0 } = progress?.map ?? {};
  if (done < total) return say('maps not done', { done, total });
  return wiped !== undefined && again === undefined ? say('output lost', { node: wiped, total }) : undefined;
}

/** Explains a reduce call that got too few values. */
export function whyValuesLost(watch: Watch, key: string): Sentence[] {
  const missing = missingMapOutput(watch);
  return missing === undefined ? describeSources(watch, key) : [missing];
}

/** Says that the pairs that an output lacks may be in another one, if that hasn't been checked yet. */
export function wherePairsWent({ committed, facts }: Watch, path: string): Sentence[] {
  const isOpen = new Set([...committed, path]).size < (facts?.job.reduceTasks ?? 1);
  return isOpen ? [say('other partition', {})] : [];
}

/** Names the first map task that ran twice. */
export function whyCountedTwice({ again }: Watch): Sentence {
  if (again === undefined) return say('nothing ran twice', {});
  const { path, first, second } = again;
  const times = { firstAt: formatMs(first.atMs), secondAt: formatMs(second.atMs) };
  return say('ran twice', { path, first: first.node, second: second.node, ...times });
}

/** Like {@link whyCountedTwice}, and says whether that task's first worker had crashed. */
export function whyMappedAgain(watch: Watch, crashed: readonly string[], _timeoutMs?: number): Sentence[] {
  const first = watch.again?.first.node;
  if (first === undefined) return [];
  return [whyCountedTwice(watch), ...(crashed.includes(first) ? [say('first crashed', { first })] : [])];
}

/** Names an input file whose empty lines were never passed to map. */
export function whyCountedLess(
  { mapped }: Watch,
  records: Readonly<Record<string, readonly string[]>>,
): Sentence | '' {
  const file = Object.keys(records).find((path) => records[path]?.includes('') && !mapped.has(`${path} `));
  return file === undefined ? '' : say('empty lines skipped', { file });
}

/** Explains a counter that has wrapped around at 32 bits. */
export function whyTruncated(count: number, expected: number): Sentence | undefined {
  const isCut = Math.abs(count - expected) >= 1 && (count === (expected | 0) || count === expected >>> 0);
  return isCut ? say('counter overflow', {}) : undefined;
}

/** Says which partition function should have placed a key. */
export function whyMisplaced({ facts }: Watch, _key?: string): Sentence | '' {
  return facts === undefined ? '' : say(facts.app.partition ? 'own partition' : 'default partition', {});
}

/** Lists the workers' restarts, if every worker has restarted and has made no map or reduce call since. */
export function describeIdle(watch: Watch, workers: readonly NodeId[]): Sentence | '' {
  const isIdle = (node: NodeId): boolean =>
    watch.restartsOf(node) > (watch.lastCalls.get(node)?.restarts ?? 0);
  const parts = workers.map((node) => say('restarts of', { node, count: watch.restartsOf(node) }));
  return workers.length > 0 && workers.every(isIdle) ? say('idle workers', { parts, recent: '' }) : '';
}

/** The state of a job that should be over. */
export interface Overdue {
  readonly watch: Watch;
  readonly progress: JobProgress;
  /** The workers that are up. */
  readonly up: readonly NodeId[];
  readonly nowMs: number;
  /** How long the job's slowest map or reduce call should take. */
  readonly slowestMs: number;
}

/** Names a call of map or reduce that never returned, or else the workers that are idle. */
export function whyUnfinished({ watch, up, nowMs, slowestMs }: Overdue): Sentence | '' {
  const call = [...watch.unfinished.values()].find(({ atMs }) => nowMs - atMs > slowestMs);
  if (call === undefined) return describeIdle(watch, up);
  return say('stuck', { node: call.node, phase: call.phase, of: call.of, at: call.atMs.toFixed(1) });
}
