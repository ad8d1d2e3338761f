import { msg } from '@lockstep/sentences';
import { basename } from 'node:path';
import type { OtherFilter } from './other-files.ts';
import { ARCHIVE_NAME, Refusal, show, SourceCollector } from './sources.ts';
import type { Sources } from './sources.ts';

/**
 * Reads the source files of an archive in memory, without ever writing to disk. The format is detected from the first
 * bytes, because people rename files.
 *
 * @param bytes the whole archive.
 * @param path the archive's path, used for its name.
 * @throws {@link Refusal} with a message for the student.
 */
export async function readArchive(
  bytes: Uint8Array,
  path: string,
  wanted?: RegExp,
  wantsOther?: OtherFilter,
): Promise<Sources> {
  const collector = new SourceCollector('archive', wanted, wantsOther);
  const name = basename(path);
  if (bytes.length === 0) throw new Refusal('refused-file', msg`${show(name)} is empty (0 bytes).`);
  const data = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const isCompressed = data[0] === 0x1f && data[1] === 0x8b;
  try {
    // Most submissions are folders, so load the archive libraries only when needed.
    if (data[0] === 0x50 && data[1] === 0x4b) {
      const { readZip } = await import('./archive-zip.ts');
      await readZip(data, collector);
    } else if (isCompressed || data.subarray(257, 262).toString('latin1') === 'ustar') {
      const { readTar } = await import('./archive-tar.ts');
      await readTar(data, isCompressed, collector);
    } else throw new Refusal('refused-file', msg`${show(name)} is neither a zip archive nor a tar archive.`);
  } catch (error) {
    if (error instanceof Refusal) throw error;
    throw new Refusal('refused-file', msg`${show(name)} is damaged: ${describe(error)}.`);
  }
  return collector.finish(name.replace(ARCHIVE_NAME, ''), path);
}

/** Keeps the first sentence of a library's error. The rest is advice for programmers. */
function describe(error: unknown): string {
  const text = error instanceof Error ? error.message : 'it cannot be read';
  return (text.split('. ')[0] ?? text)
    .replace(/[^\x20-\x7e]/g, ' ')
    .replace(/\.$/, '')
    .slice(0, 200);
}
