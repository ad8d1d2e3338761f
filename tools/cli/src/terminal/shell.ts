import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join, relative, resolve } from 'node:path';
import { isCheckout } from '../../../../test-harness/runner/src/places.mjs';
import type { Io } from './io.ts';
import { ROOT } from './root.ts';

const LAUNCHER = 'tools/cli/bin/lockstep.mjs';

/** Returns the command that starts Lockstep from the current folder. */
export function ownCommand(): string {
  if (isOnPath(process.env['PATH'])) return 'lockstep';
  // `npx` finds an installed package only from inside the project that has it in `node_modules`.
  const project = isCheckout(ROOT) ? ROOT : resolve(ROOT, '../..');
  if (isInside(project, process.cwd())) return 'npx lockstep';
  return `node ${shellWord(join(ROOT, LAUNCHER))}`;
}

/** True if the shell's `lockstep` is this one. The folders that npm adds to the PATH last only for one command. */
function isOnPath(path = ''): boolean {
  const folders = path.split(delimiter).filter((folder) => isAbsolute(folder) && basename(folder) !== '.bin');
  const folder = folders.find((one) => existsSync(join(one, 'lockstep')));
  if (folder === undefined) return false;
  // On Windows, npm writes a script beside its node_modules instead of a link.
  const targets = [join(folder, 'lockstep'), join(folder, 'node_modules/lockstep', LAUNCHER)];
  const own = realpathSync(join(ROOT, LAUNCHER));
  return targets.some((target) => existsSync(target) && realpathSync(target) === own);
}

/** Formats a command to suggest to the user, with the current `--lang` option. */
export function nextCommand({ languageOption = '' }: Pick<Io, 'languageOption'>, command: string): string {
  return `${ownCommand()} ${command}${languageOption}`;
}

/** Quotes a path or name for the shell. On Windows, the result works in cmd.exe, PowerShell and Git Bash. */
export function shellWord(text: string, platform: NodeJS.Platform = process.platform): string {
  if (platform === 'win32') {
    const path = text.replaceAll('\\', '/');
    return /^[\w./:+~-]+$/.test(path) ? path : `"${path}"`;
  }
  return /^[\w./@:%+=~-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Reports whether `path` is `folder` or lies inside it. */
export function isInside(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way === '' || (!way.startsWith('..') && !isAbsolute(way));
}

/** Makes a path relative if it's inside the current folder. */
export function shortPath(path: string): string {
  const way = relative(process.cwd(), path);
  return way === '' ? '.' : isInside(process.cwd(), path) ? way : path;
}
