import type { Reporter, Vitest } from 'vitest/node';

/**
 * A vitest reporter that ends the workers if the run goes on after every file has its result. A worker waits without
 * a timeout for the answers to its last messages, and has been seen to wait forever.
 */
export function stuckWorkersReporter(graceMs = 60_000): Reporter {
  let vitest: Vitest;
  let left = 0;
  let timer: NodeJS.Timeout | undefined;
  const cancel = (): void => {
    vitest.logger.warn('All test files are done, but a worker is stuck. Ending it.');
    // As with Ctrl-C, the first request is polite, and the second kills.
    for (let i = 0; i < 2; i++) void vitest.cancelCurrentRun('keyboard-input');
  };
  return {
    onInit(given) {
      vitest = given;
    },
    onTestRunStart(files) {
      left = files.length;
    },
    onTestModuleEnd() {
      if (--left === 0) timer = setTimeout(cancel, graceMs);
    },
    onTestRunEnd: () => clearTimeout(timer),
  };
}
