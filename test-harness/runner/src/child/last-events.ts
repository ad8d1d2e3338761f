import { withoutMessageText, type TraceEvent } from '@lockstep/simulator/trace';

/** The maximum number of characters of a trace to send to the parent. No ordinary run produces this much. */
const MAX_CHARS = 32 * 2 ** 20;
/** The size of an event apart from its text and phrase. */
const FRAME_CHARS = 120;

/**
 * Returns as much of the end of a trace as fits in `maxChars`, since an endless loop can produce a trace of any size.
 * The text of each message is dropped, and the parent rebuilds it from the phrase.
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
