/* Shortens the changes of counters and flags, which would otherwise fill a range. */
import type { HistoryEntry } from '@lockstep/test-harness/trace';

const FLAG: readonly unknown[] = ['false', 'true'];

/** Joins the changes that one line makes to a number in one step: `0 → 1` and `1 → 2` become `0 → 2`. */
export function withCountersJoined(entries: readonly HistoryEntry[]): HistoryEntry[] {
  const joined: HistoryEntry[] = [];
  const positions = new Map<string, number>();
  for (const entry of entries) {
    const { kind, atUs, node, name, stack, before, after = '' } = entry;
    const key = `${atUs} ${node} ${name} ${stack[0]}`;
    const position = positions.get(key) ?? joined.length;
    const earlier = joined[position];
    const isCounter = kind === 'change' && /^-?\d+$/.test(after);
    if (isCounter && earlier !== undefined && earlier.after === before) {
      joined[position] = { ...earlier, after };
      continue;
    }
    if (isCounter) positions.set(key, joined.length);
    joined.push(entry);
  }
  return joined;
}

/** Drops the changes of a flag that one step sets and clears again, such as `isApplying`. No other step sees them. */
export function withoutTransientFlags(entries: readonly HistoryEntry[]): HistoryEntry[] {
  const flips = entries.filter(({ before, after }) => FLAG.includes(before) && FLAG.includes(after));
  const flags = Map.groupBy(flips, ({ atUs, node, name }) => `${atUs} ${node} ${name}`).values();
  const blinks = new Set(flags.filter((all) => all[0]?.before === all.at(-1)?.after).flatMap((all) => all));
  return entries.filter((entry) => !blinks.has(entry));
}
