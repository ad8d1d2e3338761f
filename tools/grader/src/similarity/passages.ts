import { FINGERPRINT_TOKENS, fingerprintsIn, scan, type ScannedFile } from './fingerprints.ts';
import type { Files, Token } from './tokens.ts';
import type { GivenCode } from './work.ts';

/** Some lines of a file. */
export interface Excerpt {
  readonly path: string;
  /** The number of the first line. */
  readonly line: number;
  readonly lines: readonly string[];
  /** True if the passage goes on after these lines. */
  readonly isCut: boolean;
  /** The positions in `lines` of code that students were given. */
  readonly given?: readonly number[];
}

/** The same tokens in two pieces of work. */
export type Passage = readonly [Excerpt, Excerpt];

/** How much of a match is shown. */
const SHOWN = { passages: 5, lines: 40, characters: 3000, margin: 120 };

type Given = Pick<GivenCode, 'prints' | 'lines'>;

interface Place {
  readonly file: ScannedFile;
  readonly start: number;
}

interface Run {
  readonly one: Place;
  readonly other: Place;
  readonly length: number;
}

/**
 * Returns the longest passages that two pieces of work share. Each begins at a fingerprint that counts.
 *
 * @param given the code that students were given.
 */
export function passagesOf(
  one: Files,
  other: Files,
  counts: (hash: number) => boolean,
  given: Given = { prints: new Set(), lines: new Set() },
): Passage[] {
  const places = new Map<number, Place>();
  for (const file of scan(other))
    for (const { hash, start } of fingerprintsIn(file)) places.getOrInsert(hash, { file, start });
  const runs: Run[] = [];
  for (const file of scan(one)) {
    // A file with a syntax error has its tokens twice, so this is a position in the text.
    let end = -1;
    for (const { hash, start } of fingerprintsIn(file)) {
      const there = places.get(hash);
      if ((file.tokens[start]?.at ?? 0) <= end || there === undefined || !counts(hash)) continue;
      let length = 0;
      const isSame = (): boolean =>
        file.tokens[start + length]?.kind === there.file.tokens[there.start + length]?.kind;
      while (start + length < file.tokens.length && isSame()) length++;
      if (length < FINGERPRINT_TOKENS) continue;
      runs.push({ one: { file, start }, other: there, length });
      end = endOf({ file, start }, length);
    }
  }
  return runs
    .sort((a, b) => b.length - a.length)
    .slice(0, SHOWN.passages)
    .map((run) => [excerptOf(run.one, run.length, given), excerptOf(run.other, run.length, given)]);
}

function endOf({ file, start }: Place, length: number): number {
  return file.tokens.slice(start, start + length).reduce((last, { at }) => Math.max(last, at), 0);
}

function excerptOf({ file, start }: Place, length: number, given: Given): Excerpt {
  const { path, text, tokens } = file;
  const [first, last] = [tokens[start]?.at ?? 0, endOf({ file, start }, length)];
  // Minified code has only one line, so the margins are bounded.
  const from = Math.max(text.lastIndexOf('\n', first) + 1, first - SHOWN.margin);
  const to = Math.min(`${text}\n`.indexOf('\n', last), last + SHOWN.margin);
  const lines = text.slice(from, Math.min(to, from + SHOWN.characters)).split(/\r?\n/);
  const shown = tokens
    .slice(start, start + length)
    .filter(({ at }) => at >= from && at < from + SHOWN.characters);
  const around = tokens.slice(
    Math.max(0, start - FINGERPRINT_TOKENS),
    start + shown.length + FINGERPRINT_TOKENS,
  );
  const ofGiven = new Set(
    fingerprintsIn({ ...file, tokens: around }, 1).flatMap(({ hash, start: i }) =>
      given.prints.has(hash) ? around.slice(i, i + FINGERPRINT_TOKENS) : [],
    ),
  );
  const lineOf = ({ at }: Token): number => text.slice(from, at).split('\n').length - 1;
  const written = new Set(shown.filter((token) => !ofGiven.has(token)).map(lineOf));
  const code = new Set(shown.map(lineOf));
  const isGiven = (line: string, i: number): boolean => {
    if (code.has(i)) return !written.has(i);
    if (line.trim() === '') return false;
    // We have only the fingerprints of MIT's skeleton, so in Go a comment goes with the code below it.
    const below = Math.min(...[...code].filter((other) => other > i));
    return given.lines.has(line.trim()) || (path.endsWith('.go') && code.has(below) && !written.has(below));
  };
  return {
    path,
    given: lines.flatMap((line, i) => (isGiven(line, i) ? i : [])),
    line: text.slice(0, from).split('\n').length,
    lines: lines.slice(0, SHOWN.lines),
    isCut: lines.length > SHOWN.lines || to - from > SHOWN.characters,
  };
}
