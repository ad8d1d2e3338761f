import type { Row } from '@lockstep/test-harness/runner';
import { said, type Io } from '../terminal/io.ts';
import { Progress } from '../terminal/progress.ts';
import { earlyReport } from './last-failures.ts';

/** If a recording takes longer than this, the verdict's own sentence comes first. */
const PATIENCE_MS = 1000;

/** Only a busy machine delays the report on a shorter run, and a verdict alone may point at the wrong node. */
const TINY_EVENTS = 2000;

/** Waits for a recording. If that is slow, prints the verdict that `record` has passed to its callback. */
export function whileRecording<T>(
  io: Io,
  what: string,
  record: (onVerdict: (row: Row) => void) => Promise<T>,
): Promise<T> {
  const progress = new Progress(io, said(io, what));
  let timer: NodeJS.Timeout | undefined;
  return record((row) => {
    if (row.traceHash !== '' && row.counters.events < TINY_EVENTS) return;
    timer = setTimeout(() => earlyReport(io, row).forEach((line) => progress.above(line)), PATIENCE_MS);
  }).finally(() => (clearTimeout(timer), progress.end()));
}
