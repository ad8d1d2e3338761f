import type { TraceEvent } from '@lockstep/simulator/trace';

/** The most trace text that is sent to the parent. No ordinary run produces this much. */
const MAX_CHARS = 32 * 2 ** 20;
/** The size of an event apart from its text. */
const FRAME_CHARS = 120;

/** Returns the end of a trace, as much as fits in `maxChars`. Code that never stops can produce any amount. */
export function lastEvents(trace: readonly TraceEvent[], maxChars = MAX_CHARS): readonly TraceEvent[] {
  let chars = 0;
  let first = trace.length;
  for (; first > 0; first--) {
    chars += FRAME_CHARS + (trace[first - 1]?.text.length ?? 0);
    if (chars > maxChars) break;
  }
  return first === 0 ? trace : trace.slice(first);
}
