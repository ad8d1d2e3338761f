import type { RunResult } from '../suite/run.ts';
import type { Told } from '../suite/verdict.ts';
import type { TraceEvent } from '../trace/event.ts';
import { isScalesNote } from '../trace/hints.ts';
import { upToStory } from '../trace/news.ts';

/** Returns the sizes that the test picked, from its last note of `noteScales`. */
export function circumstancesOf({ trace = [], phrases = [] }: Pick<RunResult, 'trace' | 'phrases'>): Told[] {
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
