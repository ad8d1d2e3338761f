import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { checkOutput, writeWhole } from '@lockstep/files';
import { GeneratedFiles } from './generated-files.ts';
import { checkLimit } from './limits.ts';

/** The text to generate. */
export interface TextOptions {
  /** The same seed gives the same bytes. */
  readonly seed: string;
  readonly files: number;
  /** The total size. Each file ends at the first line break after it has reached its share. */
  readonly bytes: number;
  /** The number of distinct words. The most common word is n times as frequent as the nth most common (Zipf's law). */
  readonly words: number;
  /** The folder for `text-00.txt`, `text-01.txt` and so on. */
  readonly folder: string;
  /** Also replace files that weren't generated, or were edited since. */
  readonly force?: boolean;
}

/** This file is in the folder until all of the text is. */
export const UNFINISHED_TEXT = '.unfinished-text';

const CHUNK_BYTES = 1 << 20;
const LONGEST_LINE_BYTES = 1_000;
const MIN_WORDS_IN_LINE = 6;
const MORE_WORDS_IN_LINE = 9;
const SPACE = 0x20;
const LINE_END = 0x0a;
const TWO_32 = 0x1_0000_0000;

/** Writes random text that looks a little like English, and returns the file paths. */
export async function generateText(options: TextOptions): Promise<string[]> {
  checkLimit('words', options.words);
  const width = Math.max(2, String(options.files - 1).length);
  const paths = Array.from({ length: options.files }, (_, n) =>
    join(options.folder, `text-${String(n).padStart(width, '0')}.txt`),
  );
  const generated = new GeneratedFiles(options.folder);
  for (const path of paths) {
    const isOurs = await generated.has(path);
    checkOutput(path, { isOurs: () => isOurs, force: options.force });
  }
  const text = new TextMaker(options);
  const mark = join(options.folder, UNFINISHED_TEXT);
  writeWhole(mark, '', { isScratch: true });
  for (const [n, path] of paths.entries()) {
    const target =
      Math.floor((options.bytes * (n + 1)) / options.files) - Math.floor((options.bytes * n) / options.files);
    await generated.write(path, chunksOf(text, target));
  }
  generated.compact();
  await rm(mark, { force: true });
  return paths;
}

function* chunksOf(text: TextMaker, target: number): Generator<Buffer> {
  for (let written = 0; written < target;) {
    const chunk = text.lines(Math.min(CHUNK_BYTES, target - written));
    written += chunk.length;
    yield chunk;
  }
}

/** Draws words with the alias method, which takes constant time per word. */
class TextMaker {
  readonly #draw: () => number;
  readonly #words: readonly Buffer[];
  readonly #shares: Float64Array;
  readonly #aliases: Int32Array;

  constructor({ seed, words }: TextOptions) {
    this.#draw = drawsOf(seed);
    this.#words = vocabulary(words, this.#draw);
    this.#shares = new Float64Array(words);
    this.#aliases = new Int32Array(words);
    this.#weigh(words);
  }

  /** Generates whole lines until there are `target` bytes. */
  lines(target: number): Buffer {
    const chunk = Buffer.allocUnsafe(target + LONGEST_LINE_BYTES);
    let length = 0;
    while (length < target) {
      const count = MIN_WORDS_IN_LINE + (this.#draw() % MORE_WORDS_IN_LINE);
      for (let n = 0; n < count; n++) {
        const word = this.#word();
        length += word.copy(chunk, length);
        chunk[length++] = n === count - 1 ? LINE_END : SPACE;
      }
    }
    return chunk.subarray(0, length);
  }

  #word(): Buffer {
    const slot = this.#draw() % this.#words.length;
    const isOwn = this.#draw() / TWO_32 < (this.#shares[slot] ?? 1);
    const word = this.#words[isOwn ? slot : (this.#aliases[slot] ?? 0)];
    if (word === undefined) throw new RangeError(`there is no word ${slot}`);
    return word;
  }

  /** Builds the alias table. Each slot divides its probability between its own word and one more frequent word. */
  #weigh(words: number): void {
    let total = 0;
    for (let n = 1; n <= words; n++) total += 1 / n;
    const weights = Array.from({ length: words }, (_, n) => words / (n + 1) / total);
    const large = weights.flatMap((weight, n) => (weight >= 1 ? [n] : []));
    const small = weights.flatMap((weight, n) => (weight < 1 ? [n] : []));
    this.#shares.fill(1);
    for (let rare = small.pop(), frequent = large.at(-1); rare !== undefined && frequent !== undefined;) {
      const share = weights[rare] ?? 1;
      this.#shares[rare] = share;
      this.#aliases[rare] = frequent;
      const rest = (weights[frequent] ?? 1) - (1 - share);
      weights[frequent] = rest;
      if (rest < 1) small.push(large.pop() ?? frequent);
      rare = small.pop();
      frequent = large.at(-1);
    }
  }
}

const ONSETS = [
  'b',
  'c',
  'd',
  'f',
  'g',
  'h',
  'l',
  'm',
  'n',
  'p',
  'r',
  's',
  't',
  'w',
  'st',
  'tr',
  'ch',
  'th',
  '',
];
const VOWELS = ['a', 'e', 'i', 'o', 'u', 'ea', 'ou'];
const CODAS = ['', '', '', 'n', 'r', 's', 't', 'l', 'nd'];

/** Creates distinct words, shortest first, because frequent words are short in real languages. */
function vocabulary(count: number, draw: () => number): Buffer[] {
  const pick = (from: readonly string[]): string => from[draw() % from.length] ?? '';
  const words = new Set<string>();
  for (let tries = 0; words.size < count; tries++) {
    const syllables = 1 + Math.floor((3 * tries) / count);
    let word = '';
    for (let n = 0; n < syllables; n++) word += pick(ONSETS) + pick(VOWELS) + pick(CODAS);
    words.add(word.slice(0, 30));
  }
  return [...words].map((word) => Buffer.from(word));
}

/** A seeded generator (sfc32) for uniform 32-bit numbers. */
function drawsOf(seed: string): () => number {
  const digest = createHash('sha256').update(seed).digest();
  let [a, b, c, d] = [0, 4, 8, 12].map((at) => digest.readInt32LE(at)) as [number, number, number, number];
  return () => {
    const result = (a + b + d) | 0;
    d = (d + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = ((c << 21) | (c >>> 11)) + result;
    c |= 0;
    return result >>> 0;
  };
}
