import type { FileStore } from '@lockstep/api';
import type { Split } from './splits.ts';

const LINE_END = 0x0a;

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Yields the lines that start within a split, in batches of about one block. A split skips a line that started in the
 * previous split, and reads past its own end to finish its last line. The next block is prefetched while the caller
 * processes a batch.
 */
export async function* readLines(shared: FileStore, split: Split): AsyncGenerator<string[], void> {
  // Start one byte early. If that byte is a newline, a line starts exactly at the split.
  let position = Math.max(0, split.start - 1);
  // False while we skip the rest of a line that belongs to the previous split.
  let isInside = split.start === 0;
  // The bytes of a line that continues in the next block.
  let parts: Uint8Array[] = [];
  let upcoming = prefetch(shared.read(split.path, position, shared.blockBytes));
  for (;;) {
    let block = await upcoming;
    if (block.length === 0) break;
    const blockStart = position;
    position += block.length;

    // The split's last line ends at the first newline at or after its last byte. Cut the block off there.
    const lastByte = split.end - 1 - blockStart;
    const splitEnd = lastByte < block.length ? block.indexOf(LINE_END, Math.max(0, lastByte)) : -1;
    const isLastBlock = splitEnd >= 0;
    if (isLastBlock) block = block.subarray(0, splitEnd + 1);
    else upcoming = prefetch(shared.read(split.path, position, shared.blockBytes));

    if (!isInside) {
      const skippedEnd = block.indexOf(LINE_END);
      // The previous split's line covers this whole split, so no line starts in it. That includes a block without a
      // newline, once the split's last byte is behind us: `skippedEnd` is then -1, and `lastByte` is negative.
      if (skippedEnd >= lastByte) return;
      // That line continues in the next block.
      if (skippedEnd < 0) continue;
      isInside = true;
      block = block.subarray(skippedEnd + 1);
    }

    // A block can end in the middle of a character, so decode only whole lines.
    const lastLineEnd = block.lastIndexOf(LINE_END);
    if (lastLineEnd < 0) {
      if (block.length > 0) parts.push(block);
      continue;
    }
    parts.push(block.subarray(0, lastLineEnd));
    yield decoder.decode(join(parts)).split('\n');
    if (isLastBlock) return;
    const remainder = block.subarray(lastLineEnd + 1);
    parts = remainder.length > 0 ? [remainder] : [];
  }
  // The file doesn't end with a newline.
  if (parts.length > 0) yield decoder.decode(join(parts)).split('\n');
}

/** Marks a read as a prefetch. If nobody awaits it, its failure is ignored. */
export function prefetch<T>(reading: Promise<T>): Promise<T> {
  reading.catch(() => {});
  return reading;
}

/** Concatenates byte arrays. A single array is returned without copying. */
export function join(parts: readonly Uint8Array[]): Uint8Array {
  const [first] = parts;
  if (parts.length === 1 && first !== undefined) return first;
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let length = 0;
  for (const part of parts) {
    whole.set(part, length);
    length += part.length;
  }
  return whole;
}
