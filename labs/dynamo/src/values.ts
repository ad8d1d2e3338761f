/*
 * Long values. Judges and timelines identify a write only by its id, such as `<v3-b2c431a9+70000>`. The number after
 * the plus sign is the length of the value that is written to the store.
 */

const WITH_LENGTH = /^<v\d+-[0-9a-f]+\+(\d+)>/;
const ID = /<v\d+-[0-9a-f]+(?:\+\d+)?>/g;
/** The filler consists of numbered blocks of this length, so swapping two pieces changes the value. */
const BLOCK = 61;
/** How many characters of a damaged value are shown. Keys up to this length aren't abbreviated. */
const SHOWN = 40;

/** The longest filler so far. Every shorter filler is a prefix of it. */
let filler = '';

/** Adds a length to an id. With 0, the value is the id itself. */
export function withLength(id: string, length: number): string {
  return length === 0 ? id : `${id.slice(0, -1)}+${length}>`;
}

/** Returns the length of the value for an id. */
export function lengthOf(id: string): number {
  const length = WITH_LENGTH.exec(id)?.[1];
  return length === undefined ? id.length : Math.max(Number(length), 2 * id.length);
}

/** Returns the value for an id. A long value begins and ends with its id. */
export function valueOf(id: string): string {
  const length = lengthOf(id) - 2 * id.length;
  if (length < 0) return id;
  while (filler.length < length) filler += `${filler.length}`.padEnd(BLOCK, '-');
  return id + filler.slice(0, length) + id;
}

/** Reverses {@link valueOf}. For a damaged value, it returns a short text that isn't any write's id. */
export function idOf(value: string): string {
  const id = WITH_LENGTH.exec(value)?.[0];
  if (id === undefined) return value;
  // Compare the lengths first, because a store could claim any length.
  const isIntact = value.length === lengthOf(id) && value === valueOf(id);
  return isIntact ? id : `${value.slice(0, SHOWN)}… (${value.length})`;
}

/** Returns the ids that appear anywhere in some plain data, without their padding. */
export function idsIn(data: unknown): string[] {
  const ids: string[] = [];
  const search = (part: unknown): void => {
    if (typeof part === 'string' && part.includes('<v')) ids.push(...(part.match(ID) ?? []));
    if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return;
    if (Symbol.iterator in part) for (const item of part as Iterable<unknown>) search(item);
    else for (const entry of Object.entries(part)) search(entry);
  };
  search(data);
  return ids;
}

/** Abbreviates the padding of a long key, which would otherwise fill several lines of a report. */
export function shortKey(key: string): string {
  return key.length <= SHOWN ? key : key.replace(/-{12,}|_{12,}/g, (padding) => `${padding.slice(0, 3)}…`);
}
