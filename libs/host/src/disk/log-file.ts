import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { decode, DiskError, encode } from '@lockstep/api';
import type { NodeId, Value } from '@lockstep/api';
import { Contents } from './contents.ts';
import type { Batch } from './contents.ts';
import { CorruptDiskError } from './corrupt.ts';
import { closedOnFailure } from './files.ts';
import type { Files, OpenFile } from './files.ts';
import { openLengthFile, readLength, encodeLength } from './length-file.ts';
import { encodeBatch, MAX_BATCH_BYTES, nextMarker, readRecord, recordBytes, toRecord } from './record.ts';

/*
 * A node's log is a header followed by records.
 *
 * The initial records hold everything that was stored when the file was created. The header gives their size, and
 * they are synced before the file gets its name. Later records are appended in groups, and each group is synced
 * before the next one starts. Each record stores how much of the file was durable before its group was written.
 *
 * We assume that a damaged or missing record was torn by a crash, unless the header, a later valid record or the
 * length file proves that it was complete. In that case the write was acknowledged, and the file is corrupt.
 */

const LOG = 'disk.log';
/** A log that is being written. It is ignored until it is renamed. */
const NEW_LOG = 'disk.log.new';

const FORMAT = Buffer.from('lockstep disk 1\n');
/** The prefix holds the format's name, the length of the header, and its checksum. */
const PREFIX_BYTES = FORMAT.length + 8;
const MAX_HEADER_BYTES = 4_096;

/** New files are written in records of about this size. */
const BATCH_BYTES = 1_048_576;

interface Header {
  readonly node: NodeId;
  readonly salt: number;
  /** The size of the initial records. */
  readonly initialBytes: number;
  /** The position of the first record. */
  readonly end: number;
}

/** An open log and its contents. */
export interface OpenedLog {
  readonly log: LogFile;
  readonly contents: Contents;
  /** The number of bytes dropped from a torn tail. */
  readonly droppedBytes: number;
}

/** The log file behind a node's disk. */
export class LogFile {
  readonly #files: Files;
  readonly #node: NodeId;
  #file: OpenFile;
  #lengthFile: OpenFile | undefined;
  #salt: number;
  #bytes: number;

  private constructor(files: Files, node: NodeId, file: OpenFile, made: { salt: number; bytes: number }) {
    this.#files = files;
    this.#node = node;
    this.#file = file;
    this.#salt = made.salt;
    this.#bytes = made.bytes;
  }

  /** Opens or creates the log in a directory. Everything that it returns is durable. */
  static async open(files: Files, node: NodeId): Promise<OpenedLog> {
    await files.remove(NEW_LOG);
    const read = await files.read(LOG);
    if (read === undefined) {
      const contents = new Contents();
      const { file, ...made } = await makeFile(files, node, contents);
      return { log: new LogFile(files, node, file, made), contents, droppedBytes: 0 };
    }
    const bytes = Buffer.from(read.buffer, read.byteOffset, read.byteLength);
    const path = files.path(LOG);
    const header = readHeader(path, bytes, node);
    const noted = await readLength(files, header.salt);
    const { contents, end, durableUpTo } = readRecords(path, bytes, header, noted);
    const file = await files.open(LOG, 'keep');
    await closedOnFailure(file, async () => {
      if (end < bytes.length) await file.truncate(end);
      // Rewrite the bytes that aren't known to be durable. If the last process was killed or its fsync failed, they
      // may exist only in the page cache. After a failed fsync the pages count as clean, so another fsync would
      // succeed without writing them (Rebello et al., "Can Applications Recover from fsync Failures?", 2020).
      // Rewriting makes them dirty again. It is safe in a crash, since the bytes are the same.
      if (durableUpTo < end) await file.write(bytes.subarray(durableUpTo, end), durableUpTo);
      await file.sync();
      await files.syncDirectory();
    });
    const log = new LogFile(files, node, file, { salt: header.salt, bytes: end });
    return { log, contents, droppedBytes: bytes.length - end };
  }

