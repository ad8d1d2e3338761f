import { msg } from '@lockstep/sentences';
import { SizeLimitError, readLimited } from '@lockstep/files';
import { isUtf8 } from 'node:buffer';
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { unzipSync, type UnzipFileInfo } from 'fflate/browser';
import { readExportNames } from '../../platforms/export-names.ts';
import { platformOfMetadata } from '../../platforms/platforms.ts';

/** Node reads no file above 2 GiB in one piece. The same size limits what a class's zip unpacks to. */
export const CLASS_ZIP_LIMITS = {
  size: { mib: 2000, name: "the limit for a class's zip" },
  entries: 1_000_000,
} as const;

/** If the archive is the export of a whole class, returns the platform that made it. */
export function platformOfArchive(path: string): string | undefined {
  const names = filesIn(path).map(({ name }) => name.split('/'));
  const [described] = names.flatMap((parts) => platformOfMetadata(parts.at(-1) ?? '') ?? []);
  if (described !== undefined) return described;
  const exported = [...readExportNames([...new Set(names.map(([first = '']) => first))]).values()];
  const [first, ...others] = exported;
  return others.some(({ id }) => id !== first?.id) ? first?.platform : undefined;
}

/** True if a platform named everything in a zip, but not the zip. It's a class's then, even with a single upload. */
export function hasOnlyUploads(zip: string): boolean {
  const items = new Set(filesIn(zip).map(({ name }) => name.split('/')[0] ?? ''));
  const isUpload = readExportNames([basename(zip)]).size > 0;
  return !isUpload && items.size > 0 && readExportNames([...items]).size === items.size;
}

/**
 * True if the folder is the unpacked zip. Normally it must contain all of the zip's files. A class export is the
 * exception, because teachers may delete files from it.
 */
export function isUnpacked(zip: string, folder: string): boolean {
  const files = filesIn(zip).filter(({ name }) => !name.endsWith('/'));
  const sizeOf = (name: string): number | undefined =>
    statSync(join(folder, name), { throwIfNoEntry: false })?.size;
  const isWhole = files.every(({ name, originalSize }) => sizeOf(name) === originalSize);
  return (files.length > 0 && isWhole) || platformOfArchive(zip) !== undefined;
}

/** True for the export of a whole class whose submissions are all next to it. */
export function isUnpackedInPlace(zip: string): boolean {
  const isThere = ({ name }: UnzipFileInfo): boolean => existsSync(join(dirname(zip), name));
  return filesIn(zip).every(isThere) && platformOfArchive(zip) !== undefined;
}

/**
 * Lists the files in a zip. One that is damaged or past a limit may be a student's, and must not stop the class. It
 * counts as empty here, and is refused when it's graded.
 */
export function filesIn(path: string): UnzipFileInfo[] {
  const files: UnzipFileInfo[] = [];
  if (!path.toLowerCase().endsWith('.zip')) return files;
  try {
    unzipSync(readLimited(path, CLASS_ZIP_LIMITS.size), {
      filenameDecoder,
      filter: (file) => {
        if (files.push(file) > CLASS_ZIP_LIMITS.entries)
          throw new SizeLimitError(msg`${path} has too many files.`);
        return false;
      },
    });
  } catch {
    return [];
  }
  return files;
}

/** Decodes a name that a zip doesn't mark as UTF-8. Some platforms write UTF-8 without the mark. */
export function filenameDecoder(name: Uint8Array): string {
  return Buffer.from(name).toString(isUtf8(name) ? 'utf8' : 'latin1');
}
