import { msg } from '@lockstep/sentences';
import { watch, type FSWatcher } from 'chokidar';
import { once } from 'node:events';
import { statfsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { EXIT, UsageError } from '../terminal/exit.ts';
import { fitted } from '../terminal/fitted.ts';
import { CODE_CHANGED } from '../terminal/interrupt.ts';
import { localize, type Io } from '../terminal/io.ts';

/** Editors save a file in several steps, so we wait until nothing has changed for this long before we start a run. */
const SETTLE_MS = 120;

/** The kinds of files that a submission or a suite can contain. */
const SOURCE = /\.(?:ts|mts|json|go|mod)$/i;

/** Linux's numbers for file systems that another system can change without an event. WSL's drives use 9P or FUSE. */
const SHARED = { '9p': 0x01021997, fuse: 0x65735546, nfs: 0x6969, cifs: 0xff534d42, smb2: 0xfe534d42 };

/** Reports whether changes to a path may raise no events. */
export function needsPolling(path: string, statfs: (path: string) => { type: number } = statfsSync): boolean {
  try {
    return Object.values(SHARED).includes(statfs(path).type >>> 0);
  } catch {
    // The run itself reports a missing folder.
    return false;
  }
}

/** What a watch does. A change aborts the signal. */
export interface Work {
  run(signal: AbortSignal): Promise<unknown>;
  /** Follows `run`, until the next change. Returns false if there was nothing to do. */
  search(signal: AbortSignal): Promise<boolean>;
}

/** Does some work now, and after every change to some folders and files. */
export class Watch {
  readonly #io: Io;
  readonly #places: readonly string[];
  readonly #reports: ReadonlySet<string>;
  readonly #end = new AbortController();
  #current = new AbortController();
  #changes = 0;
  #crash: { readonly error: unknown } | undefined;

  /** @param reports files that the work itself writes; changes to them are ignored. */
  constructor(io: Io, paths: readonly string[], reports: readonly string[]) {
    this.#io = io;
    this.#places = paths.map((path) => resolve(path));
    this.#reports = new Set(reports.map((path) => resolve(path)));
  }

  /** Aborts when the watch ends. */
  get ending(): AbortSignal {
    return this.#end.signal;
  }

  /** Aborts the current work and starts again, as a change does. */
  restart(): void {
    this.#changes++;
    this.#current.abort(CODE_CHANGED);
  }

  /** Ends the watch. */
  stop(): void {
    this.#end.abort();
    this.#current.abort();
  }

  /** Ends the watch, so that {@link run} throws this error. */
  fail(error: unknown): void {
    this.#crash ??= { error };
    this.stop();
  }

  /**
   * Watches until it's stopped or interrupted.
   *
   * @param onWaiting prints what the user can do now.
   */
  async run(work: Work, onWaiting?: () => void): Promise<number> {
    const watcher = this.#watchFiles();
    const stop = (): void => this.stop();
    process.on('SIGINT', stop);
    process.on('SIGTERM', stop);
    try {
      await this.#loop(work, onWaiting);
      if (this.#crash !== undefined) throw this.#crash.error;
      return EXIT.interrupted;
    } finally {
      process.off('SIGINT', stop);
      process.off('SIGTERM', stop);
      await watcher.close();
    }
  }

  async #loop(work: Work, onWaiting: (() => void) | undefined): Promise<void> {
    const io = this.#io;
    let hasWaited = false;
    for (let isFirst = true; !this.ending.aborted; isFirst = false) {
      await settled(() => this.#changes);
      if (this.ending.aborted) return;
      if (!isFirst) showSeparator(io);
      this.#current = new AbortController();
      const { signal } = this.#current;
      await attempt(io, () => work.run(signal));
      if (signal.aborted) continue;
      if (onWaiting === undefined || !hasWaited)
        io.err(localize(io, msg`Watching ${this.#places.join(', ')}; press Ctrl-C to stop.`));
      hasWaited = true;
      onWaiting?.();
      const hasSearched = !signal.aborted && (await attempt(io, () => work.search(signal)));
      if (signal.aborted) continue;
      if (hasSearched !== false) onWaiting?.();
      if (!signal.aborted) await once(signal, 'abort');
    }
  }

  #watchFiles(): FSWatcher {
    const places = this.#places;
    const watcher = watch([...places], {
      ignoreInitial: true,
      usePolling: places.some((place) => needsPolling(place)),
      ignored: (name, stats) => {
        // Windows reports the path with different separators.
        const path = resolve(name);
        const isOtherFile = stats?.isFile() === true && !SOURCE.test(path);
        return isIgnored(path, places) || this.#reports.has(path) || isOtherFile;
      },
    });
    return watcher.on('all', () => this.restart());
  }
}

/** Clearing the screen would remove the report that the student is working from. */
function showSeparator(io: Io): void {
  const rule = io.ascii ? '=' : '═';
  const time = new Date().toTimeString().slice(0, 'hh:mm:ss'.length);
  io.out(`\n${io.colors.bold(`${rule.repeat(2)} ${time} `.padEnd(io.columns, rule))}\n`);
}

/** Waits until the changes stop. */
async function settled(changes: () => number): Promise<void> {
  for (let before = -1; before !== changes();) {
    before = changes();
    await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
  }
}

/** Code is often broken while it's being written, so print the error and keep watching. */
export async function attempt<T>(io: Io, work: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.err(fitted(io, `lockstep: ${localize(io, error.text)}`));
    return undefined;
  }
}

function isIgnored(path: string, places: readonly string[]): boolean {
  const name = basename(path);
  return !places.includes(path) && (name === 'node_modules' || name.startsWith('.'));
}
