import { readSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { createGunzip } from 'node:zlib';
import { messageOf, openForReading, readStart, writeStreamWhole } from '@lockstep/files';
import { decodeStream, encodingOf, UnreadableText } from '@lockstep/test-harness/decode';
import { JobRefused, type InputFile, type InputOptions } from './job-spec.ts';

/**
 * The formats that hold text, but must be unpacked or exported first. We ignore the library's other findings, because
 * it takes a text that starts with "BM" for a bitmap.
 */
const PACKED = new Set('7z Z bz2 docx epub gz lz4 ods odt pdf rar tar tar.gz xlsx xz zip zst'.split(' '));
/** This many bytes are enough to recognize a format. */
const START_BYTES = 4_100;
const PIECE_BYTES = 1 << 16;
const SCRATCH = { isScratch: true };

/**
 * Returns the inputs as uncompressed UTF-8, converting them where necessary.
 *
 * @param folder where converted files are written.
 * @throws {@link JobRefused} if an input isn't text, or can't be decoded.
 */
export async function toPlainText(
  inputs: readonly InputFile[],
  folder: string,
  options: InputOptions,
): Promise<InputFile[]> {
  const plain: InputFile[] = [];
  for (const [n, input] of inputs.entries()) {
    const place = join(folder, String(n));
    try {
      const path = await inUtf8(await unpacked(input, place), place, options);
      plain.push(path === input.path ? input : { ...input, path, bytes: (await stat(path)).size });
    } catch (error) {
      if (error instanceof JobRefused) throw error;
      if (error instanceof UnreadableText) throw undecodable(input.name, error);
      throw new JobRefused(`The input ${input.name} can't be read: ${messageOf(error)}.`);
    }
  }
  return plain;
}

function undecodable(name: string, error: UnreadableText): JobRefused {
  const message = error.describe(name, '--encoding');
  if (error.problem === 'ambiguous') return new JobRefused(message);
  return new JobRefused(`${message} To accept a few damaged characters, pass --replace-invalid.`);
}

/** Returns the file's own path if it isn't compressed. Otherwise unpacks it to `place`. */
async function unpacked({ name, path }: InputFile, place: string): Promise<string> {
  const outer = await formatOf(path);
  const isGzip = outer === 'gz';
  if (isGzip)
    await pipeline(piecesOf(path), createGunzip(), (bytes) => writeStreamWhole(place, bytes, SCRATCH));
  const format = isGzip ? await formatOf(place) : outer;
  if (PACKED.has(format))
    throw new JobRefused(`${name} is a .${format} file, but jobs read only text and gzip: unpack it first.`);
  return isGzip ? place : path;
}

/** Returns the usual extension of a file's format, or an empty string. */
async function formatOf(path: string): Promise<string> {
  // Other commands import this package too, and shouldn't wait for the library to load.
  const { fileTypeFromBuffer } = await import('file-type');
  return (await fileTypeFromBuffer(readStart(path, START_BYTES)))?.ext ?? '';
}

/** Returns the file's own path if the workers can read it as it is. Otherwise converts it to `place`. */
async function inUtf8(
  path: string,
  place: string,
  { encoding, replacesInvalid }: InputOptions,
): Promise<string> {
  const text = (): AsyncIterable<string> =>
    decodeStream(piecesOf(path), { encoding, isLossy: replacesInvalid });
  // This also checks the whole file.
  const { isMac, isEmpty } = await survey(text());
  // The workers would take a byte order mark without a text for a record.
  if (!isMac && !isEmpty && encodingOf(readStart(path, START_BYTES), encoding) === 'utf-8') return path;
  await writeStreamWhole(place, isMac ? withLineFeeds(text()) : text(), SCRATCH);
  return place;
}

/** A spreadsheet on a Mac may end its lines with carriage returns alone. The workers would see a single line. */
async function survey(text: AsyncIterable<string>): Promise<{ isMac: boolean; isEmpty: boolean }> {
  let [hasReturn, hasLineFeed, isEmpty] = [false, false, true];
  for await (const piece of text) {
    isEmpty &&= piece === '';
    hasReturn ||= piece.includes('\r');
    hasLineFeed ||= piece.includes('\n');
  }
  return { isMac: hasReturn && !hasLineFeed, isEmpty };
}

async function* withLineFeeds(text: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const piece of text) yield piece.replaceAll('\r', '\n');
}

/** Reads synchronously, because a stream for each of thousands of small files takes seconds. */
async function* piecesOf(path: string): AsyncGenerator<Buffer, void> {
  using file = openForReading(path);
  for (;;) {
    const piece = Buffer.allocUnsafe(PIECE_BYTES);
    const length = readSync(file.fd, piece);
    if (length === 0) return;
    yield piece.subarray(0, length);
    // Ctrl-C must get a turn while a large file is read.
    if (length === PIECE_BYTES) await setImmediate();
  }
}
