import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/test-harness/suite';
import { say } from './words.ts';

/** A call to `setMembers`. */
export interface Change {
  readonly node: NodeId;
  readonly atMs: number;
  readonly members: readonly NodeId[];
  /** The number of the change. */
  readonly change: number;
  /** True if the call returned although the server had written nothing to disk. */
  readonly isUnwritten: boolean;
}

/** How many membership changes a report lists. */
const LISTED = 3;

/**
 * Explains a missed bound. If the newest membership change wasn't stored, it reports that instead of the `hints`.
 * The timeline shows the latest changes.
 */
export function explainWithChanges(
  changes: readonly Change[],
  hints: readonly Sentence[],
): { readonly why?: Sentence; readonly events: readonly Pick<Change, 'node' | 'atMs'>[] } {
  const parts = describeChanges(changes, hints);
  const events = changes.slice(-LISTED).map(({ node, atMs }) => ({ node, atMs }));
  return { ...(parts.length === 0 ? {} : { why: say('sentences', { parts }) }), events };
}

/** Returns the sentences of {@link explainWithChanges}. */
export function describeChanges(changes: readonly Change[], hints: readonly Sentence[]): Sentence[] {
  const [newest] = changes.toSorted((a, b) => b.change - a.change);
  if (newest === undefined) return [...hints];
  const parts = changes
    .slice(-LISTED)
    .map(({ node, members, change }) => say('membership change', { node, members, change }));
  const { node, members, change, isUnwritten } = newest;
  const call = say('membership call', { members, change });
  return [
    ...(isUnwritten ? [say('change not stored', { node, call })] : hints),
    say('membership changes', { parts }),
  ];
}
