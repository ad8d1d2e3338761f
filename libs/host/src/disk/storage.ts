import { DiskError } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import { describeThrown } from '../describe-thrown.ts';
import type { Batch, Contents, Stored } from './contents.ts';
import { closedOnFailure } from './files.ts';
import type { Files } from './files.ts';
import { LargeValues } from './large-values.ts';
import { checkBatchBytes, LogFile } from './log-file.ts';
import { isPlace } from './place.ts';
import { encodeBatch } from './record.ts';

/** Settings of a {@link Storage}. */
export interface StorageOptions {
  /** See `HostLimits.minGarbageBytes`. */
  readonly minGarbageBytes: number;
  /** See `HostLimits.largeValueBytes`. */
  readonly largeValueBytes: number;
  /** See `HostOptions.verifiesDisk`. */
  readonly notesLength?: boolean;
  /** Called once, when a file system operation fails. Nothing is written after that. */
  readonly failed?: (error: DiskError) => void;
}

interface PendingWrite {
  readonly batch: Batch;
  readonly resolve: () => void;
  readonly reject: (error: DiskError) => void;
}

/**
 * A node's disk, shared by all scopes. It keeps the contents in memory, recovers them from a log, and stores large
 * values in separate files. Writes that arrive during a sync are grouped into the next sync.
 */
export class Storage {
  readonly #log: LogFile;
  readonly #contents: Contents;
  readonly #large: LargeValues;
  readonly #options: StorageOptions;
  /** The size of the torn tail that was dropped when the log was opened, in bytes. */
  readonly droppedBytes: number;
  #pending: PendingWrite[] = [];
  #flushing: Promise<void> | undefined;
  #failure: DiskError | undefined;
  #isClosed = false;

  private constructor(
    opened: { log: LogFile; contents: Contents; large: LargeValues; droppedBytes: number },
    options: StorageOptions,
  ) {
    this.#log = opened.log;
    this.#contents = opened.contents;
    this.#large = opened.large;
    this.droppedBytes = opened.droppedBytes;
    this.#options = options;
  }

  /**
   * Recovers the stored data.
   *
   * @throws {@link DiskError} if the log is corrupt or belongs to another node, or if the file system fails.
   */
  static async open(files: Files, node: NodeId, options: StorageOptions): Promise<Storage> {
    try {
      const opened = await LogFile.open(files, node);
      const large = await closedOnFailure(opened.log, () =>
        LargeValues.open(files, opened.contents, options.largeValueBytes),
      );
      return new Storage({ ...opened, large }, options);
    } catch (error) {
      throw toDiskError(error);
    }
  }

  /** The stored entries, including pending writes. */
  get contents(): Pick<Contents, 'bytesOf' | 'read' | 'entries' | 'places'> {
    return this.#contents;
  }

  /** Loads a value. It must still be part of the contents when you call this. Rejects with a {@link DiskError}. */
  async load(stored: Stored): Promise<Uint8Array> {
    if (!isPlace(stored)) return stored;
    try {
      return await this.#large.read(stored);
    } catch (error) {
      throw toDiskError(error);
    }
  }

  /** Makes a batch visible at once, and durable by the time the promise resolves. */
  write(batch: Batch): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      checkBatchBytes(batch);
      this.#contents.apply(batch);
      this.#pending.push({ batch, resolve, reject });
      this.#flushing ??= this.#flush();
    });
  }

  /** Finishes the write in progress and closes the file. Queued writes never settle. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#flushing;
    await this.#log.close();
  }

  async #flush(): Promise<void> {
    // Wait a tick, so that writes from the same tick share a sync.
    await Promise.resolve();
    while (this.#pending.length > 0 && !this.#isClosed && this.#failure === undefined) {
      const group = this.#pending;
      this.#pending = [];
      await this.#makeDurable(group);
    }
    this.#flushing = undefined;
  }

  async #makeDurable(group: readonly PendingWrite[]): Promise<void> {
    try {
      const submitted = group.map(({ batch }) => batch);
      const placed = await this.#large.place(submitted);
      submitted.forEach((batch, index) => this.#settle(batch, placed[index]));
      // A rewrite saves all visible entries, which include this group of writes.
      if (this.#hasMuchGarbage()) await this.#log.rewrite(this.#contents);
      else await this.#log.append(placed.map(encodeBatch));
      if (this.#options.notesLength === true) await this.#log.noteLength();
      this.#large.noteDurable(placed);
    } catch (error) {
      return this.#fail(group, error);
    }
    for (const { resolve } of group) resolve();
  }

  /** Drops values from memory once they are in a file. */
  #settle({ scope, changes }: Batch, placed: Batch<Stored> | undefined): void {
    changes.forEach(([name, value], index) => {
      const place = placed?.changes[index]?.[1];
      if (value !== undefined && place !== undefined && isPlace(place))
        this.#contents.settle(scope, name, value, place);
    });
  }

  #hasMuchGarbage(): boolean {
    const live = this.#contents.rewrittenBytes;
    return this.#log.bytes - live > Math.max(live, this.#options.minGarbageBytes);
  }

  /** The device's contents are now unknown, and a retry could hide that. The node must restart. */
  #fail(group: readonly PendingWrite[], error: unknown): void {
    this.#failure = new DiskError(
      `the disk failed and rejects writes until the node restarts: ${describeThrown(error)}`,
      { cause: error },
    );
    this.#options.failed?.(this.#failure);
    for (const { reject } of [...group, ...this.#pending]) reject(this.#failure);
    this.#pending = [];
  }
}

function toDiskError(error: unknown): DiskError {
  return error instanceof DiskError ? error : new DiskError(describeThrown(error), { cause: error });
}
