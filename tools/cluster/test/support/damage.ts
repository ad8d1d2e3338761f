import { readFileSync, writeFileSync } from 'node:fs';

/** Flips one bit near the start of a file, and returns the file's new contents. */
export function flipBit(path: string): Buffer {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(40) ^ 1, 40);
  writeFileSync(path, bytes);
  return bytes;
}
