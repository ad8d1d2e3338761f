import type { EventEmitter } from 'node:events';
import { basename } from 'node:path';
import { LAB_TEST_FILE } from '../labs/vitest-files.ts';

/** The part of a watching vitest that we use. */
export interface WatchingVitest {
  readonly vite: { readonly watcher: EventEmitter };
  cancelCurrentRun(reason: string): Promise<void>;
}

/** A test file, as vitest passes it to reporters. */
interface TestFile {
  readonly moduleId: string;
}

/** A vitest reporter that restarts the current run after a save. vitest would first finish it on the old code. */
export class Restarter {
  readonly #vitest: WatchingVitest;
  /** The test files of the current run. */
  #files: readonly TestFile[] = [];
  /** A worker misses a cancellation that arrives before its tests begin. */
  #canCancel = false;
  /** A second cancellation would kill the worker before it stops its child processes. */
  #isCancelled = false;
  #isStale = false;

  constructor(vitest: WatchingVitest) {
    this.#vitest = vitest;
  }

  /** Call this when a source has changed. */
  onSave(): void {
    this.#isStale = true;
    this.#cancelIfDue();
  }

  onTestRunStart(files: readonly TestFile[]): void {
    this.#files = files;
    this.#isStale = false;
    this.#isCancelled = false;
  }

  onTestCaseReady({ module }: { readonly module: TestFile }): void {
    if (basename(module.moduleId) === LAB_TEST_FILE) this.#canCancel = true;
    this.#cancelIfDue();
  }

  onTestRunEnd(): void {
    this.#canCancel = false;
  }

  #cancelIfDue(): void {
    if (!this.#isStale || !this.#canCancel || this.#isCancelled) return;
    this.#isCancelled = true;
    void this.#vitest.cancelCurrentRun('source-changed');
    // Cancelling also drops the unit tests that haven't run yet, so the next run needs all of this run's files.
    for (const { moduleId } of this.#files) this.#vitest.vite.watcher.emit('change', moduleId);
  }
}
