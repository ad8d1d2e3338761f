import { EXIT } from './exit.ts';

/** One Ctrl-C can arrive twice, from the terminal and from npm. Signals this close together count as one. */
const SAME_MS = 150;

/** The reason for aborting a run when the code changes, which makes its results stale. */
export const CODE_CHANGED = new DOMException('The code has changed.', 'AbortError');

/**
 * Runs work that can be interrupted. The first Ctrl-C aborts the signal, so the work can save its results. The second
 * one exits the process.
 *
 * @param clock returns the time in ms.
 */
export async function interruptible<T>(
  work: (signal: AbortSignal) => Promise<T>,
  clock: () => number = () => performance.now(),
): Promise<T> {
  const controller = new AbortController();
  let firstAt = -Infinity;
  const interrupt = (): void => {
    const now = clock();
    if (controller.signal.aborted) {
      // Child processes don't get the Ctrl-C. An exit handler kills them.
      if (now - firstAt > SAME_MS) process.exit(EXIT.interrupted);
      return;
    }
    firstAt = now;
    controller.abort();
  };
  process.on('SIGINT', interrupt);
  process.on('SIGTERM', interrupt);
  try {
    return await work(controller.signal);
  } finally {
    process.off('SIGINT', interrupt);
    process.off('SIGTERM', interrupt);
  }
}
