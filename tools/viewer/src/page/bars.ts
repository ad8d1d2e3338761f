/** An operation's interval, with the first row of its lane that was free when it started. */
export interface Operation {
  readonly lane: number;
  readonly row: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly text: string;
}

/** A bar on the timeline. It stands for `count` operations, and has the text of the first one. */
export interface Bar extends Operation {
  readonly count: number;
}

/**
 * Fits operations into `rows` rows per lane, so that no two bars overlap. Operations that overlap in the last row
 * share one bar.
 *
 * @param operations sorted by their start.
 */
export function barsOf(operations: readonly Operation[], rows: number): Bar[] {
  const bars: Bar[] = [];
  const latest = new Map<number, number>();
  for (const operation of operations) {
    const row = Math.min(operation.row, rows - 1);
    const index = row === rows - 1 ? latest.get(operation.lane) : undefined;
    const shared = index === undefined ? undefined : bars[index];
    if (index !== undefined && shared !== undefined && operation.fromUs < shared.toUs) {
      bars[index] = { ...shared, toUs: Math.max(shared.toUs, operation.toUs), count: shared.count + 1 };
      continue;
    }
    if (row === rows - 1) latest.set(operation.lane, bars.length);
    bars.push({ ...operation, row, count: 1 });
  }
  return bars;
}
