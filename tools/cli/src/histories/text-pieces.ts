import { isUtf8 } from 'node:buffer';

const LINE_END = 0x0a;
const UTF8_SEQUENCE = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/g;

const utf8 = new TextDecoder('utf-8', { fatal: true });

/**
 * Decodes a file piece by piece, as UTF-8 or as UTF-16 (which `>` writes in Windows PowerShell). A byte that isn't
 * valid UTF-8 is read as Latin-1, so names in a code page stay distinct and the rest of the line stays intact.
 */
export async function* textPieces(source: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  let utf16: InstanceType<typeof TextDecoder> | undefined;
  let isFirst = true;
  let rest: Uint8Array = new Uint8Array();
  for await (const piece of source) {
    if (isFirst) utf16 = utf16Decoder(piece);
    isFirst = false;
    if (utf16 !== undefined) {
      yield utf16.decode(piece, { stream: true });
      continue;
    }
    const end = piece.lastIndexOf(LINE_END) + 1;
    if (end > 0) yield decodeLines(Buffer.concat([rest, piece.subarray(0, end)]));
    rest = end > 0 ? piece.subarray(end) : Buffer.concat([rest, piece]);
  }
  yield decodeLines(rest);
}

/** Detects UTF-16 by its byte order mark, or by the zero byte in an ASCII character. */
function utf16Decoder([first, second]: Uint8Array): InstanceType<typeof TextDecoder> | undefined {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0))
    return new TextDecoder('utf-16le');
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0))
    return new TextDecoder('utf-16be');
  return undefined;
}

function decodeLines(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    const decodeIfValid = (sequence: string): string => {
      const encoded = Buffer.from(sequence, 'latin1');
      return isUtf8(encoded) ? encoded.toString() : sequence;
    };
    return Buffer.from(bytes).toString('latin1').replace(UTF8_SEQUENCE, decodeIfValid);
  }
}
