import { relative, sep } from 'node:path';

/** Returns a path relative to a folder, with `/`, so that a file that stores it works on any machine. */
export function portablePath(folder: string, path: string): string {
  return relative(folder, path).split(sep).join('/');
}
