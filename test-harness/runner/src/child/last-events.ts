import { withoutMessageText, type TraceEvent } from '@lockstep/simulator/trace';

/** The most trace text that is sent to the parent. No ordinary run produces this much. */
const MAX_CHARS = 32 * 2 ** 20;
/** The size of an event apart from its text and phrase. */
const FRAME_CHARS = 120;

/**
 * Returns the end of a trace, as much as fits in `maxChars`. Code that never stops can produce any amount. Messages
 * lose their text, which the parent restores from their phrases.
 */
export function lastEvents(trace: readonly TraceEvent[], maxChars = MAX_CHARS): readonly TraceEvent[] {
  const kept: TraceEvent[] = [];
  let chars = 0;
  for (const recorded of trace.toReversed()) {
    const event = withoutMessageText(recorded);
    chars +=
      FRAME_CHARS +
      event.text.length +
      (event.phrase === undefined ? 0 : JSON.stringify(event.phrase).length);
    if (chars > maxChars) break;
    kept.push(event);
  }
  return kept.reverse();
}
