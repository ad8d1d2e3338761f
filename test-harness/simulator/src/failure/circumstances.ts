import type { RunResult } from '../suite/run.ts';
import { say } from '../suite/words.ts';
import { formatMs } from '../text/index.ts';
import type { TraceEvent } from '../trace/event.ts';
import { isScalesNote } from '../trace/hints.ts';
import { upToStory } from '../trace/news.ts';
import { visibleText } from '../trace/visible-text.ts';
import { firstThrowOn } from '../explain/path/rules/throws.ts';
import { toldBy, type Told } from './told.ts';

/** An exception within this many ms of a restart is probably related to the restart. */
const SOON_MS = 2_000;

type Failed = Pick<RunResult, 'verdict' | 'trace' | 'phrases'>;

/** Returns facts that may explain a failed run: a recent restart, an exception, and the sizes that the test picked. */
export function circumstancesOf(run: Failed): Told[] {
  return [...describeRestart(run), ...describeThrow(run), ...describeScales(run)];
}

/** Points out that code threw soon after it had to restore its state from disk. */
function describeRestart({ verdict, trace = [] }: Failed): Told[] {
  if (verdict.status === 'pass' || verdict.kind !== 'crash' || verdict.node === undefined) return [];
  const { node, atMs } = verdict;
  const own = trace.filter((event) => event.node === node);
  const boot = own.findLast(({ kind }) => kind === 'boot');
  const hasWritten = own.some(
    ({ phrase, sequence }) => phrase?.id === 'trace/has written' && sequence < (boot?.sequence ?? 0),
  );
  const ageMs = atMs - (boot?.atUs ?? 0) / 1000;
  if (!hasWritten || ageMs <= 0 || ageMs > SOON_MS) return [];
  return [toldBy(say('soon after a restart', { node, age: formatMs(ageMs) }))];
}

/** Reports the failing node's first exception. It skips the run's very first exception, which is shown anyway. */
function describeThrow({ verdict, trace = [] }: Failed): Told[] {
  if (verdict.status === 'pass' || verdict.node === undefined) return [];
  const { node } = verdict;
  const own = firstThrowOn(trace, node);
  if (own === undefined || own === trace.find(({ kind }) => kind === 'threw')) return [];
  return [toldBy(say('threw here', { node, at: formatMs(own.atUs / 1000), error: visibleText(own.text) }))];
}

/** Repeats the last note of `noteScales`. */
function describeScales({ trace = [], phrases = [] }: Failed): Told[] {
  const isNote = ({ phrase }: TraceEvent): boolean => isScalesNote(phrase);
  // Use the note from the round in which the violation happened, because a judge may not report it until the end of
  // the run.
  const note = (upToStory(trace) ?? trace).findLast(isNote);
  // If truncation has removed every note from the recording, the most recent note still applies to the remaining
  // events.
  const lost = trace.some(isNote) ? undefined : phrases.findLast(([, one]) => isScalesNote(one));
  const [message, phrase] = note === undefined ? (lost ?? []) : [note.text, note.phrase];
  return message === undefined || phrase?.id !== 'world/scales' ? [] : [{ message, phrase }];
}
