import { isUtf8 } from 'node:buffer';
import { createReadStream, createWriteStream } from 'node:fs';
import { open, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { decodeText, type DecodedText } from '@lockstep/test-harness/load';
import { JobRefused, reasonOf, type InputFile } from './job-spec.ts';
import { findUtf8Damage, linesOf } from './utf8-file.ts';

const GZIP = '\x1f\x8b';
/** The magic numbers of formats that aren't text and that Node can't unpack. */
const OTHERS: readonly (readonly [RegExp, string])[] = [
  [/^PK[\x03\x05][\x04\x06]/, 'a zip archive, or a document in zip format'],
  [/^BZh[1-9]1AY&SY/, 'compressed with bzip2'],
  [/^\xfd7zXZ\0/, 'compressed with xz'],
  [/^\x28\xb5\x2f\xfd/, 'compressed with zstd'],
  [/^\x04\x22\x4d\x18/, 'compressed with lz4'],
  [/^\x1f\x9d/, 'compressed with compress'],
  [/^7z\xbc\xaf\x27\x1c/, 'a 7z archive'],
  [/^Rar!\x1a\x07/, 'a rar archive'],
  [/^.{257}ustar/s, 'a tar archive'],
  [/^%PDF-/, 'a PDF document'],
];
const START_BYTES = 512;
const UTF8_MARK = '\xef\xbb\xbf';
/**
 * A file counts as mostly UTF-8 if it has at least this many valid characters per invalid byte. We then use the code
 * page only for its invalid lines.
 */
const CLEARLY_UTF8 = 4;
/** This many bytes of non-ASCII words are enough to detect a code page. */
const SAMPLE_BYTES = 200_000;

/**
 * Returns the inputs as uncompressed UTF-8, converting them where necessary.
 *
 * @param folder where converted files are written.
 * @param encoding the encoding of non-Unicode files, if it can't be detected.
 * @throws {@link JobRefused} if an input isn't text, or can't be decoded.
 */
export async function toPlainText(
  inputs: readonly InputFile[],
  folder: string,
  encoding?: string,
): Promise<InputFile[]> {
  const plain: InputFile[] = [];
  for (const [n, input] of inputs.entries()) {
    try {
      const path = await plainTextOf(input, join(folder, String(n)), encoding);
      plain.push(path === input.path ? input : { ...input, path, bytes: (await stat(path)).size });
    } catch (error) {
      if (error instanceof JobRefused) throw error;
      throw new JobRefused(`The input ${input.name} can't be read: ${reasonOf(error)}.`);
    }
  }
  return plain;
}

/** Returns the file's own path if it needs no conversion. Otherwise converts it to `place`. */
async function plainTextOf(
  { name, path: given }: InputFile,
  place: string,
  encoding?: string,
): Promise<string> {
  const isPacked = (await startOf(given)).startsWith(GZIP);
  const path = isPacked ? place : given;
  if (isPacked) await pipeline(createReadStream(given), createGunzip(), createWriteStream(place));
  const start = await startOf(path);
  const [, kind] = OTHERS.find(([beginning]) => beginning.test(start)) ?? [];
  if (kind !== undefined)
    throw new JobRefused(`${name} is ${kind}, but jobs read only text and gzip: unpack it first.`);
  const text = /^\xff\xfe|^\xfe\xff|\0/.test(start)
    ? decodeUtf16(name, await readFile(path))
    : await decodeUnlessUtf8(name, path, start.startsWith(UTF8_MARK), encoding);
  if (text === undefined) return path;
  await writeFile(place, text);
  return place;
}

function decodeUtf16(name: string, bytes: Buffer): string {
  const decoded = decodeText(bytes);
  if (decoded.ok) return decoded.text;
  throw new JobRefused(`${name} is not a readable text file (line ${decoded.line}).`);
}

/** Returns undefined if the workers can read the file as it is. */
async function decodeUnlessUtf8(
  name: string,
  path: string,
  isMarked: boolean,
  encoding?: string,
): Promise<string | undefined> {
  // The workers read invalid bytes as U+FFFD.
  const damage = encoding === 'utf-8' ? undefined : await findUtf8Damage(path);
  if (damage === undefined) return undefined;
  const { line, valid, invalid } = damage;
  if (encoding === undefined && (isMarked || valid >= invalid))
    throw new JobRefused(
      `${name} is UTF-8, but line ${line} has an invalid byte (${invalid} in the whole file). ` +
        'Fix the file, or pass --encoding utf-8 to read such bytes as U+FFFD.',
    );
  const bytes = await readFile(path);
  if (encoding !== undefined && (isMarked || valid >= CLEARLY_UTF8 * invalid)) {
    const decoder = new TextDecoder(encoding);
    return Array.from(linesOf(bytes), (one) => (isUtf8(one) ? one.toString() : decoder.decode(one))).join('');
  }
  const decoded = decodeCodePage(bytes, encoding);
  if (decoded.ok) return decoded.text;
  const reason = decoded.reason.replace(/ \(in a spreadsheet: .*\)$/, '');
  // A code page would garble the characters that are valid UTF-8.
  const example = valid > 0 ? '--encoding NAME' : '--encoding windows-1252';
  throw new JobRefused(`${name}, line ${line}, ${reason}, or name its encoding with ${example}.`);
}

/** Reads the start of a file as Latin-1. */
async function startOf(path: string): Promise<string> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(START_BYTES), 0, START_BYTES, 0);
    return buffer.toString('latin1', 0, bytesRead);
  } finally {
    await file.close();
  }
}

/** Detects the code page from the distinct non-ASCII words, which are few even in a long text. */
function decodeCodePage(bytes: Buffer, encoding?: string): DecodedText {
  if (encoding !== undefined) return decodeText(bytes, encoding);
  const words = new Set<string>();
  let length = 0;
  for (const [word] of bytes.toString('latin1').matchAll(/[^\x00-\x20]+/g)) {
    if (length > SAMPLE_BYTES) break;
    if (!/[\x80-\xff]/.test(word) || words.has(word)) continue;
    words.add(word);
    length += word.length;
  }
  const told = decodeText(Buffer.from([...words].join('\n'), 'latin1'));
  return told.ok ? decodeText(bytes, told.encoding) : told;
}
