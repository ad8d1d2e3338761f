import { msg } from '@lockstep/sentences';
import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { Parser } from 'tar';
import type { EntryData } from 'tar';
import { admitEntry } from './archive-entry.ts';
import type { EntryKind } from './archive-entry.ts';
import { describeBytes, INGEST_LIMITS, Refusal, show } from './sources.ts';
import type { SourceCollector } from './sources.ts';

/** The number of bytes passed to the decompressor at a time. */
const CHUNK = 64 * 1024;

/** Reads the source files of a tar archive. Rejects with a {@link Refusal} or the tar library's error. */
export async function readTar(
  bytes: Buffer,
  isCompressed: boolean,
  collector: SourceCollector,
): Promise<void> {
  const reader = new TarReader(collector);
  let unpacked = 0;
  for await (const chunk of isCompressed ? unzipped(bytes) : slices(bytes)) {
    unpacked += chunk.length;
    if (unpacked > INGEST_LIMITS.unpackedBytes) {
      const { path, size } = reader.largest;
      const limit = describeBytes(INGEST_LIMITS.unpackedBytes);
      throw new Refusal(
        'refused-file',
        msg`The archive unpacks to more than ${limit}. It includes ${show(path)}, with ${describeBytes(size)}.`,
      );
    }
    reader.write(chunk);
  }
  reader.end();
}

function unzipped(bytes: Buffer): AsyncIterable<Buffer> {
  return Readable.from(slices(bytes)).pipe(createGunzip());
}

function* slices(bytes: Buffer): Generator<Buffer> {
  for (let at = 0; at < bytes.length; at += CHUNK) yield bytes.subarray(at, at + CHUNK);
}

/** The library's own readers would decompress a second layer, past our limit, so this drives its parser. */
class TarReader {
  /** Usually a forgotten debug log. */
  largest = { path: '', size: 0 };
  readonly #collector: SourceCollector;
  /** Strict, so that the library's warnings count as a damaged archive. */
  readonly #parser = new Parser({ strict: true });
  #hasEntries = false;
  /** The current entry, unless it is skipped. */
  #file: { readonly path: string; readonly chunks: Uint8Array[] } | undefined;

  constructor(collector: SourceCollector) {
    this.#collector = collector;
  }

  write(chunk: Buffer): void {
    this.#parser.push(chunk);
    this.#drain();
  }

  end(): void {
    this.#parser.end();
    this.#drain();
    if (!this.#hasEntries) throw new Error('it is empty');
  }

  #drain(): void {
    for (let event = this.#parser.next(); event !== undefined; event = this.#parser.next()) {
      if (event.type === 'entry') this.#open(event.entry);
      else if (event.type === 'body') this.#file?.chunks.push(event.data);
      else if (event.type === 'entryEnd' && this.#file !== undefined)
        this.#collector.take(this.#file.path, Buffer.concat(this.#file.chunks));
    }
  }

  #open(entry: EntryData): void {
    this.#hasEntries = true;
    this.#file = undefined;
    if (entry.ignore) return;
    if (entry.size > this.largest.size) this.largest = { path: entry.path, size: entry.size };
    const path = admitEntry(entry.path, kindOf(entry.type), entry.size, this.#collector);
    if (path !== undefined && (!this.#collector.wants(path) || this.#collector.open(path, entry.size)))
      this.#file = { path, chunks: [] };
  }
}

function kindOf(type: string): EntryKind {
  if (type === 'File' || type === 'OldFile' || type === 'ContiguousFile') return 'file';
  if (type === 'Directory' || type === 'GNUDumpDir') return 'folder';
  return type === 'Link' || type === 'SymbolicLink' ? 'link' : 'other';
}
