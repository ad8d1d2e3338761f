import { isUtf8 } from 'node:buffer';
import { open } from 'node:fs/promises';

const PIECE_BYTES = 1 << 20;
const LINE_END = 0x0a;

/** Describes the invalid bytes in a file that isn't valid UTF-8. */
export interface Utf8Damage {
  /** The first line with an invalid byte, counted from 1. */
  readonly line: number;
  /** The number of invalid sequences. */
  readonly invalid: number;
  /** The number of valid characters outside ASCII. */
  readonly valid: number;
}

/** Returns undefined if the file is valid UTF-8. */
export async function findUtf8Damage(path: string): Promise<Utf8Damage | undefined> {
  for await (const piece of piecesOf(path)) if (!isUtf8(piece)) return measure(path);
  return undefined;
}

async function measure(path: string): Promise<Utf8Damage> {
  let [line, invalid, valid] = [1, 0, 0];
  for await (const piece of piecesOf(path))
    for (const bytes of linesOf(piece)) {
      const text = bytes.toString('utf8');
      const replaced = isUtf8(bytes) ? 0 : (text.match(/\ufffd/g)?.length ?? 0);
      invalid += replaced;
      valid += (text.match(/[^\x00-\x7f]/gu)?.length ?? 0) - replaced;
      if (invalid === 0 && bytes.at(-1) === LINE_END) line++;
    }
  return { line, invalid, valid };
}

/** Splits bytes into lines, each with its line end. */
export function* linesOf(bytes: Buffer): Generator<Buffer> {
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(LINE_END, start) + 1 || bytes.length;
    yield bytes.subarray(start, end);
    start = end;
  }
}

/** Reads a file in pieces that don't split a character. Each piece overwrites the one before. */
async function* piecesOf(path: string): AsyncGenerator<Buffer> {
  const file = await open(path);
  const piece = Buffer.allocUnsafe(PIECE_BYTES);
  try {
    for (let kept = 0; ;) {
      const { bytesRead } = await file.read(piece, kept, PIECE_BYTES - kept);
      const length = kept + bytesRead;
      const end = bytesRead === 0 ? length : lastCharacterIn(piece, length);
      yield piece.subarray(0, end);
      if (bytesRead === 0) return;
      piece.copyWithin(0, end, length);
      kept = length - end;
    }
  } finally {
    await file.close();
  }
}

function lastCharacterIn(bytes: Uint8Array, length: number): number {
  let place = length - 1;
  while (place > length - 4 && place > 0 && ((bytes[place] ?? 0) & 0xc0) === 0x80) place--;
  return place;
}
