import { msg } from '@lockstep/sentences';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { messageOf, readStart, writeStreamWhole } from '@lockstep/files';
import { decodeStream, encodingOf, UnreadableText } from '@lockstep/test-harness/decode';
import { JobRefusedError, toInputFile, type InputFile, type InputOptions } from './job-spec.ts';
import { checkLimit, countMapTasks } from './limits.ts';
import { digestOfFile, readChunks } from './read-file.ts';

/**
 * The formats that hold text, but must be unpacked or exported first. We ignore the library's other findings, because
 * it takes a text that starts with "BM" for a bitmap.
 */
const PACKED = new Set('7z Z bz2 docx epub gz lz4 ods odt pdf rar tar tar.gz xlsx xz zip zst'.split(' '));
/** This many bytes are enough to recognize a format. */
const START_BYTES = 4_100;
const SCRATCH = { isScratch: true };

/**
 * Returns the inputs as uncompressed UTF-8, converting them where necessary.
 *
 * @param folder where converted files are written.
 * @throws {@link JobRefusedError} if an input isn't text or can't be decoded, or the text needs too many map tasks.
 */
export async function toPlainText(
  inputs: readonly InputFile[],
  folder: string,
  options: InputOptions & { readonly splitBytes?: number },
): Promise<InputFile[]> {
  const plain: InputFile[] = [];
  let tasks = 0;
  const checkRoomFor = (bytes: number): void =>
    checkLimit('mapTasks', tasks + countMapTasks(bytes, options.splitBytes));
  for (const [n, input] of inputs.entries()) {
    const place = join(folder, String(n));
    try {
      const path = await inUtf8(await unpacked(input, place, checkRoomFor), place, options);
      const text = path === input.path ? input : toInputFile(input.name, path, await stat(path));
      checkRoomFor(text.bytes);
      tasks += countMapTasks(text.bytes, options.splitBytes);
      plain.push(text);
    } catch (error) {
      if (error instanceof JobRefusedError) throw error;
      if (error instanceof UnreadableText) throw undecodable(input.name, error);
      throw unreadable(input.name, error);
    }
  }
  return plain;
}

/** Returns the digest of each input. */
export async function digestsOf(inputs: readonly InputFile[]): Promise<string[]> {
  const digests: string[] = [];
  for (const { name, path } of inputs) {
    try {
      digests.push(await digestOfFile(path));
    } catch (error) {
      throw unreadable(name, error);
    }
  }
  return digests;
}

function unreadable(name: string, error: unknown): JobRefusedError {
  return new JobRefusedError(msg`The input ${name} can't be read: ${messageOf(error)}.`);
}

function undecodable(name: string, error: UnreadableText): JobRefusedError {
  const message = error.describe(name, '--encoding');
  if (error.problem === 'ambiguous') return new JobRefusedError(message);
  return new JobRefusedError(msg`${message} To accept a few damaged characters, pass --replace-invalid.`);
}

/** Returns the file's own path if it isn't compressed. Otherwise unpacks it to `place`. */
async function unpacked(
  { name, path }: InputFile,
  place: string,
  checkSize: (bytes: number) => void,
): Promise<string> {
  const outer = await formatOf(path);
  const isGzip = outer === 'gz';
  if (isGzip)
    await pipeline(readChunks(path), createGunzip(), (bytes) =>
      writeStreamWhole(place, measured(bytes, checkSize), SCRATCH),
    );
  const format = isGzip ? await formatOf(place) : outer;
  if (PACKED.has(format))
    throw new JobRefusedError(
      msg`${name} is a .${format} file, but jobs read only text and gzip: unpack it first.`,
    );
  return isGzip ? place : path;
}

/** A small file can unpack to any size, so a limit must stop it on the way. */
async function* measured(
  pieces: AsyncIterable<Buffer>,
  checkSize: (bytes: number) => void,
): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const piece of pieces) {
    bytes += piece.length;
    checkSize(bytes);
    yield piece;
  }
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
    decodeStream(readChunks(path), { encoding, isLossy: replacesInvalid });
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
