/* Keeps what the nodes wrote to their disks and files, so that a history can say where a value came from. */
import type { NodeId } from '@lockstep/api';
import { digitsOf } from './read-budget.ts';

/** A node's access to one key of a disk, or to one file. */
export interface DiskAccess {
  readonly node: NodeId;
  readonly atUs: number;
  /** The ids of the line and of its callers. It's empty for a lower layer. */
  readonly stack: readonly number[];
  /** Equal for all accesses to one disk or file store. */
  readonly disk: string;
  readonly key: string;
}

/** A write or a removal. */
export interface DiskWrite extends DiskAccess {
  /** A rename changes it. */
  key: string;
  /** Our own copy. `undefined` removes the key. */
  readonly value: unknown;
  /** An append leaves the file's earlier contents in place. */
  readonly isAppend?: boolean;
  /** Set if a crash or the disk discarded it. */
  isLost?: boolean;
}

/** A read of one key, or of all keys with a prefix. */
export interface DiskRead extends DiskAccess {
  /** The writes whose values it got. */
  readonly found: readonly DiskWrite[];
  /** When the node got the answer. */
  answeredUs?: number;
}

/** When the log has twice this many writes, it drops the older half. */
const CAPACITY = 10_000;

/** We don't search a larger value than this, in characters. */
const MAX_SEARCHED = 100_000;

const WORD = /[\p{L}\p{N}]+/gu;

/** The writes of a run. */
export class DiskLog {
  /** False once the log has dropped writes. */
  isComplete = true;
  #writes: DiskWrite[] = [];
  /** The last write of each disk's keys, and for each write the next one of its key. */
  readonly #last = new Map<string, DiskWrite>();
  readonly #next = new WeakMap<DiskWrite, DiskWrite>();
  readonly #words = new WeakMap<DiskWrite, ReadonlySet<string> | undefined>();

  get writes(): readonly DiskWrite[] {
    return this.#writes;
  }

  add(write: DiskWrite): void {
    const previous = this.#last.get(placeOf(write));
    if (previous !== undefined) this.#next.set(previous, write);
    this.#last.set(placeOf(write), write);
    if (this.#writes.push(write) <= 2 * CAPACITY) return;
    this.#writes = this.#writes.slice(CAPACITY);
    this.isComplete = false;
  }

  rename(disk: string, from: string, to: string): void {
    for (const write of this.contentsOf(disk, (key) => key === from)) {
      this.#last.delete(placeOf(write));
      write.key = to;
      this.#last.set(placeOf(write), write);
    }
  }

  /** Returns the writes that make up these keys now. */
  contentsOf(disk: string, isWanted: (key: string) => boolean): DiskWrite[] {
    const byKey = new Map<string, DiskWrite[]>();
    for (const write of this.#writes) {
      if (write.disk !== disk || write.isLost === true || !isWanted(write.key)) continue;
      const earlier = write.isAppend === true ? byKey.get(write.key) : undefined;
      if (write.value === undefined) byKey.delete(write.key);
      else if (earlier === undefined) byKey.set(write.key, [write]);
      else earlier.push(write);
    }
    return [...byKey.values()].flat();
  }

  /** Returns the write that replaced or removed what this one wrote. */
  successorOf(write: DiskWrite): DiskWrite | undefined {
    let next = this.#next.get(write);
    while (next?.isAppend === true || next?.isLost === true) next = this.#next.get(next);
    return next;
  }

  /** Returns the words in a write's key and value, or `undefined` if the value is binary or too large. */
  wordsOf(write: DiskWrite): ReadonlySet<string> | undefined {
    if (!this.#words.has(write)) {
      const text = flatten(write.value);
      this.#words.set(write, text === undefined ? undefined : new Set(wordsIn(`${write.key} ${text}`)));
    }
    return this.#words.get(write);
  }
}

function placeOf({ disk, key }: DiskAccess): string {
  return `${disk}\n${key}`;
}

/** Splits a text into words in lower case. They stay the same if code encodes a value as JSON or renames its parts. */
export function wordsIn(text: string): string[] {
  return text.replaceAll(/\\./g, ' ').toLowerCase().match(WORD) ?? [];
}

/** Returns all names and values in a value, unless some of it is binary or it's too long to search. */
function flatten(value: unknown): string | undefined {
  const texts: string[] = [];
  let length = -1;
  const add = (one: unknown): boolean => {
    if (typeof one === 'object' && one !== null && !(one instanceof Uint8Array))
      return (Array.isArray(one) ? one : Object.entries(one)).every(add);
    const text = atomText(one);
    if (text === undefined) return false;
    texts.push(text);
    length += 1 + text.length;
    return length <= MAX_SEARCHED;
  };
  return add(value) ? texts.join(' ') : undefined;
}

function atomText(value: unknown): string | undefined {
  if (value === undefined) return '';
  if (typeof value === 'string') return value;
  if (typeof value === 'bigint') return digitsOf(value);
  return value instanceof Uint8Array ? textIn(value) : JSON.stringify(value);
}

/** Returns the text that some bytes hold, if they are ASCII without control characters. */
export function textIn(bytes: Uint8Array): string | undefined {
  const isText =
    bytes.length <= MAX_SEARCHED &&
    bytes.every((byte) => (byte >= 32 && byte < 127) || byte === 9 || byte === 10);
  return isText ? Array.from(bytes, (byte) => String.fromCharCode(byte)).join('') : undefined;
}
