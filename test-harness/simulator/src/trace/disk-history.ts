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
  readonly #queued = new Map<string, readonly number[]>();
  readonly #list: ((entry: HistoryEntry) => void) | undefined;

  /** @param list gets a row for each access. Without it, we keep the accesses for a field's recoveries. */
  constructor(list?: (entry: HistoryEntry) => void) {
    this.#list = list;
  }

  /** The next write of this key is on behalf of these lines. */
  queued(node: NodeId, key: string, stack: readonly number[]): void {
    this.#queued.set(`${node} ${key}`, stack);
  }

  /** A node submits a batch. The caller marks the results if the batch is lost. */
  wrote(by: Accessor, entries: readonly (readonly [key: string, value: unknown])[]): DiskWrite[] {
    const writes = entries.map(([key, value]) => {
      const stack = this.#queued.get(`${by.node} ${key}`) ?? by.stack;
      this.#queued.delete(`${by.node} ${key}`);
      return { ...by, stack, disk: by.node, key, value };
    });
    if (this.#list === undefined) for (const write of writes) this.#log.add(write);
    else this.#listKeys(writes, (value) => (value === undefined ? 'removal' : 'write'));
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
    const answers = found.map(([one, value]) => ({ ...by, key: one, value }));
    this.#listKeys(answers.length > 0 ? answers : [{ ...by, key, value: undefined }], () => 'read');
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
    accesses: readonly Omit<DiskWrite, 'disk'>[],
    kindOf: (value: unknown) => HistoryEntry['kind'],
  ): void {
    for (const { node, atUs, stack, key, value } of accesses.slice(0, MAX_KEYS))
      this.#list?.({ node, atUs, stack, kind: kindOf(value), name: key, after: previewOfStored(value) });
    const last = accesses.slice(MAX_KEYS).at(-1);
    if (last === undefined) return;
    const { node, atUs, stack, key } = last;
    this.#list?.({
      node,
      atUs,
      stack,
      kind: 'more keys',
      name: key,
      after: String(accesses.length - MAX_KEYS),
    });
  }
}

/** Names a node's own file store, or the one that all nodes share. */
export function fileStoreOf(kind: 'shared' | 'local', node: NodeId): string {
  return kind === 'shared' ? 'shared files' : `files of ${node}`;
}
