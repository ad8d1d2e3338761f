import type { RunResult } from '../suite/run.ts';
import type { StoredSentence } from '../suite/verdict.ts';
import { cutPhrase } from '../trace/bounded.ts';
import type { TraceEvent } from '../trace/event.ts';
import { isScalesNote } from '../trace/hints.ts';
import { upToCitedEvents } from '../trace/key-events.ts';
import { say } from '../trace/words.ts';

type Recording = Pick<RunResult, 'trace' | 'phrases'>;

/** A report lists all rounds of a short run, such as a shrunk one, and otherwise only the last few. */
const ROUNDS = { all: 8, last: 4 };

/** Returns what the test picked for a failed run: its sizes, or its last short rounds. It also notes a thin trace. */
export function circumstancesOf(recording: Recording): StoredSentence[] {
  return [...scalesOf(recording), ...roundsOf(recording), ...gapsOf(recording)];
}

function gapsOf({ trace = [] }: Recording): StoredSentence[] {
  const total = trace.at(-1)?.sequence ?? 0;
  if (total - (trace[0]?.sequence ?? 1) < trace.length) return [];
  const note = say('thinned', { count: trace.length, total });
  return [{ message: String(note), phrase: cutPhrase(note) }];
}

function roundsOf({ trace = [] }: Recording): StoredSentence[] {
  const notes = (upToCitedEvents(trace) ?? trace).flatMap(({ text, phrase }) =>
    phrase?.id === 'world/round' || phrase?.id === 'world/rounds end' ? [{ message: text, phrase }] : [],
  );
  return notes.length <= ROUNDS.all ? notes : notes.slice(-ROUNDS.last);
}

function scalesOf({ trace = [], phrases = [] }: Recording): StoredSentence[] {
  const isNote = ({ phrase }: TraceEvent): boolean => isScalesNote(phrase);
  // Use the note from the round in which the violation happened, because a judge may not report it until the end of
  // the run.
  const note = (upToCitedEvents(trace) ?? trace).findLast(isNote);
  // If truncation has removed every note from the recording, the most recent note still applies to the remaining
  // events.
  const lost = trace.some(isNote) ? undefined : phrases.findLast(([, one]) => isScalesNote(one));
  const [message, phrase] = note === undefined ? (lost ?? []) : [note.text, note.phrase];
  return message === undefined || phrase?.id !== 'world/scales' ? [] : [{ message, phrase }];
}
