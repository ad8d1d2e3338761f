import type { FileStore, Json } from '@lockstep/api';
import { prefetch, join } from './lines.ts';
import type { RunIndex } from './messages.ts';

/*
 * A run is the data that a map task writes in one spill. It contains each partition in turn, with the groups sorted
 * by key and stored as lines of JSON. Each line holds many groups, as `[key, values, key, values, …]`, to reduce the
 * cost per group. Compact JSON contains no newlines.
 */

/** A line ends after about this many characters of keys, or this many values. */
const LINE_CHARACTERS = 16_384;
const LINE_VALUES = 2_048;

const LINE_END = 0x0a;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** A line of a run. */
type Frame = (string | readonly Json[])[];

/** Buffers text and writes it to a file in blocks. */
export class TextWriter {
  readonly #store: FileStore;
  readonly #path: string;
  #pieces: string[] = [];
  #characters = 0;
  #written = 0;
  #exists = false;

  constructor(store: FileStore, path: string) {
    this.#store = store;
    this.#path = path;
  }

  /** The number of bytes written. This excludes buffered text until you call {@link flush}. */
  get written(): number {
    return this.#written;
  }

  /** True if the buffer holds at least one block. */
  get isFull(): boolean {
    return this.#characters >= this.#store.blockBytes;
  }

  add(text: string): void {
    this.#pieces.push(text);
    this.#characters += text.length;
  }

  /** Writes the buffered text. Creates the file even if there is nothing to write. */
  async flush(): Promise<void> {
    if (this.#characters === 0 && this.#exists) return;
    this.#exists = true;
    const bytes = encoder.encode(this.#pieces.join(''));
    this.#pieces = [];
    this.#characters = 0;
    const { blockBytes } = this.#store;
    const appends: Promise<void>[] = [];
    // Append at least once, even without bytes, because that creates the file.
    for (let at = 0; at === 0 || at < bytes.length; at += blockBytes) {
      appends.push(this.#store.append(this.#path, bytes.subarray(at, at + blockBytes)));
    }
    this.#written += bytes.length;
    await Promise.all(appends);
  }
}

/** Writes one run, with each partition's groups in key order. Returns the partitions' offsets. */
export async function writeRun(
  writer: TextWriter,
  partitions: readonly (readonly string[])[],
  groups: ReadonlyMap<string, readonly Json[]>,
): Promise<RunIndex> {
  const index: number[] = [];
  for (const keys of partitions) {
    // `written` counts only flushed bytes.
    await writer.flush();
    index.push(writer.written);
    for (const frame of frames(keys, groups)) {
      writer.add(`${JSON.stringify(frame)}\n`);
      if (writer.isFull) await writer.flush();
    }
  }
  await writer.flush();
  index.push(writer.written);
  return index;
}

/** Splits a partition's groups into lines. A group with very many values spans several lines. */
function* frames(
  keys: readonly string[],
  groups: ReadonlyMap<string, readonly Json[]>,
): Generator<Frame, void> {
  let frame: Frame = [];
  let characters = 0;
  let count = 0;
  for (const key of keys) {
    const values = groups.get(key) ?? [];
    for (let from = 0; from < values.length; from += LINE_VALUES) {
      const some = values.length <= LINE_VALUES ? values : values.slice(from, from + LINE_VALUES);
      frame.push(key, some);
      characters += key.length;
      count += some.length;
      if (characters < LINE_CHARACTERS && count < LINE_VALUES) continue;
      yield frame;
      frame = [];
      characters = count = 0;
    }
  }
  if (frame.length > 0) yield frame;
}

/** Reads one block of a run for a {@link RunCursor}. */
export type ReadBlock = (offset: number, length: number) => Promise<Uint8Array>;

/**
 * Iterates over the groups in one partition of one run. `advance` is synchronous until the current line runs out.
 * Then `fill` loads the next line, which has usually been prefetched.
 */
export class RunCursor {
  key = '';
  values: readonly Json[] = [];
  readonly #read: ReadBlock;
  readonly #end: number;
  readonly #blockBytes: number;
  #offset: number;
  /** The prefetched block. */
  #upcoming: Promise<Uint8Array> | undefined;
  #partialLine: Uint8Array[] = [];
  /** The loaded groups, and the position of the next key among them. */
  #frame: Frame = [];
  #position = 0;

  constructor(
    read: ReadBlock,
    place: { readonly offset: number; readonly length: number },
    blockBytes: number,
  ) {
    this.#read = read;
    this.#offset = place.offset;
    this.#end = place.offset + place.length;
    this.#blockBytes = blockBytes;
  }

  /** Moves to the next group. Returns false if you have to call `fill` first. */
  advance(): boolean {
    if (this.#position >= this.#frame.length) return false;
    this.key = this.#frame[this.#position] as string;
    this.values = this.#frame[this.#position + 1] as readonly Json[];
    this.#position += 2;
    return true;
  }

  /** Loads more groups and moves to the first one. Returns false if there are none left. */
  async fill(): Promise<boolean> {
    while (this.#upcoming !== undefined || this.#offset < this.#end) {
      const block = await (this.#upcoming ?? this.#next());
      this.#upcoming = this.#offset < this.#end ? this.#next() : undefined;
      const lastEnd = block.lastIndexOf(LINE_END);
      if (lastEnd < 0) {
        this.#partialLine.push(block);
        continue;
      }
      this.#partialLine.push(block.subarray(0, lastEnd));
      this.#parse(decoder.decode(join(this.#partialLine)));
      this.#partialLine = [block.subarray(lastEnd + 1)];
      return this.advance();
    }
    return false;
  }

  /** Starts reading the next block. */
  #next(): Promise<Uint8Array> {
    const length = Math.min(this.#blockBytes, this.#end - this.#offset);
    const block = prefetch(this.#read(this.#offset, length));
    this.#offset += length;
    return block;
  }

  #parse(text: string): void {
    const lines = text.split('\n').map((line) => JSON.parse(line) as Frame);
    this.#frame = lines.length === 1 && lines[0] !== undefined ? lines[0] : lines.flat();
    this.#position = 0;
  }
}
