import { useLayoutEffect, useState } from 'preact/hooks';
import { SLOWDOWN } from '../../playground/moves.ts';

/** A tab in the background gets no frames. Time shouldn't leap when it comes back. */
const LONGEST_FRAME_MS = 250;

/** The playground's virtual time, and its controls. */
export interface Playback {
  readonly nowMs: number;
  readonly isPlaying: boolean;
  /** How many times slower than real time. */
  readonly slowdown: number;
  readonly seek: (atMs: number) => void;
  readonly setPlaying: (isPlaying: boolean) => void;
  readonly setSlowdown: (slowdown: number) => void;
}

const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');

/** True if the reader has asked their system for less motion. */
export function isMotionReduced(): boolean {
  return REDUCED_MOTION.matches;
}

/** Lets time pass, but not beyond `limitMs`. With reduced motion, it always starts paused. */
export function usePlayback(
  limitMs: number,
  first: Partial<Pick<Playback, 'nowMs' | 'isPlaying' | 'slowdown'>>,
): Playback {
  const [nowMs, seek] = useState(first.nowMs ?? 0);
  const [isPlaying, setPlaying] = useState((first.isPlaying ?? true) && !isMotionReduced());
  const [slowdown, setSlowdown] = useState(first.slowdown ?? SLOWDOWN);
  const isMoving = isPlaying && nowMs < limitMs;
  useLayoutEffect(() => {
    if (!isMoving) return undefined;
    let last: number | undefined;
    const advance = (time: number): void => {
      const passedMs = Math.min(time - (last ?? time), LONGEST_FRAME_MS) / slowdown;
      last = time;
      seek((before) => Math.min(before + passedMs, limitMs));
      frame = requestAnimationFrame(advance);
    };
    let frame = requestAnimationFrame(advance);
    return () => cancelAnimationFrame(frame);
  }, [isMoving, slowdown, limitMs]);
  return { nowMs, isPlaying, slowdown, seek, setPlaying, setSlowdown };
}
