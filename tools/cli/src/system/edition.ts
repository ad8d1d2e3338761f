import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findRoot } from '../../../../test-harness/runner/src/places.mjs';

/** The file at the root of a students' edition that lists the commands that it lacks. */
export const LACKING_COMMANDS = 'lacking-commands.json';

/** Lists the commands that this edition lacks. It doesn't load the runner, because `--help` needs it. */
export function lackingCommands(): readonly string[] {
  const file = join(findRoot(dirname(fileURLToPath(import.meta.url))), LACKING_COMMANDS);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as string[]) : [];
}
