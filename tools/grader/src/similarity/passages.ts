import { FINGERPRINT_TOKENS, fingerprintsIn, scan, type ScannedFile } from './fingerprints.ts';
import type { Files } from './tokens.ts';

/** Some lines of a file. */
export interface Excerpt {
  readonly path: string;
  /** The number of the first line. */
  readonly line: number;
  readonly lines: readonly string[];
  /** True if the passage goes on after these lines. */
  readonly isCut: boolean;
}

/** The same tokens in two pieces of work. */
export type Passage = readonly [Excerpt, Excerpt];

/** How much of a match is shown. */
const SHOWN = { passages: 5, lines: 40, characters: 3000, margin: 120 };

interface Place {
  readonly file: ScannedFile;
  readonly start: number;
}

interface Run {
  readonly one: Place;
  readonly other: Place;
  readonly length: number;
}

/** Returns the longest passages that two pieces of work share. Each begins at a fingerprint that counts. */
export function passagesOf(one: Files, other: Files, counts: (hash: number) => boolean): Passage[] {
  const places = new Map<number, Place>();
  for (const file of scan(other))
    for (const { hash, start } of fingerprintsIn(file))
      if (!places.has(hash)) places.set(hash, { file, start });
  const runs: Run[] = [];
  for (const file of scan(one)) {
    let end = 0;
    for (const { hash, start } of fingerprintsIn(file)) {
      const there = places.get(hash);
      if (start < end || there === undefined || !counts(hash)) continue;
      let length = 0;
      const isSame = (): boolean =>
        file.tokens[start + length]?.kind === there.file.tokens[there.start + length]?.kind;
      while (start + length < file.tokens.length && isSame()) length++;
      if (length < FINGERPRINT_TOKENS) continue;
      runs.push({ one: { file, start }, other: there, length });
      end = start + length;
    }
  }
  return runs
    .sort((a, b) => b.length - a.length)
    .slice(0, SHOWN.passages)
    .map((run) => [excerptOf(run.one, run.length), excerptOf(run.other, run.length)]);
}

function excerptOf({ file: { path, text, tokens }, start }: Place, length: number): Excerpt {
  const [first, last] = [tokens[start]?.at ?? 0, tokens[start + length - 1]?.at ?? 0];
  // Minified code has only one line, so the margins are bounded.
  const from = Math.max(text.lastIndexOf('\n', first) + 1, first - SHOWN.margin);
  const to = Math.min(`${text}\n`.indexOf('\n', last), last + SHOWN.margin);
  const lines = text.slice(from, Math.min(to, from + SHOWN.characters)).split(/\r?\n/);
  return {
    path,
    line: text.slice(0, from).split('\n').length,
    lines: lines.slice(0, SHOWN.lines),
    isCut: lines.length > SHOWN.lines || to - from > SHOWN.characters,
  };
}
