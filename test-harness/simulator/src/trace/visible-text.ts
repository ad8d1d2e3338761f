import { eastAsianWidth } from 'get-east-asian-width';

/**
 * Makes text from code under test safe to print. Control characters could move the terminal's cursor, and direction
 * marks could disguise a line.
 */
export function visibleText(text: string): string {
  let shown = '';
  for (const char of text) shown += visibleChar(char, char.codePointAt(0) ?? 0);
  return shown;
}

/** Like {@link visibleText}, but keeps line breaks. Use it for stack traces. */
export function visibleLines(text: string): string {
  return text.split('\n').map(visibleText).join('\n');
}

/** Escapes text for HTML or XML. XML 1.0 can't represent most control characters, so they are replaced. */
export function markup(text: string): string {
  const codes: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return visibleLines(text).replace(/[&<>"]/g, (char) => codes[char] ?? char);
}

function visibleChar(char: string, code: number): string {
  if (code >= 0x20 && code < 0x7f) return char;
  if (char === '\n' || char === '\r' || char === '\t') return ' ';
  // Unicode has a visible symbol for each ASCII control character.
  if (code < 0x20) return String.fromCharCode(0x2400 + code);
  return isUnsafe(code) ? '\u{fffd}' : char;
}

/**
 * Matches the other control characters, lone surrogates, line separators, noncharacters, invisible characters and
 * direction marks.
 */
function isUnsafe(code: number): boolean {
  return (
    (code >= 0x7f && code <= 0x9f) ||
    code === 0xad ||
    code === 0x61c ||
    code === 0x180e ||
    code === 0x200b ||
    (code >= 0x200e && code <= 0x200f) ||
    (code >= 0x2028 && code <= 0x202e) ||
    (code >= 0x2060 && code <= 0x206f) ||
    (code >= 0xd800 && code <= 0xdfff) ||
    code === 0xfeff ||
    (code >= 0xfff9 && code <= 0xffff) ||
    (code >= 0xe0000 && code <= 0xe007f)
  );
}

/** Returns a text's width on a terminal. Terminals differ on emoji that are joined from several. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const char of text) width += charWidth(char.codePointAt(0) ?? 0);
  return width;
}

/** Shortens a text to `columns`. A shortened text ends in `…`. */
export function fit(text: string, columns: number): string {
  if (displayWidth(text) <= columns) return text;
  let width = 0;
  let kept = '';
  for (const char of text) {
    width += charWidth(char.codePointAt(0) ?? 0);
    if (width > columns - 1) break;
    kept += char;
  }
  return columns > 0 ? `${kept}…` : '';
}

/** Wraps a text at spaces. A word that doesn't fit on one line is split. */
export function wrap(text: string, columns: number): string[] {
  const width = Math.max(1, columns);
  const lines: string[] = [];
  let line = '';
  const pieces = text
    .split(' ')
    .flatMap((word, n) => piecesOf(word).map((piece, i) => (i === 0 && n > 0 ? ` ${piece}` : piece)));
  for (const piece of pieces) {
    const joined = line === '' ? piece.trimStart() : line + piece;
    if (displayWidth(joined) <= width) {
      line = joined;
      continue;
    }
    if (line !== '') lines.push(line);
    line = piece.trimStart();
    // Measuring the rest again for each line would take time with the square of a word's length.
    let restWidth = displayWidth(line);
    while (restWidth > width) {
      const head = headOf(line, width);
      lines.push(head);
      line = line.slice(head.length);
      restWidth -= displayWidth(head);
    }
  }
  if (line !== '' || lines.length === 0) lines.push(line);
  return lines;
}

/**
 * A line of Chinese must not start with one of these marks, so the character before the mark moves to the next line
 * too.
 */
const CLOSING = /[，。、；：！？）》”’…]/u;

const IDEOGRAPH = /[\u3040-\u30ff\u3400-\u9fff]/u;

/** Matches one ideograph or a run of other characters, with any attached punctuation. */
const PIECE =
  /[（《“‘]*(?:[\u3040-\u30ff\u3400-\u9fff]|[^\u3040-\u30ff\u3400-\u9fff（《“‘，。、；：！？）》”’…]+)?[，。、；：！？）》”’…]*/gu;

/**
 * Splits a word at the points where a line break is allowed. Chinese has no spaces, so a line can break between any
 * two characters.
 */
function piecesOf(word: string): string[] {
  return IDEOGRAPH.test(word) ? (word.match(PIECE) ?? []).filter((piece) => piece !== '') : [word];
}

function headOf(text: string, columns: number): string {
  const head: string[] = [];
  let width = 0;
  for (const char of text) {
    width += charWidth(char.codePointAt(0) ?? 0);
    if (width > columns && head.length > 0) {
      if (head.length > 1 && CLOSING.test(char)) head.pop();
      break;
    }
    head.push(char);
  }
  return head.join('');
}

/** Combining marks and invisible formatting characters take no column. */
const ZERO_WIDTH = /[\p{Mn}\p{Me}\p{Cf}]/u;

function charWidth(code: number): number {
  if (code < 0x300) return 1;
  return ZERO_WIDTH.test(String.fromCodePoint(code)) ? 0 : eastAsianWidth(code);
}

/** Masks the numbers and quoted strings in a text, so that similar texts compare equal. */
export function textShape(text: string): string {
  return text.replace(/"[^"]*"/g, '"').replace(/\d+(\.\d+)?/g, '#');
}
