/** What to do about a full disk. */
export const FULL_DISK = 'The disk is full. Free some space, and run the same command again.';

/** Recognizes the message, because an error loses its code on its way from a child process. */
export function isFullDisk(message = ''): boolean {
  return /no space left on device|disk quota exceeded|\bEDQUOT\b/i.test(message);
}
