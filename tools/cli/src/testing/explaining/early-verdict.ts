import type { Text } from '@lockstep/sentences';
import type { Row } from '@lockstep/test-harness/runner';
import { localize, type Io } from '../../terminal/io.ts';
import { Progress } from '../../terminal/progress.ts';
import { earlyReport } from './last-failures.ts';

/** If a report takes longer than this, the verdict's own sentence comes first. */
const PATIENCE_MS = 1000;

/** Only a busy machine delays the report on a shorter run, and a verdict alone may point at the wrong node. */
const TINY_EVENTS = 2000;

/** A failure may wait twice: for the search for a shorter one, and for its recording. */
const announced = new WeakSet<Row>();

/** Prints a failure's verdict in a moment, unless the caller clears the timer because the report is ready. */
export function announceSoon(io: Io, progress: Progress, row: Row): NodeJS.Timeout | undefined {
  const isTiny = row.traceHash !== '' && row.counters.events < TINY_EVENTS;
  const lines = isTiny || announced.has(row) ? [] : earlyReport(io, row);
  if (lines.length === 0) return undefined;
  return setTimeout(() => {
    announced.add(row);
    for (const line of lines) progress.above(line);
  }, PATIENCE_MS);
}

/** Waits for a recording. If that is slow, prints the verdict that `record` has passed to its callback. */
export function whileRecording<T>(
  io: Io,
  what: Text,
  record: (onVerdict: (row: Row) => void) => Promise<T>,
): Promise<T> {
  const progress = new Progress(io, localize(io, what));
  let timer: NodeJS.Timeout | undefined;
  return record((row) => (timer = announceSoon(io, progress, row))).finally(() => {
    clearTimeout(timer);
    progress.end();
  });
}
