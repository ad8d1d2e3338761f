/* Unpacks a platform's download, because other programs may garble the names that identify its students. */
import { msg, textOfError, type Text } from '@lockstep/sentences';
import { readLimited, writeFolder, writeWhole } from '@lockstep/files';
import { show } from '@lockstep/test-harness/load';
import { unzipSync, type UnzipFileInfo } from 'fflate/browser';
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { GradingError } from '../../formats/grading-error.ts';
import type { Submission } from '../../formats/submission.ts';
import { CLASS_ZIP_LIMITS, filenameDecoder, filesIn } from './class-archive.ts';

/** Ends the name of the folder beside a class's zip. It has a subfolder for each download with that name. */
export const UNPACKED = '.unpacked';

const IN_UNPACKED = /^(?<folder>(?<zip>.+\.zip)\.unpacked[\\/](?<id>[0-9a-f]+))(?:[\\/]|$)/is;

/** About this much is unpacked into memory at once. */
const BATCH_BYTES = 64 << 20;

/**
 * Returns the folder with the files of a class's zip. Each download is unpacked only once, so the folder keeps what
 * the teacher changes in it, and a new download disturbs no running grading. Throws {@link GradingError}.
 */
export function unpackClass(zip: string): string {
  const bytes = readLimited(zip, CLASS_ZIP_LIMITS.size);
  const folder = join(zip + UNPACKED, hash('sha256', bytes).slice(0, 12));
  if (existsSync(folder)) return folder;
  const files = filesIn(zip).filter(({ name }) => !name.endsWith('/'));
  refuseUnsafe(shown(zip), files);
  const fill = (empty: string): void => {
    for (const names of batchesOf(files)) {
      const batch = unzipSync(bytes, { filenameDecoder, filter: ({ name }) => names.has(name) });
      for (const [name, contents] of Object.entries(batch))
        writeWhole(join(empty, name), contents, { isPrivate: true });
    }
  };
  try {
    writeFolder(folder, fill, { isPrivate: true });
  } catch (error) {
    // Another grading may have unpacked the same download meanwhile.
    if (existsSync(folder)) return folder;
    throw new GradingError(
      msg`${shown(zip)} can't be unpacked. Download it again, into a folder that you can write to. The error
          was: ${textOfError(error)}`,
    );
  }
  return folder;
}

function refuseUnsafe(zip: string, files: readonly UnzipFileInfo[]): void {
  const outside = files.find(({ name }) => name.split(/[\\/]/).includes('..'));
  if (outside !== undefined)
    throw new GradingError(
      msg`${zip} has a path that leads out of its folder: ${show(outside.name)}. Remove that file.`,
    );
  const { mib } = CLASS_ZIP_LIMITS.size;
  if (files.reduce((total, file) => total + sizeOf(file), 0) <= mib * 2 ** 20) return;
  const largest = files.reduce((one, other) => (sizeOf(other) > sizeOf(one) ? other : one));
  throw new GradingError(
    msg`${zip} unpacks to more than ${mib} MiB, the limit for a class's zip. Remove its largest files, such
        as ${show(largest.name)}.`,
  );
}

/** The library never returns more than a header says. For a file that isn't compressed, it reads the packed size. */
function sizeOf({ size, originalSize }: UnzipFileInfo): number {
  return Math.max(size, originalSize);
}

function batchesOf(files: readonly UnzipFileInfo[]): Set<string>[] {
  let total = 0;
  const batches = Map.groupBy(files, (file) => Math.floor((total += sizeOf(file)) / BATCH_BYTES));
  return [...batches.values()].map((batch) => new Set(batch.map(({ name }) => name)));
}

/** Returns the zip that a path was unpacked from, if any. */
export function zipOf(path: string): string | undefined {
  return IN_UNPACKED.exec(path)?.groups?.['zip'];
}

/** Returns the digest of that zip. */
export function downloadIdOf(path: string): string | undefined {
  return IN_UNPACKED.exec(path)?.groups?.['id'];
}

/** Names the folders with the unpacked submissions, because a hold may ask the teacher to rename or delete a file. */
export function notesOnUnpacked(submissions: readonly Submission[]): Text[] {
  const folders = submissions.flatMap(
    ({ handin }) => IN_UNPACKED.exec(handin.path)?.groups?.['folder'] ?? [],
  );
  return [...new Set(folders)].map((folder) => msg`The submissions are unpacked in ${shown(folder)}.`);
}

function shown(path: string): string {
  return relative(process.cwd(), path) || '.';
}
