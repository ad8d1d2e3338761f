import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { appendText, writeStreamWhole, writeWhole } from '@lockstep/files';
import { digestOfFile } from './read-file.ts';

const RECORD = '.generated-text';
const SCRATCH = { isScratch: true };

/** Remembers the digests of the files that `mr input` wrote in a folder, so that it replaces no others. */
export class GeneratedFiles {
  readonly #record: string;
  readonly #digests: Set<string>;

  constructor(folder: string) {
    this.#record = join(folder, RECORD);
    const text = isFile(this.#record) ? readFileSync(this.#record, 'utf8') : '';
    this.#digests = new Set(text.match(/^[\da-f]{64}$/gm));
  }

  /** True if a file was generated, and hasn't been edited since. */
  async has(path: string): Promise<boolean> {
    return isFile(path) && this.#digests.has(await digestOfFile(path));
  }

  /** Writes a file. Its digest is recorded first, so a kill can't leave a file that looks like the user's. */
  async write(path: string, chunks: Iterable<Buffer>): Promise<void> {
    await writeStreamWhole(path, this.#recording(chunks), SCRATCH);
  }

  /** Rewrites the record without its repeated and torn entries. */
  compact(): void {
    writeWhole(this.#record, [...this.#digests].sort().join('\n'), SCRATCH);
  }

  *#recording(chunks: Iterable<Buffer>): Generator<Buffer> {
    const hash = createHash('sha256');
    for (const chunk of chunks) {
      hash.update(chunk);
      yield chunk;
    }
    const digest = hash.digest('hex');
    this.#digests.add(digest);
    appendText(this.#record, `\n${digest}`, SCRATCH);
  }
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
