import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import { cut } from '../trace/bounded.ts';
import { NAMED_PARTS } from './footprint.ts';
import type { Records } from './records.ts';
import { say } from './words.ts';

/** How much of each log entry a list quotes. The beginning shows what kind of entry it is. */
export const ENTRY_CHARACTERS = 60;

/**
 * Says whether a server had applied a write that its replica had acknowledged. Returns nothing if we can't find the
 * value in any command that the replica applied.
 */
export function describeApplied(
  { applied, boots }: Pick<Records, 'applied' | 'boots'>,
  value: string,
  other: NodeId,
  { node, atMs: readMs }: { readonly node: NodeId; readonly atMs: number },
): Sentence[] {
  const { index } = applied.find((one) => one.node === other && one.command.includes(value)) ?? {};
  if (index === undefined) return [];
  const bootMs = boots.findLast((one) => one.node === node && one.atMs <= readMs)?.atMs ?? 0;
  const own = applied.filter((one) => one.node === node && one.atMs >= bootMs && one.atMs <= readMs);
  const reached = own.find((one) => one.index >= index);
  if (reached === undefined) return [say('not applied yet', { node, index })];
  const values = { node, other, index, at: formatMs(reached.atMs) };
  if (!reached.command.includes(value)) return [say('applied through a snapshot', values)];
  const earlier = own
    .filter((one) => one.index < index)
    .map((one) => say('applied entry', { index: one.index, command: cut(one.command, ENTRY_CHARACTERS) }));
  if (earlier.length > 2 * NAMED_PARTS) return [say('applied already', values)];
  const log =
    earlier.length === 0 ? say('applied nothing before', { node }) : say('applied before', { node, earlier });
  return [say('applied already', values), log];
}
