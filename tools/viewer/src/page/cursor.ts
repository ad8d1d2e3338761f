import type { Run } from './run.ts';

/** The moment that the whole page shows. */
export interface Cursor {
  /** The last step at this moment. */
  readonly step: number;
  readonly atUs: number;
}

/** The moment right after a step. */
export function cursorAtStep(run: Run, step: number): Cursor {
  const index = Math.max(0, Math.min(run.steps.length - 1, step));
  return { step: index, atUs: run.steps[index]?.opener.atUs ?? 0 };
}

/** A moment between two steps, when timers and writes may be pending. */
export function cursorAtTime(run: Run, atUs: number): Cursor {
  const time = Math.max(0, Math.min(run.endUs, atUs));
  return { step: run.stepAt(time), atUs: time };
}

/** Returns the next step in a direction, optionally only on one node. */
export function neighbour(run: Run, { step }: Cursor, direction: 1 | -1, node?: string): number {
  for (let i = step + direction; i >= 0 && i < run.steps.length; i += direction)
    if (node === undefined || run.steps[i]?.node === node) return i;
  return step;
}

/** Reports whether keystrokes go to a text field. A checkbox doesn't count, since it only uses the space bar. */
export function isTyping(target: EventTarget | null): boolean {
  if (target instanceof HTMLInputElement) return target.type !== 'checkbox';
  return target instanceof HTMLTextAreaElement;
}
