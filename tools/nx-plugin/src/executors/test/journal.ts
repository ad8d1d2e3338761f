import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

interface Entry {
  readonly file: string;
  /** The hash of everything that the file's tests depend on. */
  readonly key: string;
  /** The number of tests. It's missing if the file has to run again. */
  readonly passed?: number;
  readonly seconds?: number;
}

/** The test files that have passed in a full run, so that an interrupted run can resume. */
export class Journal {
  readonly #path: string;
  readonly #entries = new Map<string, Entry>();

  constructor(path: string) {
    this.#path = path;
    mkdirSync(dirname(path), { recursive: true });
    const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
    // An interruption can cut a line short.
    for (const line of lines.filter((one) => one.endsWith('}'))) {
      const entry = JSON.parse(line) as Entry;
      this.#entries.set(entry.file, entry);
    }
  }

  /** Returns the number of a file's tests, if they all passed with the same key. */
  passedIn(file: string, key: string): number | undefined {
    const entry = this.#entries.get(file);
    return entry?.key === key ? entry.passed : undefined;
  }

  /** Returns how many seconds each file took. */
  times(): [file: string, seconds: number][] {
    return [...this.#entries].map(([file, { seconds = 0 }]) => [file, seconds]);
  }

  /** Records a file's result, which replaces any earlier one. */
  record(entry: Entry): void {
    this.#entries.set(entry.file, entry);
    appendFileSync(this.#path, `\n${JSON.stringify(entry)}`);
  }
}
