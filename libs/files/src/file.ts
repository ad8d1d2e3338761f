import {
  appendFileSync,
  closeSync,
  fchmodSync,
  fsyncSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import tmp from 'tmp';
import { beside, flushFolder, permissionsOf, type WriteOptions } from './temporary.ts';

/** A file under its temporary name. */
class UnfinishedFile {
  readonly #target: string;
  readonly #options: WriteOptions;
  readonly #folder: string;
  readonly #file: tmp.FileResult;
  #isOpen = true;

  constructor(target: string, options: WriteOptions, newMode = 0o666) {
    const place = beside(target, options);
    const mode = options.isPrivate ? 0o600 : (permissionsOf(target) ?? newMode);
    this.#target = target;
    this.#options = options;
    this.#folder = place.tmpdir;
    this.#file = tmp.fileSync({ ...place, mode, detachDescriptor: true });
  }

  /** Unlike a single `write`, this goes on after a short write, so a full disk throws. */
  add(contents: string | Uint8Array): void {
    writeFileSync(this.#file.fd, contents);
  }

  finish(): void {
    const { isPrivate, isScratch } = this.#options;
    const kept = isPrivate ? undefined : permissionsOf(this.#target);
    // The umask may have taken some of these permissions away.
    if (kept !== undefined) fchmodSync(this.#file.fd, kept);
    if (!isScratch) fsyncSync(this.#file.fd);
    this.#close();
    renameSync(this.#file.name, this.#target);
    if (!isScratch) flushFolder(this.#folder);
  }

  /** Removes the file, unless it was finished. */
  [Symbol.dispose](): void {
    this.#close();
    this.#file.removeCallback();
  }

  #close(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    closeSync(this.#file.fd);
  }
}

/**
 * Writes a file, and creates its folders. A link at that path is replaced and not followed, because a submission
 * could have put it there.
 */
export function writeWhole(path: string, contents: string | Uint8Array, options: WriteOptions = {}): void {
  using file = new UnfinishedFile(path, options);
  file.add(contents);
  file.finish();
}

/** Copies a file that fits into memory. A new copy gets the original's permissions, so a program stays executable. */
export function copyWhole(from: string, to: string, options: WriteOptions = {}): void {
  const contents = readFileSync(from);
  using file = new UnfinishedFile(to, options, statSync(from).mode & 0o777);
  file.add(contents);
  file.finish();
}

/** Like {@link writeWhole}, for contents that arrive in pieces. If their source throws, the target stays as it was. */
export async function writeStreamWhole(
  path: string,
  pieces: AsyncIterable<string | Uint8Array> | Iterable<string | Uint8Array>,
  options: WriteOptions = {},
): Promise<void> {
  using file = new UnfinishedFile(path, options);
  for await (const piece of pieces) file.add(piece);
  file.finish();
}

/** Adds text to a journal. This can't be atomic, so the journal's reader must ignore a torn last entry. */
export function appendText(path: string, text: string, { isPrivate, isScratch }: WriteOptions = {}): void {
  appendFileSync(path, text, { mode: isPrivate ? 0o600 : 0o666, flush: !isScratch });
}
