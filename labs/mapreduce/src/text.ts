import type { Draw } from '@lockstep/test-harness/suite';
import type { Input } from './sequential.ts';

const SYLLABLES = [
  'ba',
  'co',
  'di',
  'fu',
  'ga',
  'he',
  'ki',
  'lo',
  'mu',
  'na',
  'or',
  'pe',
  'ri',
  'su',
  'ta',
  've',
];
/** Words with multi-byte UTF-8 characters, so that blocks and splits end inside a character. */
const FOREIGN = ['été', 'Ωμέγα', '数据', 'naïve'];

/** How much text to generate. */
export interface TextOptions {
  readonly files: number;
  /** The number of lines per file. */
  readonly lines: number;
  /** The number of distinct words. Default 40. */
  readonly vocabulary?: number;
}

/** Generates a job's inputs: lines of random words, each starting with a unique number. */
export function drawInputs(draw: Draw, { files, lines, vocabulary = 40 }: TextOptions): Input[] {
  const lexicon = Array.from({ length: vocabulary }, (_, i) =>
    i < FOREIGN.length
      ? (FOREIGN[i] ?? '')
      : Array.from({ length: draw.integer(1, 4) }, () => draw.pick(SYLLABLES)).join(''),
  );
  return Array.from({ length: files }, (_, file) => {
    const text = Array.from({ length: lines }, (__, line) => {
      const words = Array.from({ length: draw.integer(0, 8) }, () => draw.pick(lexicon));
      return [`${file * lines + line}`, ...words].join(' ');
    });
    // A file's last line may have no newline.
    return { path: `in/${file}`, text: text.join('\n') + (draw.chance(0.7) ? '\n' : '') };
  });
}

/** Quotes the start of a key or a record, so that an empty string, quotes and line breaks are visible. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}
