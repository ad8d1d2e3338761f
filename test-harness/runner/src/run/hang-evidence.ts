/** A recorded slice may need this many times the CPU time, because it also traces and explains its events. */
const RECORDING_FACTOR = 5;

/** A slice that hit the wall-time limit. */
interface TimedOutSlice {
  /** The CPU time that the process got during the slice, in ms. */
  readonly cpuMs: number;
  /** Most of the heap was in use. With more time or a faster machine, the process might have run out of memory. */
  readonly isFilling?: boolean;
}

/** Reports whether the slice probably hung: it got CPU time for at least half of the limit. */
export function isLikely({ cpuMs, isFilling }: TimedOutSlice, sliceMs: number): boolean {
  return isFilling !== true && cpuMs >= sliceMs / 2;
}

/**
 * Reports whether the slice certainly hung, because it exceeded the limit in CPU time as well as wall time. That is
 * true regardless of the machine's load. Using half of the limit proves nothing, because a slow but correct slice may
 * take that long.
 */
export function isProven({ cpuMs, isFilling }: TimedOutSlice, sliceMs: number, isRecorded = false): boolean {
  return isFilling !== true && cpuMs >= sliceMs * (isRecorded ? RECORDING_FACTOR : 1);
}