  /** The length of the file. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Appends one group of records. They are all durable when the promise resolves. */
  async append(contents: readonly Uint8Array[]): Promise<void> {
    const start = this.#bytes;
    const group = Buffer.concat(contents.map((content) => toRecord(content, start, this.#salt)));
    await this.#file.write(group, start);
    await this.#file.sync();
    this.#bytes = start + group.length;
  }

  /** Notes the log's length, so that the next start detects a lost or damaged end. */
  async noteLength(): Promise<void> {
    this.#lengthFile ??= await openLengthFile(this.#files);
    await this.#lengthFile.write(encodeLength(this.#bytes, this.#salt), 0);
  }

  /** Replaces the log with a new file that holds exactly `contents`. It is durable when the promise resolves. */
  async rewrite(contents: Contents): Promise<void> {
    const { file, salt, bytes } = await makeFile(this.#files, this.#node, contents);
    const old = this.#file;
    this.#file = file;
    this.#salt = salt;
    this.#bytes = bytes;
    await old.close();
  }

  async close(): Promise<void> {
    await Promise.all([this.#file.close(), this.#lengthFile?.close()]);
  }
}

/** Reads small values from a stopped node's directory, without changing it. Rejects if there is no sound log. */
export async function peekAtDisk(
  directory: string,
  node: NodeId,
  scope: string,
  names: readonly string[],
): Promise<Value[]> {
  const path = join(directory, LOG);
  const bytes = await readFile(path);
  const { contents } = readRecords(path, bytes, readHeader(path, bytes, node));
  const stored = names.map((name) => contents.read(scope, name));
  return stored.map((value) => (value instanceof Uint8Array ? decode(value) : undefined));
}

/** Atomically replaces the log. After a crash, either the old or the new file is there in full. */
async function makeFile(
  files: Files,
  node: NodeId,
  contents: Contents,
): Promise<{ file: OpenFile; salt: number; bytes: number }> {
  const salt = randomBytes(4).readUInt32LE();
  // Encode now, because the contents may change during the write.
  const initial = [...contents.toBatches(BATCH_BYTES)].map(encodeBatch);
  const initialBytes = initial.reduce((sum, content) => sum + recordBytes(content.length), 0);
  const header = toHeader({ node, salt, initialBytes });
  const file = await files.open(NEW_LOG);
  return closedOnFailure(file, async () => {
    let bytes = header.length;
    await file.write(header, 0);
    for (const content of initial) {
      const record = toRecord(content, header.length, salt);
      await file.write(record, bytes);
      bytes += record.length;
    }
    await file.sync();
    await files.rename(NEW_LOG, LOG);
    // Until this sync, a crash can bring back the old file, so appends to the new one wouldn't be durable.
    await files.syncDirectory();
    return { file, salt, bytes };
  });
}

function toHeader(header: Omit<Header, 'end'>): Uint8Array {
  const content = encode({ node: header.node, salt: header.salt, initialBytes: header.initialBytes });
  const prefix = Buffer.alloc(PREFIX_BYTES);
  FORMAT.copy(prefix);
  prefix.writeUInt32LE(content.length, FORMAT.length);
  prefix.writeUInt32LE(crc32(content), FORMAT.length + 4);
  return Buffer.concat([prefix, content]);
}

function readHeader(path: string, file: Buffer, node: NodeId): Header {
  const broken = (): DiskError => corrupt(path, 0, 'its header is damaged or has an unknown format');
  if (file.length < PREFIX_BYTES || !FORMAT.equals(file.subarray(0, FORMAT.length))) throw broken();
  const length = file.readUInt32LE(FORMAT.length);
  const end = PREFIX_BYTES + length;
  if (length > MAX_HEADER_BYTES || end > file.length) throw broken();
  const content = new Uint8Array(file.subarray(PREFIX_BYTES, end));
  if (crc32(content) !== file.readUInt32LE(FORMAT.length + 4)) throw broken();
  const fields = decode(content) as Readonly<Record<string, Value>>;
  const { node: owner, salt, initialBytes } = fields;
  if (typeof owner !== 'string' || typeof salt !== 'number' || typeof initialBytes !== 'number')
    throw broken();
  if (owner !== node)
    throw new DiskError(`${path} belongs to ${owner}, not to ${node}: give each node its own directory`);
  return { node, salt, initialBytes, end };
}

function readRecords(
  path: string,
  file: Buffer,
  header: Header,
  notedLength = 0,
): { contents: Contents; end: number; durableUpTo: number } {
  const contents = new Contents();
  let position = header.end;
  let durableUpTo = Math.max(header.end + header.initialBytes, notedLength);
  for (;;) {
    const record = readRecord(file, position, header.salt);
    if (record === undefined) break;
    contents.apply(record.batch);
    durableUpTo = Math.max(durableUpTo, record.durableUpTo);
    position = record.end;
  }
  durableUpTo = Math.max(durableUpTo, durableAccordingToRest(file, position, header.salt));
  if (position < durableUpTo) {
    const what = position >= file.length ? 'it ends too early' : 'a record does not match its checksum';
    throw corrupt(
      path,
      position,
      `${what}, although everything up to byte ${durableUpTo} had been acknowledged`,
    );
  }
  return { contents, end: position, durableUpTo };
}

/** Scans the valid records after a damaged one, and returns the highest position that they record as durable. */
function durableAccordingToRest(file: Buffer, broken: number, salt: number): number {
  let durableUpTo = 0;
  let position = nextMarker(file, broken + 1);
  while (position < file.length) {
    const record = readRecord(file, position, salt);
    if (record !== undefined) durableUpTo = Math.max(durableUpTo, record.durableUpTo);
    position = record === undefined ? nextMarker(file, position + 1) : record.end;
  }
  return durableUpTo;
}

function corrupt(path: string, position: number, why: string): DiskError {
  return new CorruptDiskError(`${path} is corrupt at byte ${position}: ${why}`);
}

/** Rejects a batch that is too large for a record. */
export function checkBatchBytes({ changes }: Batch): void {
  const bytes = changes.reduce((sum, [name, value]) => sum + encode(name).length + (value?.length ?? 0), 0);
  if (bytes > MAX_BATCH_BYTES)
    throw new DiskError(
      `a batch has ${bytes} bytes, but the limit is ${MAX_BATCH_BYTES}: write less at a time`,
    );
}
