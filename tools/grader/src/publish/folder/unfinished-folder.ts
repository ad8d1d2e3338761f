import { writeWhole } from '@lockstep/files';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseFailure, type Failure } from '@lockstep/test-harness/trace';
import type { PageLocalizer } from '../report/language.ts';
import { renderReport } from '../report/page.tsx';
import type { Results } from '../../formats/results.ts';
import { pageOf, REPORT, writeFailure } from './failure-pages.ts';

/**
 * The delay between updates of the report, as a multiple of the time that the last update took. For a large class, an
 * update takes seconds.
 */
const PAUSE = 30;

/** The minimum time between updates. */
const MIN_PAUSE_MS = 5000;

/**
 * Holds the output of a grading in progress, so that the previous results stay intact until it finishes. Failure
 * files go to disk right away, because a large class wouldn't fit in memory.
 */
export class UnfinishedFolder {
  readonly path: string;
  readonly #localizer: PageLocalizer | undefined;
  readonly #kept = new Set<string>();
  #nextPageAt = 0;

  constructor(path: string, localizer?: PageLocalizer) {
    this.path = path;
    this.#localizer = localizer;
  }

  /** Reads a failure file that an interrupted grading left behind. */
  failure(path: string): Failure | undefined {
    try {
      return parseFailure(readFileSync(join(this.path, path), 'utf8'));
    } catch {
      return undefined;
    }
  }

  /** Writes a failure file and its page. */
  async keep(path: string, failure: Failure): Promise<void> {
    await writeFailure(this.path, path, failure, this.#localizer);
    this.#kept.add(path);
  }

  /** Updates the partial report, unless the last update was recent. */
  show(soFar: () => Results, all: number): void {
    const started = performance.now();
    if (started < this.#nextPageAt) return;
    writeWhole(join(this.path, REPORT), renderReport(soFar(), undefined, all, this.#localizer), {
      isPrivate: true,
      isScratch: true,
    });
    const now = performance.now();
    this.#nextPageAt = now + Math.max(MIN_PAUSE_MS, PAUSE * (now - started));
  }

  /** Creates this folder. While it exists, an export refuses the results. */
  begin(): void {
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
  }

  /** Moves the failure files into the results folder. */
  moveTo(folder: string): void {
    for (const path of this.#kept) {
      mkdirSync(dirname(join(folder, path)), { recursive: true, mode: 0o700 });
      for (const file of [path, pageOf(path)])
        if (existsSync(join(this.path, file))) renameSync(join(this.path, file), join(folder, file));
    }
    this.#kept.clear();
  }

  /** Deletes this folder. */
  end(): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}
