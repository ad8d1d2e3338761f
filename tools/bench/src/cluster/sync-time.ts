import { closeSync, fdatasyncSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';

const TIMES = 50;

/** Measures how long this folder's disk takes to sync 4 KiB, in ms. */
export function syncMs(folder: string): number {
  // oxlint-disable-next-line house/whole-writes -- This measures how a store appends to its log.
  const file = openSync(join(folder, 'sync'), 'w');
  const page = new Uint8Array(4_096);
  const began = performance.now();
  for (let n = 0; n < TIMES; n++) {
    writeSync(file, page);
    fdatasyncSync(file);
  }
  closeSync(file);
  return (performance.now() - began) / TIMES;
}
