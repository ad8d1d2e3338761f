import { msg } from '@lockstep/sentences';
import { SizeLimitError, readLimited } from '@lockstep/files';
import { parseBug, PatchError, type Bug } from './patch.ts';

/** Our largest bug file has 3 KiB. The format has three levels, so the nesting needs no limit of its own. */
export const BUG_FILE_LIMIT = { mib: 1, name: 'the limit for a bug file' } as const;

/**
 * Reads a bug file.
 *
 * @param name the file's name, for error messages.
 * @throws {@link PatchError}
 */
export function readBug(file: string, name: string = file): Bug {
  let text: string;
  try {
    text = readLimited(file, BUG_FILE_LIMIT).toString();
  } catch (error) {
    throw new PatchError(error instanceof SizeLimitError ? error.text : msg`There is no bug file ${file}.`);
  }
  return parseBug(text, name);
}
