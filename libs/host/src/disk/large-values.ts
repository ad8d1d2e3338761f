import { crc32 } from 'node:zlib';
import type { DiskError } from '@lockstep/api';
import type { Batch, Change, Contents, Stored } from './contents.ts';
import { CorruptDiskError } from './corrupt.ts';
import type { Files } from './files.ts';
import { isPlace } from './place.ts';
import type { Place } from './place.ts';

const FILE_NAME = /^values-(\d+)$/;

interface ValuesFile {
  /** The number of names whose durable values are in this file. */
  names: number;
  /** The number of reads in progress. The write that created the file also counts, until its log record is durable. */
  users: number;
}

/**
 * Stores large values in `values-N` files next to the log. This keeps them out of memory, startup and log rewrites.
 * Values that become durable together share a file.
 *
 * A file is synced before the log refers to it, and deleted when no durable record refers to it. Files orphaned by a
 * crash are deleted at the next start.
 */
export class LargeValues {
  readonly #files: Files;
  readonly #minBytes: number;
  readonly #known = new Map<number, ValuesFile>();
  /** Where the durable log says each value is, keyed by scope and name. */
  readonly #durable = new Map<string, Place>();
  #nextFile = 0;

  private constructor(files: Files, minBytes: number) {
    this.#files = files;
    this.#minBytes = minBytes;
  }

  /**
   * Checks the value files against the contents of the log, and deletes orphans.
   *
   * @param minBytes the smallest size that counts as large.
   * @throws {@link DiskError} if a value that the log refers to is missing.
   */
  static async open(files: Files, contents: Contents, minBytes: number): Promise<LargeValues> {
    const values = new LargeValues(files, minBytes);
    for (const [scope, name, place] of contents.places()) {
      values.#refer(scope, name, place);
      const size = await files.size(nameOf(place.file));
      if (size === undefined || size < place.position + place.length) throw missing(files, place);
    }
    for (const name of await files.list()) {
      const number = Number(FILE_NAME.exec(name)?.[1] ?? -1);
      values.#nextFile = Math.max(values.#nextFile, number + 1);
      if (number >= 0 && !values.#known.has(number)) await files.remove(name);
    }
    return values;
  }

  /** Writes and syncs the large values. Returns the batches with each large value replaced by its location. */
  async place(batches: readonly Batch[]): Promise<Batch<Stored>[]> {
    const large = batches.flatMap(({ changes }) => changes.filter((change) => this.#isLarge(change)));
    if (large.length === 0) return [...batches];
    const file = this.#nextFile++;
    const places = await this.#writeFile(file, large);
    this.#file(file).users++;
    return batches.map(({ scope, changes }) => ({
      scope,
      changes: changes.map((change) => [change[0], places.get(change) ?? change[1]] as const),
    }));
  }

  /** Releases the replaced values once the batches from {@link place} are durable in the log. */
  noteDurable(batches: readonly Batch<Stored>[]): void {
    const replaced: Place[] = [];
    const written = new Set<number>();
    for (const { scope, changes } of batches) {
      for (const [name, value] of changes) {
        const before = this.#durable.get(keyOf(scope, name));
        if (before !== undefined) replaced.push(before);
        this.#durable.delete(keyOf(scope, name));
        if (value === undefined || !isPlace(value)) continue;
        this.#refer(scope, name, value);
        written.add(value.file);
      }
    }
    // Release the files last, because one of them may also hold a value from a later batch.
    for (const { file } of replaced) this.#release(file, 'names');
    for (const file of written) this.#release(file, 'users');
  }

  /** Reads a value. The disk's contents must still refer to this location when you call it. */
  async read(place: Place): Promise<Uint8Array> {
    const file = this.#file(place.file);
    file.users++;
    try {
      const bytes = await this.#files.readPart(nameOf(place.file), place.position, place.length);
      if (bytes.length < place.length || crc32(bytes) !== place.checksum) throw missing(this.#files, place);
      return bytes;
    } finally {
      this.#release(place.file, 'users');
    }
  }

  #isLarge([, value]: Change): boolean {
    return value !== undefined && value.length >= this.#minBytes;
  }

  async #writeFile(number: number, changes: readonly Change[]): Promise<ReadonlyMap<Change, Place>> {
    const places = new Map<Change, Place>();
    const file = await this.#files.open(nameOf(number));
    try {
      let position = 0;
      for (const change of changes) {
        const [, value = new Uint8Array()] = change;
        await file.write(value, position);
        places.set(change, { file: number, position, length: value.length, checksum: crc32(value) });
        position += value.length;
      }
      await file.sync();
    } finally {
      await file.close();
    }
    await this.#files.syncDirectory();
    return places;
  }

  #refer(scope: string, name: string, place: Place): void {
    this.#durable.set(keyOf(scope, name), place);
    this.#file(place.file).names++;
  }

  #file(number: number): ValuesFile {
    return this.#known.getOrInsert(number, { names: 0, users: 0 });
  }

  #release(number: number, what: keyof ValuesFile): void {
    const file = this.#file(number);
    file[what]--;
    if (file.names > 0 || file.users > 0) return;
    this.#known.delete(number);
    // If this fails, the next start removes the file.
    this.#files.remove(nameOf(number)).catch(() => undefined);
  }
}

function nameOf(file: number): string {
  return `values-${file}`;
}

/** Scope names can't contain line breaks. */
function keyOf(scope: string, name: string): string {
  return `${scope}\n${name}`;
}

function missing(files: Files, { file, position, length }: Place): DiskError {
  return new CorruptDiskError(
    `${files.path(nameOf(file))} is corrupt: the ${length} acknowledged bytes at offset ${position} are ` +
      'damaged or missing',
  );
}
