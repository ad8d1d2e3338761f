import { createReadStream, type ReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { writeStreamWhole } from '@lockstep/files';
import { decodeStream, encodingOf, UnreadableText } from '@lockstep/test-harness/decode';
import { JobRefused, reasonOf, type InputFile, type InputOptions } from './job-spec.ts';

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
      throw new JobRefused(`The input ${input.name} can't be read: ${reasonOf(error)}.`);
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
  const isGzip = (await formatOf(path)) === 'gz';
  if (isGzip)
    await pipeline(piecesOf(path), createGunzip(), (bytes) => writeStreamWhole(place, bytes, SCRATCH));
  const format = await formatOf(isGzip ? place : path);
  if (PACKED.has(format))
    throw new JobRefused(`${name} is a .${format} file, but jobs read only text and gzip: unpack it first.`);
  return isGzip ? place : path;
}

/** Returns the usual extension of a file's format, or an empty string. */
async function formatOf(path: string): Promise<string> {
  // Other commands import this package too, and shouldn't wait for the library to load.
  const { fileTypeFromBuffer } = await import('file-type');
  return (await fileTypeFromBuffer(await startOf(path)))?.ext ?? '';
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
  const isMac = await hasOnlyReturns(text());
  if (!isMac && encodingOf(await startOf(path), encoding) === 'utf-8') return path;
  await writeStreamWhole(place, isMac ? withLineFeeds(text()) : text(), SCRATCH);
  return place;
}

/** A spreadsheet on a Mac may end its lines with carriage returns alone. The workers would see a single line. */
async function hasOnlyReturns(text: AsyncIterable<string>): Promise<boolean> {
  let [hasReturn, hasLineFeed] = [false, false];
  for await (const piece of text) {
    hasReturn ||= piece.includes('\r');
    hasLineFeed ||= piece.includes('\n');
  }
  return hasReturn && !hasLineFeed;
}

async function* withLineFeeds(text: AsyncIterable<string>): AsyncGenerator<string> {
  for await (const piece of text) yield piece.replaceAll('\r', '\n');
}

function piecesOf(path: string): ReadStream {
  return createReadStream(path, { highWaterMark: PIECE_BYTES });
}

async function startOf(path: string): Promise<Buffer> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(START_BYTES), 0, START_BYTES, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
