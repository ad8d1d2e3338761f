import { firstError } from '@lockstep/files';
import { constants } from 'node:os';
import { InternalError } from '../terminal/internal-error.ts';

/** What to do about a full disk. */
export const FULL_DISK =
  'The disk is full, or you have reached a quota or a file size limit. Make room, and run the same command again.';

/** ENOSPC, EDQUOT and EFBIG, as Node and Go word them. Node has no name for EDQUOT, and prints its number. */
const NO_ROOM = new RegExp(
  `no space left on device|disk quota exceeded|: file too large|EDQUOT|system error -${constants.errno.EDQUOT}\\b`,
  'i',
);

/** Recognizes the message, because an error loses its code on its way from a child process. */
export function isFullDisk(message = ''): boolean {
  return NO_ROOM.test(message);
}

/** True if a full disk caused the error, whatever has wrapped it since. */
export function comesFromFullDisk(thrown: unknown): boolean {
  const error = firstError(thrown);
  if (!Error.isError(error)) return false;
  if (isFullDisk(error instanceof InternalError ? error.details : error.message)) return true;
  return (error instanceof AggregateError ? error.errors : [error.cause]).some(comesFromFullDisk);
}
