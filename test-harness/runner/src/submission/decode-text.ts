import { isUtf8 } from 'node:buffer';
import { decodeAs, legacyReadings } from './legacy-text.ts';
import type { Reading } from './legacy-text.ts';

/** A file's decoded text, or the reason why it can't be decoded. */
export type DecodedText =
  | { readonly ok: true; readonly text: string; readonly encoding: string }
  | {
      readonly ok: false;
      /** The first line that can't be read, 1-based. */
      readonly line: number;
      /** The problem and its fix, worded to follow the file name and line: `is not UTF-8 …`. */
      readonly reason: string;
    };

/** Byte order marks. */
const MARKS = [
  { encoding: 'utf-8', bytes: [0xef, 0xbb, 0xbf] },
  { encoding: 'utf-16le', bytes: [0xff, 0xfe] },
  { encoding: 'utf-16be', bytes: [0xfe, 0xff] },
] as const;

const REMEDY = 'save the file as UTF-8 (in a spreadsheet: "CSV UTF-8")';

/**
 * Decodes a text file in UTF-8, UTF-16 or a legacy code page. A code page is used only if no other one fits; this
 * never guesses.
 *
 * @param encoding the encoding that the user named, used if the file has no byte order mark.
 */
export function decodeText(bytes: Uint8Array, encoding?: string): DecodedText {
  const mark = MARKS.find(({ bytes: start }) => start.every((byte, i) => bytes[i] === byte));
  const known = mark?.encoding ?? (encoding === undefined ? unmarkedUnicode(bytes) : undefined) ?? encoding;
  if (known === undefined) return decodeLegacy(bytes);
  const text = decodeAs(known, bytes);
  if (text !== undefined) return { ok: true, text, encoding: known };
  const line = known.startsWith('utf-16') ? firstBadLineIn(known, bytes) : firstBadLine(bytes);
  return { ok: false, line, reason: `is not in ${known}; ${REMEDY}` };
}

/** Detects UTF-8, and mostly-ASCII UTF-16, in which every other byte is 0. */
function unmarkedUnicode(bytes: Uint8Array): string | undefined {
  if (bytes.length >= 8 && bytes.length % 2 === 0 && bytes.includes(0)) {
    const zeros = [0, 0];
    bytes.forEach((byte, i) => (zeros[i % 2] = (zeros[i % 2] ?? 0) + (byte === 0 ? 1 : 0)));
    const [even = 0, odd = 0] = zeros;
    if (even === 0 && odd > bytes.length / 4) return 'utf-16le';
    if (odd === 0 && even > bytes.length / 4) return 'utf-16be';
  }
  return isUtf8(bytes) ? 'utf-8' : undefined;
}

function decodeLegacy(bytes: Uint8Array): DecodedText {
  const line = firstBadLine(bytes);
  const hasUtf8 = linesOf(bytes).some((one) => isUtf8(one) && one.some((byte) => byte > 0x7f));
  if (hasUtf8)
    return { ok: false, line, reason: `is not in the encoding of the other lines, UTF-8; ${REMEDY}` };
  if (isMostlyUtf8(bytes))
    return { ok: false, line, reason: `has a byte that is not valid UTF-8; ${REMEDY}` };
  const readings = legacyReadings(bytes);
  const [only, ...others] = readings;
  if (only !== undefined && others.length === 0) return { ok: true, ...only };
  const choices = differingWords(readings.slice(0, 3));
  const which = choices.length === 0 ? '' : `: it could say ${choices.join(' or ')}`;
  return { ok: false, line, reason: `is not UTF-8 text${which}; ${REMEDY}` };
}

/** Finds the first word that the encodings decode differently, and quotes each version of it. */
function differingWords(readings: readonly Reading[]): string[] {
  const words = readings.map(({ text }) => text.split(/[\x00-\x20]+/));
  const [first = []] = words;
  const place = first.findIndex((word, i) => words.some((others) => others[i] !== word));
  return readings.map(
    ({ encoding }, i) => `${JSON.stringify((words[i]?.[place] ?? '').slice(0, 40))} (${encoding})`,
  );
}

/** Detects a damaged UTF-8 file. Text in a code page rarely forms valid UTF-8 sequences. */
function isMostlyUtf8(bytes: Uint8Array): boolean {
  const beyondAscii = new TextDecoder().decode(bytes).match(/[^\x00-\x7f]/gu) ?? [];
  const invalid = beyondAscii.filter((character) => character === '\ufffd').length;
  return beyondAscii.length >= 3 * invalid;
}

function firstBadLineIn(encoding: string, bytes: Uint8Array): number {
  const lines = new TextDecoder(encoding).decode(bytes).split('\n');
  return lines.findIndex((line) => line.includes('\ufffd')) + 1 || 1;
}

function firstBadLine(bytes: Uint8Array): number {
  return linesOf(bytes).findIndex((line) => !isUtf8(line)) + 1 || 1;
}

function linesOf(bytes: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = [];
  let start = 0;
  for (let end = bytes.indexOf(10); end !== -1; end = bytes.indexOf(10, start)) {
    lines.push(bytes.subarray(start, end));
    start = end + 1;
  }
  return [...lines, bytes.subarray(start)];
}

/** Decodes a source file. Undecodable characters are allowed in comments, where they become U+FFFD. */
export function decodeCode(bytes: Uint8Array): DecodedText {
  const decoded = decodeText(bytes);
  if (decoded.ok) return decoded;
  const text = new TextDecoder().decode(bytes);
  if (text.split('\n').every(isHarmless)) return { ok: true, text, encoding: 'utf-8' };
  return { ...decoded, reason: decoded.reason.replace(/ \(in a spreadsheet: .*\)$/, '') };
}

/** Reports whether a line's undecodable characters are all in a comment, judging by that line alone. */
function isHarmless(line: string): boolean {
  const at = line.indexOf('\ufffd');
  if (at === -1) return true;
  const before = line.slice(0, at);
  return /^\s*\/?\*(?!.*\*\/)/.test(before) || /^[^'"`/]*\/\//.test(before);
}
