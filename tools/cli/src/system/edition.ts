import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../terminal/root.ts';

/** The file at the root of a students' edition that lists the commands that it lacks. */
export const LACKING_COMMANDS = 'lacking-commands.json';

/** Lists the commands that this edition lacks. */
export function lackingCommands(): readonly string[] {
  const file = join(ROOT, LACKING_COMMANDS);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as string[]) : [];
}
