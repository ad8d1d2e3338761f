import { createHash } from 'node:crypto';
import { readSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { openForReading } from '@lockstep/files';

const PIECE_BYTES = 1 << 16;

/** Returns the SHA-256 of a file. */
export async function digestOfFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const piece of readChunks(path)) hash.update(piece);
  return hash.digest('hex');
}

/** Reads synchronously, because a stream for each of thousands of small files takes seconds. */
export async function* readChunks(path: string): AsyncGenerator<Buffer, void> {
  using file = openForReading(path);
  for (;;) {
    const piece = Buffer.allocUnsafe(PIECE_BYTES);
    const length = readSync(file.fd, piece);
    if (length === 0) return;
    yield piece.subarray(0, length);
    // Ctrl-C must get a turn while a large file is read.
    if (length === PIECE_BYTES) await setImmediate();
  }
}
