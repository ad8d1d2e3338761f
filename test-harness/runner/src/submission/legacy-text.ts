/*
 * Text in a legacy code page doesn't say which code page it uses. We accept a code page only if no other code page
 * yields plausible words in its own languages. A list of names is usually enough to decide. A single word often
 * isn't, and in that case we don't guess. (Statistical detectors need longer texts. They mistake Łukasz for Latvian,
 * and miss most Chinese names.)
 */

/** One possible decoding of the bytes. */
export interface Reading {
  readonly encoding: string;
  readonly text: string;
}

/** Each language's lower-case letters beyond A to Z. */
const WESTERN = [
  'äöüß', // German
  'àâæçéèêëîïôœùûüÿ', // French
  'áéíñóúü', // Spanish
  'áâãàçéêíóôõúü', // Portuguese
  'àèéìíîòóùú', // Italian
  'àçèéíïòóúü', // Catalan
  'áéëïóöü', // Dutch
  'åäöéü', // Swedish, Finnish
  'æøåéöü', // Danish, Norwegian
  'áðéíóúýþæö', // Icelandic
];
const CENTRAL = [
  'ąćęłńóśźż', // Polish
  'áčďéěíňóřšťúůýž', // Czech
  'áäčďéíĺľňóôŕšťúýž', // Slovak
  'áéíóöőúüű', // Hungarian
  'ăâîşţ', // Romanian
  'čćđšž', // Croatian, Slovene
  'çë', // Albanian
  'äöüß', // German
];
const TURKISH = ['çğıiöşüâîû\u0307'];
const BALTIC = ['ąčęėįšųūž', 'āčēģīķļņšūž', 'äöõüšž'];

/** For other scripts, a pattern that each whole word must match. */
const CYRILLIC = [/^\p{Script=Cyrillic}+$/u];
const GREEK = [/^(?:(?!ς.)\p{Script=Greek})+$/u];
const JAPANESE = [/^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}ー]+$/u];
const KOREAN = [/^\p{Script=Hangul}+$/u];
const CHINESE = [/^\p{Script=Han}+$/u];

interface CodePage {
  readonly encoding: string;
  readonly languages: readonly (string | RegExp)[];
  /** Matches the byte sequences of ordinary text. In the Chinese code pages, the common characters come first. */
  readonly bytes?: RegExp;
}

const CODE_PAGES: readonly CodePage[] = [
  { encoding: 'windows-1252', languages: WESTERN },
  { encoding: 'windows-1250', languages: CENTRAL },
  { encoding: 'windows-1254', languages: TURKISH },
  { encoding: 'windows-1257', languages: BALTIC },
  { encoding: 'macintosh', languages: WESTERN },
  { encoding: 'windows-1251', languages: CYRILLIC },
  { encoding: 'windows-1253', languages: GREEK },
  { encoding: 'shift_jis', languages: JAPANESE },
  { encoding: 'euc-kr', languages: KOREAN },
  {
    encoding: 'gb18030',
    languages: CHINESE,
    bytes: /^(?:[\x00-\x7f]|[\xb0-\xd7][\xa1-\xfe]|\xa1[\xa1-\xfe]|\xa3[\xa1-\xfe])*$/,
  },
  { encoding: 'big5', languages: CHINESE, bytes: /^(?:[\x00-\x7f]|[\xa1-\xc6][\x40-\x7e\xa1-\xfe])*$/ },
];

/**
 * Returns the distinct plausible decodings. Decodings whose words are all in one language are preferred. If there are
 * none, we allow each word to be in a different language, as in a list of names. The encoding is known only if there
 * is exactly one result.
 */
export function legacyReadings(bytes: Uint8Array): Reading[] {
  // One character for each byte. TextDecoder's "latin1" is really windows-1252.
  const plain = new TextDecoder('utf-16le').decode(Uint16Array.from(bytes));
  const readings = CODE_PAGES.flatMap(({ encoding, languages, bytes: ordinary }) => {
    const text = ordinary?.test(plain) === false ? undefined : decodeAs(encoding, bytes);
    if (text === undefined) return [];
    const words = foreignWords(text);
    const isSensible = words.every((word) => languages.some((language) => isOf(language, word)));
    const isOneLanguage = languages.some((language) => words.every((word) => isOf(language, word)));
    return isSensible ? [{ encoding, text, isOneLanguage }] : [];
  });
  const best = readings.some((one) => one.isOneLanguage)
    ? readings.filter((one) => one.isOneLanguage)
    : readings;
  const isFirst = ({ text }: Reading, i: number): boolean => best.findIndex((one) => one.text === text) === i;
  return best.filter(isFirst).map(({ encoding, text }) => ({ encoding, text }));
}

/** Punctuation that may appear next to a word. */
const TYPOGRAPHY =
  /[\u2018\u2019\u201c\u201d\u201e\u2013\u2014\u2026\u20ac\u00a0«»\u3000-\u303f\uff01-\uff5e]/gu;

/** Returns the words that contain non-ASCII characters. */
function foreignWords(text: string): string[] {
  const words = text.replace(TYPOGRAPHY, ' ').split(/[^A-Za-z\u0080-\uffff]+/);
  return words.filter((word) => /[^\x00-\x7f]/.test(word));
}

/** Matches a capital letter after a lower-case letter, where one of them is non-ASCII, as in `JosÈ`. */
const ODD_CAPITAL = /\p{Ll}(?![A-Z])\p{Lu}|(?![a-z])\p{Ll}\p{Lu}/u;

function isOf(language: string | RegExp, word: string): boolean {
  if (ODD_CAPITAL.test(word)) return false;
  if (typeof language !== 'string') return language.test(word);
  return word
    .toLowerCase()
    .split('')
    .every((char) => char <= '\x7f' || language.includes(char));
}

/** Windows-1252 from 0x80 to 0x9f. Node 20 decodes it as Latin-1, which has control characters there. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/** Decodes the bytes. Returns `undefined` if they're invalid or the encoding is unknown. */
export function decodeAs(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    const decoder = new TextDecoder(encoding, { fatal: true });
    const text = decoder.decode(bytes);
    if (decoder.encoding !== 'windows-1252') return text;
    return text.replace(/[\x80-\x9f]/g, (char) => WINDOWS_1252[char.charCodeAt(0) - 0x80] ?? char);
  } catch {
    return undefined;
  }
}
