/* Adds the disks and the file stores to a history. A range lists each access, and a field only its recoveries. */
import type { NodeId } from '@lockstep/api';
import { DiskLog, type DiskAccess, type DiskRead, type DiskWrite } from './disk-log.ts';
import type { HistoryEntry } from './history.ts';
import { previewOfStored, Recoveries } from './recoveries.ts';

/** Who accesses a disk, when, and from which lines. */
export type Accessor = Pick<DiskAccess, 'node' | 'atUs' | 'stack'>;

/** The arguments of a call to a `FileStore`. */
export interface FileRequest {
  readonly path: string;
  readonly to?: string;
  readonly bytes?: Uint8Array;
}

/** How many keys of one write or read get a row. A log may have a key for each entry. */
const MAX_KEYS = 6;

/** The disks' part of a history. */
export class DiskHistory {
  readonly #log = new DiskLog();
  readonly recoveries = new Recoveries(this.#log);
  readonly #list: ((entry: HistoryEntry) => void) | undefined;

  /** @param list gets a row for each access. Without it, we keep the accesses for a field's recoveries. */
  constructor(list?: (entry: HistoryEntry) => void) {
    this.#list = list;
  }

  /** A node submits a batch. The caller marks the results if the batch is lost. */
  wrote(by: Accessor, entries: readonly (readonly [key: string, value: unknown])[]): DiskWrite[] {
    const writes = entries.map(([key, value]) => ({ ...by, disk: by.node, key, value }));
    if (this.#list === undefined) for (const write of writes) this.#log.add(write);
    else this.#listKeys(by, entries, (value) => (value === undefined ? 'removal' : 'write'));
    return writes;
  }

  /**
   * A node reads a key, or all keys with a prefix. The caller adds the time of the answer to the result.
   *
   * @param found the keys and values in the answer.
   */
  read(
    by: Accessor,
    key: string,
    found: readonly (readonly [key: string, value: unknown])[],
  ): DiskRead | undefined {
    this.#listKeys(by, found.length > 0 ? found : [[key, undefined]], () => 'read');
    const keys = new Set(found.map(([one]) => one));
    return this.#keepRead({ ...by, disk: by.node, key }, (one) => keys.has(one));
  }

  /** A call to a file store has succeeded. A timeline has its own rows for these. */
  usedFile(
    by: Accessor,
    disk: string,
    method: string,
    { path, to = '', bytes }: FileRequest,
    nowUs: number,
  ): void {
    if (this.#list !== undefined) return;
    const access = { ...by, disk, key: path };
    if (method === 'append') this.#log.add({ ...access, value: bytes, isAppend: true });
    if (method === 'remove') this.#log.add({ ...access, value: undefined });
    if (method === 'rename') this.#log.rename(disk, path, to);
    const read = method === 'read' ? this.#keepRead(access, (key) => key === path) : undefined;
    if (read !== undefined) read.answeredUs = nowUs;
  }

  /** A file store doesn't have this file. If someone wrote it, it was lost with its disk. */
  missedFile(disk: string, path: string): void {
    for (const write of this.#log.contentsOf(disk, (key) => key === path)) write.isLost = true;
  }

  #keepRead(access: DiskAccess, isWanted: (key: string) => boolean): DiskRead | undefined {
    if (!this.recoveries.wantsReads(access.node)) return undefined;
    const read = { ...access, found: this.#log.contentsOf(access.disk, isWanted) };
    this.recoveries.read(read);
    return read;
  }

  #listKeys(
    by: Accessor,
    entries: readonly (readonly [key: string, value: unknown])[],
    kindOf: (value: unknown) => HistoryEntry['kind'],
  ): void {
    for (const [name, value] of entries.slice(0, MAX_KEYS))
      this.#list?.({ ...by, kind: kindOf(value), name, after: previewOfStored(value) });
    const [last] = entries.slice(MAX_KEYS).slice(-1);
    if (last !== undefined)
      this.#list?.({ ...by, kind: 'more keys', name: last[0], after: String(entries.length - MAX_KEYS) });
  }
}

/** Names a node's own file store, or the one that all nodes share. */
export function fileStoreOf(kind: 'shared' | 'local', node: NodeId): string {
  return kind === 'shared' ? 'shared files' : `files of ${node}`;
}
