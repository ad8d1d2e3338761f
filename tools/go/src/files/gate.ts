import type { Inode } from './file-system.ts';

/** The WASI calls that a {@link Gate} sees. */
export const GATED_CALLS = [
  'path_open',
  'path_rename',
  'path_link',
  'path_unlink_file',
  'path_create_directory',
  'fd_write',
  'fd_pwrite',
  'fd_filestat_set_size',
] as const;

/** The result of a call that was put off. With build/overlay.ts, the goroutine then waits and calls again. */
export const NOT_YET = 255;

/** A call that opens or changes a file. */
export interface FileOperation {
  /** `open` is for reading, and `create` for writing. */
  readonly kind: 'open' | 'create' | 'write' | 'truncate' | 'rename' | 'link' | 'remove' | 'mkdir';
  readonly path: string;
  /** The new name of a `rename` or a `link`. */
  readonly to?: string;
  /** The open file of a `write` or a `truncate`, whose path may have changed. */
  readonly inode?: Inode;
  /** The data of a `write`. It's valid only during the call. */
  readonly bytes?: Buffer;
}

/** Decides when a program's file operations happen. It returns the error number from `perform`, or {@link NOT_YET}. */
export type Gate = (operation: FileOperation, perform: () => number) => number;
