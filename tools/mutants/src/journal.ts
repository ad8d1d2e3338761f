import { appendText } from '@lockstep/files';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Keeps each finished piece of work in a file, so that an interrupted command doesn't repeat it. */
export class Journal {
  readonly #file: string | undefined;
  readonly #entries = new Map<string, unknown>();

  /** @param file is specific to everything that the results depend on. Without one, nothing is kept. */
  constructor(file?: string) {
    this.#file = file;
    if (file === undefined || !existsSync(file)) return;
    for (const line of readFileSync(file, 'utf8').split('\n')) {
      try {
        this.#entries.set(...(JSON.parse(line) as [string, unknown]));
      } catch {
        // The process was killed while it wrote this line.
      }
    }
  }

  /** Returns the kept result, or does the work. The result `undefined` means that the work was interrupted. */
  async once<T>(key: string, work: () => Promise<T | undefined>): Promise<T | undefined> {
    if (this.#entries.has(key)) return this.#entries.get(key) as T;
    const result = await work();
    if (result === undefined || this.#file === undefined) return result;
    mkdirSync(dirname(this.#file), { recursive: true });
    // The line break comes first, to end any line that was cut off.
    appendText(this.#file, `\n${JSON.stringify([key, result])}`, { isScratch: true });
    return result;
  }
}
